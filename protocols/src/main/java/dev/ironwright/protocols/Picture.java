package dev.ironwright.protocols;

import java.util.List;

/// A custom visualization of part of a state, declared as a record whose components range over
/// the state like those of a [Claim].
///
/// ```java
/// record HostPicture(At<Host> host) implements Picture {
///     public Shape shape() { return circle(host.id()).colour(host.state().hasTicket()); }
/// }
/// ```
///
/// The first component is the subject: a host for [At], a packet drawn between its hosts for
/// [Packet], or otherwise a value. Pictures affect neither the search nor generated code.
public interface Picture {

    /// Returns the shape to draw, or [#nothing] to hide the subject in this state.
    Shape shape();

    /// Returns an invisible shape.
    default Shape nothing() {
        return Shape.of(Shape.Form.NOTHING, "", List.of());
    }

    /// Returns a label without a border. In any label, `\n` starts a new line.
    default Shape text(Object label) {
        return Shape.of(Shape.Form.TEXT, label, List.of());
    }

    /// Returns a labelled rectangle.
    default Shape box(Object label) {
        return Shape.of(Shape.Form.BOX, label, List.of());
    }

    /// Returns a labelled circle.
    default Shape circle(Object label) {
        return Shape.of(Shape.Form.CIRCLE, label, List.of());
    }

    /// Arranges shapes horizontally. A coloured row has a frame.
    default Shape row(Shape... children) {
        return row(List.of(children));
    }

    /// Arranges a list of shapes horizontally, such as the entries of a log.
    default Shape row(List<Shape> children) {
        return Shape.of(Shape.Form.ROW, "", children);
    }

    /// Arranges shapes vertically. A coloured column has a frame.
    default Shape column(Shape... children) {
        return column(List.of(children));
    }

    /// Arranges a list of shapes vertically.
    default Shape column(List<Shape> children) {
        return Shape.of(Shape.Form.COLUMN, "", children);
    }
}
