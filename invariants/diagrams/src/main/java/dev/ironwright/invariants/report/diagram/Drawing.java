package dev.ironwright.invariants.report.diagram;

/// A fixed-size graphic that can be rendered with any [Pen].
public interface Drawing {

    double width();

    double height();

    /// Draws all of it.
    void on(Pen pen);
}
