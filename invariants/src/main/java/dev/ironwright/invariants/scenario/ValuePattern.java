package dev.ironwright.invariants.scenario;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// A pattern for a model value in a scenario file; it may omit record fields. An `Optional` is
/// matched by a pattern for its content, or by `none` if it is empty.
public sealed interface ValuePattern {

    /// A single-token pattern: a number, enum constant, string, host, `none`, or a record name,
    /// which matches any record of that type.
    record Word(String text) implements ValuePattern {

        private static final Pattern PLAIN = Pattern.compile("[\\p{L}\\p{N}_.+#-]*[\\p{L}\\p{N}_]");

        @Override
        public String toString() {
            return PLAIN.matcher(text).matches() ? text : QuotedText.quote(text);
        }
    }

    /// A quoted string pattern. Unlike a bare `none`, it never matches an empty `Optional`.
    record Text(String text) implements ValuePattern {

        @Override
        public String toString() {
            return QuotedText.quote(text);
        }
    }

    /// Matches a record by some of its fields: `Vote[ballot=1]`, or `(ballot=1)` for any record
    /// type.
    record Fields(Optional<String> name, List<Field> fields) implements ValuePattern {

        public Fields {
            fields = List.copyOf(fields);
        }

        @Override
        public String toString() {
            var fieldsText = fields.stream().map(Field::toString).collect(joining(", "));
            return name.map(it -> it + "[" + fieldsText + "]").orElse("(" + fieldsText + ")");
        }
    }

    /// Matches a list with exactly these elements: `[1, 2]`.
    record Sequence(List<ValuePattern> elements) implements ValuePattern {

        public Sequence {
            elements = List.copyOf(elements);
        }

        @Override
        public String toString() {
            return elements.stream().map(ValuePattern::toString).collect(joining(", ", "[", "]"));
        }
    }

    /// Matches a set with exactly these elements: `{a, b}`. `{}` also matches an empty map.
    record Group(List<ValuePattern> elements) implements ValuePattern {

        public Group {
            elements = List.copyOf(elements);
        }

        @Override
        public String toString() {
            return elements.stream().map(ValuePattern::toString).collect(joining(", ", "{", "}"));
        }
    }

    /// Matches a map with exactly these entries: `{a: 1, b: 2}`.
    record Table(List<Entry> entries) implements ValuePattern {

        public Table {
            entries = List.copyOf(entries);
        }

        @Override
        public String toString() {
            return entries.stream().map(Entry::toString).collect(joining(", ", "{", "}"));
        }
    }

    /// A pattern for a named record field or action parameter.
    record Field(String name, ValuePattern value) {

        @Override
        public String toString() {
            return name + "=" + value;
        }
    }

    /// A pattern for the key and value of a map entry.
    record Entry(ValuePattern key, ValuePattern value) {

        @Override
        public String toString() {
            return key + ": " + value;
        }
    }

    /// Returns whether a value matches this pattern.
    default boolean matches(Object value) {
        return Matching.LOOSE.matches(this, value);
    }

    /// Returns whether a value matches, and this pattern specifies every field of each
    /// record.
    default boolean matchesWhole(Object value) {
        return Matching.WHOLE.matches(this, value);
    }

    /// Returns a readable pattern that specifies a value completely.
    static ValuePattern of(Object value) {
        return ValueWriter.of(value);
    }
}
