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
    record WordPattern(String text) implements ValuePattern {

        private static final Pattern UNQUOTED_WORD_PATTERN =
                Pattern.compile("[\\p{L}\\p{N}_.+#-]*[\\p{L}\\p{N}_]");

        @Override
        public String toString() {
            return UNQUOTED_WORD_PATTERN.matcher(text).matches() ? text : QuotedText.quote(text);
        }
    }

    /// A quoted string pattern. Unlike a bare `none`, it never matches an empty `Optional`.
    record QuotedStringPattern(String text) implements ValuePattern {

        @Override
        public String toString() {
            return QuotedText.quote(text);
        }
    }

    /// Matches a record by some of its fields: `Vote[ballot=1]`, or `(ballot=1)` for any record
    /// type.
    record RecordPattern(Optional<String> typeName, List<FieldPattern> fields)
            implements ValuePattern {

        public RecordPattern {
            fields = List.copyOf(fields);
        }

        @Override
        public String toString() {
            var fieldsText = fields.stream().map(FieldPattern::toString).collect(joining(", "));
            return typeName.map(it -> it + "[" + fieldsText + "]").orElse("(" + fieldsText + ")");
        }
    }

    /// Matches a list with exactly these elements: `[1, 2]`.
    record ListPattern(List<ValuePattern> elements) implements ValuePattern {

        public ListPattern {
            elements = List.copyOf(elements);
        }

        @Override
        public String toString() {
            return elements.stream().map(ValuePattern::toString).collect(joining(", ", "[", "]"));
        }
    }

    /// Matches a set with exactly these elements: `{a, b}`. `{}` also matches an empty map.
    record SetPattern(List<ValuePattern> elements) implements ValuePattern {

        public SetPattern {
            elements = List.copyOf(elements);
        }

        @Override
        public String toString() {
            return elements.stream().map(ValuePattern::toString).collect(joining(", ", "{", "}"));
        }
    }

    /// Matches a map with exactly these entries: `{a: 1, b: 2}`.
    record MapPattern(List<EntryPattern> entries) implements ValuePattern {

        public MapPattern {
            entries = List.copyOf(entries);
        }

        @Override
        public String toString() {
            return entries.stream().map(EntryPattern::toString).collect(joining(", ", "{", "}"));
        }
    }

    /// A pattern for a named record field or action parameter.
    record FieldPattern(String name, ValuePattern value) {

        @Override
        public String toString() {
            return name + "=" + value;
        }
    }

    /// A pattern for the key and value of a map entry.
    record EntryPattern(ValuePattern key, ValuePattern value) {

        @Override
        public String toString() {
            return key + ": " + value;
        }
    }

    /// Returns whether a value matches this pattern.
    default boolean matches(Object value) {
        return ValuePatternMatcher.PARTIAL_MATCHER.matches(this, value);
    }

    /// Returns whether a value matches, and this pattern specifies every field of each
    /// record.
    default boolean matchesCompletely(Object value) {
        return ValuePatternMatcher.COMPLETE_MATCHER.matches(this, value);
    }

    /// Returns a readable pattern that specifies a value completely.
    static ValuePattern exactPatternOf(Object value) {
        return ValuePatternBuilder.toPattern(value);
    }
}
