package dev.ironwright.invariants.scenario;

import dev.ironwright.invariants.scenario.ValuePattern.EntryPattern;
import dev.ironwright.invariants.scenario.ValuePattern.FieldPattern;
import dev.ironwright.protocols.model.Records;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// Matches model values against [ValuePattern]s.
///
/// @param requiresAllFields whether a pattern must specify every field of a record
record ValuePatternMatcher(boolean requiresAllFields) {

    static final String NONE_KEYWORD = "none";

    /// Stands for the value of a field that is null.
    static final Object NULL = new NullValue();

    private record NullValue() {
        @Override
        public String toString() {
            return "null";
        }
    }

    /// Fields that a pattern omits match anything.
    static final ValuePatternMatcher PARTIAL_MATCHER = new ValuePatternMatcher(false);

    /// A pattern must specify every field.
    static final ValuePatternMatcher COMPLETE_MATCHER = new ValuePatternMatcher(true);

    boolean matches(ValuePattern pattern, Object value) {
        if (value instanceof Optional<?> optional) {
            return optional.map(presentValue -> matches(pattern, presentValue))
                    .orElseGet(() -> isNoneKeyword(pattern));
        }
        return switch (pattern) {
            case ValuePattern.WordPattern(var text) -> matchesWord(text, value);
            case ValuePattern.QuotedStringPattern(var text) -> matchesWord(text, value);
            case ValuePattern.RecordPattern(var typeName, var fieldPatterns) ->
                    value instanceof Record record
                            && typeName.stream().allMatch(it -> it.equals(typeNameOf(record)))
                            && matchesFields(record, fieldPatterns);
            case ValuePattern.ListPattern(var elements) ->
                    value instanceof List<?> list && matchesInOrder(elements, list);
            case ValuePattern.SetPattern(var elements) ->
                    value instanceof Set<?> set && matchesInAnyOrder(elements, set)
                            || value instanceof Map<?, ?> map
                                    && elements.isEmpty()
                                    && map.isEmpty();
            case ValuePattern.MapPattern(var entryPatterns) ->
                    value instanceof Map<?, ?> map && matchesEntries(map, entryPatterns);
        };
    }

    private static boolean isNoneKeyword(ValuePattern pattern) {
        return pattern instanceof ValuePattern.WordPattern(var text)
                && text.toLowerCase(Locale.ROOT).equals(NONE_KEYWORD);
    }

    private boolean matchesWord(String text, Object value) {
        return value.toString().equals(text)
                || value instanceof Enum<?> enumConstant && enumConstant.name().equals(text)
                || value instanceof Record record
                        && typeNameOf(record).equals(text)
                        && (!requiresAllFields || Records.components(record.getClass()).isEmpty());
    }

    private static String typeNameOf(Record record) {
        return record.getClass().getSimpleName();
    }

    /// Returns the number of fields that a pattern must list to specify a record completely.
    /// Fields that are hidden when the record is printed are optional, so they are counted
    /// only if `fieldPatterns` lists them.
    private static long requiredFieldCount(Record record, List<FieldPattern> fieldPatterns) {
        return Records.components(record.getClass()).stream()
                .filter(component ->
                        !Records.isOmitted(component, Records.get(component, record))
                                || fieldPatterns.stream()
                                        .anyMatch(
                                                field -> field.name().equals(component.getName())))
                .count();
    }

    boolean matchesFields(Record record, List<FieldPattern> fieldPatterns) {
        return (!requiresAllFields
                        || distinctNameCount(fieldPatterns)
                                == requiredFieldCount(record, fieldPatterns))
                && fieldPatterns.stream()
                        .allMatch(field ->
                                componentValue(record, field.name())
                                        .filter(value -> matches(field.value(), value))
                                        .isPresent());
    }

    private static long distinctNameCount(List<FieldPattern> fieldPatterns) {
        return fieldPatterns.stream().map(FieldPattern::name).distinct().count();
    }

    /// Returns the value of the record component with the given name, if there is one.
    static Optional<Object> componentValue(Record record, String componentName) {
        return Records.components(record.getClass()).stream()
                .filter(component -> component.getName().equals(componentName))
                .findFirst()
                .map(it -> Objects.requireNonNullElse(Records.get(it, record), NULL));
    }

    private boolean matchesInOrder(List<ValuePattern> patterns, List<?> values) {
        if (patterns.size() != values.size()) {
            return false;
        }
        Iterator<?> valueIterator = values.iterator();
        return patterns.stream().allMatch(pattern -> matches(pattern, valueIterator.next()));
    }

    /// Returns true if the patterns match the values one to one, in any order. Each pattern
    /// takes the first unused value that it matches, so more specific patterns must come
    /// first.
    private boolean matchesInAnyOrder(List<ValuePattern> patterns, Collection<?> values) {
        if (patterns.size() != values.size()) {
            return false;
        }
        var unmatchedValues = new ArrayList<Object>(values);
        for (var pattern : patterns) {
            var matchedValue =
                    unmatchedValues.stream().filter(value -> matches(pattern, value)).findFirst();
            if (matchedValue.isEmpty()) {
                return false;
            }
            unmatchedValues.remove(matchedValue.get());
        }
        return true;
    }

    private boolean matchesEntries(Map<?, ?> map, List<EntryPattern> entryPatterns) {
        return map.size() == entryPatterns.size()
                && entryPatterns.stream()
                        .allMatch(expectedEntry ->
                                map.entrySet().stream()
                                        .anyMatch(entry ->
                                                matches(expectedEntry.key(), entry.getKey())
                                                        && matches(
                                                                expectedEntry.value(),
                                                                entry.getValue())));
    }
}
