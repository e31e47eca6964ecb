package dev.ironwright.workbench.bounds;

import dev.ironwright.protocols.model.BoundsType.Bound;

import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// The editable value of one model bound, such as the number of hosts, with its validation
/// error.
public final class BoundField {

    /// The input control used to edit a bound.
    public enum Kind {
        CHECK,
        CHOICE,
        NUMBER,
        TEXT
    }

    private final Bound bound;
    private final String initialText;
    private final String doc;
    private final StringProperty text;
    private final ObservableValue<String> problem;

    /// @param initialText the value after a reset: the variant's setting, or else the bound's
    /// default
    /// @param doc the bound's doc comment, or empty
    BoundField(Bound bound, String initialText, String doc) {
        this.bound = bound;
        this.initialText = initialText;
        this.doc = doc;
        this.text = new SimpleStringProperty(initialText);
        this.problem = text.map(this::validate);
    }

    public String name() {
        return bound.name();
    }

    public Kind kind() {
        if (bound.list()) {
            return Kind.TEXT;
        }
        if (bound.element() == boolean.class || bound.element() == Boolean.class) {
            return Kind.CHECK;
        }
        if (bound.element().isEnum()) {
            return Kind.CHOICE;
        }
        return bound.element() == String.class ? Kind.TEXT : Kind.NUMBER;
    }

    /// The value, in command-line syntax.
    public StringProperty textProperty() {
        return text;
    }

    /// The validation error, or an empty string.
    public ObservableValue<String> problem() {
        return problem;
    }

    /// Describes the allowed values, or returns an empty string if unrestricted.
    public String hint() {
        var number = bound.element() != String.class && kind() != Kind.CHECK;
        var hasRange = bound.min() > Integer.MIN_VALUE || bound.max() < Integer.MAX_VALUE;
        var range = number && hasRange && !bound.element().isEnum() ? bound.range() : "";
        if (bound.list() && bound.element() == String.class) {
            return "a list such as a,b; escape commas as \\,";
        }
        if (bound.list()) {
            return range.isEmpty() ? "a list such as 3,1,2" : "a list of " + range;
        }
        return range;
    }

    /// The constants of an enum, by their names.
    public List<String> choices() {
        return Arrays.stream(bound.element().getEnumConstants())
                .map(each -> ((Enum<?>) each).name())
                .toList();
    }

    public Bound bound() {
        return bound;
    }

    /// Returns true if the value is the default that the model declares.
    boolean isModelDefault() {
        return text.get().strip().equals(bound.initial());
    }

    /// Returns true if the value is the one that a reset restores.
    boolean isInitial() {
        return text.get().strip().equals(initialText);
    }

    public String doc() {
        return doc;
    }

    void reset() {
        text.set(initialText);
    }

    Optional<Long> number() {
        try {
            return Optional.of(Long.parseLong(text.get().strip()));
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    /// Adds to a numeric value, clamping the result to the bound's range.
    public void increment(long delta) {
        var current = number().orElse(Long.parseLong(bound.initial().strip()));
        text.set(String.valueOf(Math.clamp(current + delta, bound.min(), bound.max())));
    }

    private String validate(String value) {
        if (!bound.list() && value.isBlank()) {
            return "needs a value";
        }
        try {
            bound.parse(value);
            return "";
        } catch (IllegalArgumentException | ArithmeticException e) {
            return describeValidValues();
        }
    }

    private String describeValidValues() {
        return switch (kind()) {
            case CHECK -> "must be true or false";
            case CHOICE -> "must be one of " + String.join(", ", choices());
            case NUMBER ->
                    hint().isEmpty()
                            ? "must be an integer"
                            : "must be an integer from " + bound.range().replace("..", " to ");
            case TEXT -> hint();
        };
    }
}
