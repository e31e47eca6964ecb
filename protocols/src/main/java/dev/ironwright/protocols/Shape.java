package dev.ironwright.protocols;

import java.util.List;
import java.util.Optional;

/// An immutable drawing element of a [Picture]: a label, box, circle, row or column.
///
/// @param label the text, which may have several lines
/// @param parts the children of a row or column
/// @param filled whether the shape is highlighted by filling it with its colour
/// @param place the position; by default, next to the other hosts of the same role
public record Shape(
        Form form,
        String label,
        List<Shape> parts,
        Optional<Colour> colour,
        boolean filled,
        Optional<Place> place) {

    /// The kinds of shape.
    public enum Form {
        NOTHING,
        TEXT,
        BOX,
        CIRCLE,
        ROW,
        COLUMN
    }

    /// The position of a shape in a state picture.
    public sealed interface Place {

        /// A 0-based grid position. Fractions are positions between grid lines.
        record Cell(double column, double row) implements Place {}

        /// A position on a circle formed by the hosts of a role, in index order.
        record Ring() implements Place {}
    }

    public Shape {
        parts = List.copyOf(parts);
    }

    /// Creates a shape without a colour or position. [Picture] has a shorthand for each form.
    public static Shape of(Form form, Object label, List<Shape> children) {
        return new Shape(
                form, String.valueOf(label), children, Optional.empty(), false, Optional.empty());
    }

    /// Returns a copy with the colour that [Colour#of] assigns to the value.
    public Shape colour(Object colourKey) {
        return new Shape(form, label, parts, Optional.of(Colour.of(colourKey)), filled, place);
    }

    /// Returns a highlighted copy.
    public Shape strong() {
        return strong(true);
    }

    /// Returns a copy that is highlighted if `highlighted` is true.
    public Shape strong(boolean highlighted) {
        return new Shape(form, label, parts, colour, highlighted, place);
    }

    /// Returns a copy at a 0-based grid position, which may be fractional.
    public Shape at(double column, double row) {
        return withPosition(new Place.Cell(column, row));
    }

    /// Returns a copy positioned on a circle with the other hosts of its role.
    public Shape onRing() {
        return withPosition(new Place.Ring());
    }

    private Shape withPosition(Place newPosition) {
        return new Shape(form, label, parts, colour, filled, Optional.of(newPosition));
    }
}
