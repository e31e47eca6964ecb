package dev.ironwright.diagrams;

/// A fixed-size graphic that can be rendered with any [Pen].
public interface Drawing {

    double width();

    double height();

    /// Draws the entire graphic.
    void draw(Pen pen);
}
