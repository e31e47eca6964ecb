package dev.ironwright.invariants.report.diagram;

/// Something that is drawn as a whole, on paper as on a slide.
public interface Drawing {

    double width();

    double height();

    /// Draws all of it.
    void on(Pen pen);
}
