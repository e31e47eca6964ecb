package dev.ironwright.diagrams.picture;

import dev.ironwright.protocols.Colour;
import dev.ironwright.protocols.Shape;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A host's role and view in one state. Both may be empty.
///
/// @param name a text such as `LEADER`
/// @param view a text such as `term 2`
/// @param isHighlighted whether the role stands out, as a leader's does
public record HostRole(String name, String view, Colour colour, boolean isHighlighted) {
    public static final HostRole NONE = new HostRole("", "", Colour.GRAY, false);

    private static final Pattern ROLE_LABEL = Pattern.compile("\\p{Lu}{2}[\\p{Lu}\\d _-]*");
    private static final Pattern VIEW_LABEL =
            Pattern.compile(
                    "(?is)(.*?)\\s*\\b((?:view|term|ballot|promised|epoch|round|generation):?"
                            + " \\S*\\d\\S*)");

    /// Reads a host's picture. The role is the first box in capitals, or else a box or circle that
    /// ends with a view, such as `leader of term 2`. The view may also be a text of its own.
    static HostRole ofPicture(Shape picture) {
        var view =
                labelledParts(picture)
                        .filter(it -> it.form() == Shape.Form.TEXT)
                        .map(it -> VIEW_LABEL.matcher(it.label()))
                        .filter(it -> it.matches() && it.group(1).isEmpty())
                        .map(it -> it.group(2))
                        .findFirst()
                        .orElse("");
        var roleBox = findRoleBox(picture);
        if (roleBox.isPresent()) {
            return drawnAs(roleBox.get(), roleBox.get().label(), view);
        }
        // Only the first shape counts, because a later one may be a vote such as `RED in ballot 1`.
        var first = labelledParts(picture).findFirst().filter(it -> it.form() != Shape.Form.TEXT);
        var label = VIEW_LABEL.matcher(first.map(Shape::label).orElse(""));
        return label.matches()
                ? drawnAs(first.orElseThrow(), label.group(1), label.group(2))
                : new HostRole("", view, Colour.GRAY, false);
    }

    private static HostRole drawnAs(Shape shape, String name, String view) {
        var colour = shape.colour().orElse(shape.filled() ? Colour.BLUE : Colour.GRAY);
        return new HostRole(name, view, colour, shape.filled());
    }

    /// Returns the first box whose label is in capitals.
    static Optional<Shape> findRoleBox(Shape picture) {
        return labelledParts(picture)
                .filter(it -> it.form() == Shape.Form.BOX)
                .filter(it -> ROLE_LABEL.matcher(it.label()).matches())
                .findFirst();
    }

    /// Omits the entries of a log, which may be in capitals too.
    private static Stream<Shape> labelledParts(Shape shape) {
        if (LogTable.isLabelledLog(shape)) {
            return Stream.empty();
        }
        return shape.label().isEmpty()
                ? shape.parts().stream().flatMap(HostRole::labelledParts)
                : Stream.of(shape);
    }

    HostRole withView(String newView) {
        return new HostRole(name, newView, colour, isHighlighted);
    }

    /// Returns the view without the name of its field.
    public String viewNumber() {
        return view.substring(view.indexOf(' ') + 1);
    }

    /// Returns a text such as `LEADER term 2`.
    public String text() {
        return (name + " " + view).strip();
    }
}
