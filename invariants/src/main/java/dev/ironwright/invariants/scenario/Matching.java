package dev.ironwright.invariants.scenario;

import dev.ironwright.invariants.scenario.ValuePattern.Entry;
import dev.ironwright.invariants.scenario.ValuePattern.Field;
import dev.ironwright.protocols.model.Records;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Matches model values against [ValuePattern]s.
///
/// @param whole whether a pattern must specify every field of a record
record Matching(boolean whole) {

    static final String NONE = "none";

    /// Fields that a pattern omits match anything.
    static final Matching LOOSE = new Matching(false);

    /// A pattern must specify every field.
    static final Matching WHOLE = new Matching(true);

    boolean matches(ValuePattern pattern, Object value) {
        if (value instanceof Optional<?> optional) {
            return optional.map(presentValue -> matches(pattern, presentValue))
                    .orElseGet(() -> isNone(pattern));
        }
        return switch (pattern) {
            case ValuePattern.Word(var text) -> matchesWord(text, value);
            case ValuePattern.Text(var text) -> matchesWord(text, value);
            case ValuePattern.Fields(var name, var fields) ->
                    value instanceof Record record
                            && name.stream().allMatch(it -> it.equals(nameOf(record)))
                            && matchesFields(record, fields);
            case ValuePattern.Sequence(var elements) ->
                    value instanceof List<?> list && matchesInOrder(elements, list);
            case ValuePattern.Group(var elements) ->
                    value instanceof Set<?> set && matchesInAnyOrder(elements, set)
                            || value instanceof Map<?, ?> map
                                    && elements.isEmpty()
                                    && map.isEmpty();
            case ValuePattern.Table(var entries) ->
                    value instanceof Map<?, ?> map && matchesEntries(map, entries);
        };
    }

    private static boolean isNone(ValuePattern pattern) {
        return pattern instanceof ValuePattern.Word(var text)
                && text.toLowerCase(Locale.ROOT).equals(NONE);
    }

    private boolean matchesWord(String text, Object value) {
        return value.toString().equals(text)
                || value instanceof Enum<?> constant && constant.name().equals(text)
                || value instanceof Record record
                        && nameOf(record).equals(text)
                        && (!whole || Records.components(record.getClass()).isEmpty());
    }

    private static String nameOf(Record record) {
        return record.getClass().getSimpleName();
    }

    /// Returns the number of fields that a pattern must list to specify the record completely.
    /// A field that is omitted from the record's printed form counts only if the pattern lists
    /// it.
    private static long requiredFieldCount(Record record, List<Field> fields) {
        return Records.components(record.getClass()).stream()
                .filter(each ->
                        !Records.isOmitted(each, Records.get(each, record))
                                || fields.stream()
                                        .anyMatch(field -> field.name().equals(each.getName())))
                .count();
    }

    boolean matchesFields(Record record, List<Field> fields) {
        return (!whole || distinctNameCount(fields) == requiredFieldCount(record, fields))
                && fields.stream()
                        .allMatch(field ->
                                component(record, field.name())
                                        .filter(value -> matches(field.value(), value))
                                        .isPresent());
    }

    private static long distinctNameCount(List<Field> fields) {
        return fields.stream().map(Field::name).distinct().count();
    }

    /// Returns the value of the record component with the given name, if there is one.
    static Optional<Object> component(Record record, String name) {
        return Records.components(record.getClass()).stream()
                .filter(component -> component.getName().equals(name))
                .findFirst()
                .map((RecordComponent component) -> Records.get(component, record));
    }

    private boolean matchesInOrder(List<ValuePattern> patterns, List<?> values) {
        if (patterns.size() != values.size()) {
            return false;
        }
        Iterator<?> value = values.iterator();
        return patterns.stream().allMatch(each -> matches(each, value.next()));
    }

    /// Returns true if the patterns match the values one to one, in any order. Each pattern
    /// takes the first unused value that it matches, so more specific patterns must come
    /// first.
    private boolean matchesInAnyOrder(List<ValuePattern> patterns, Collection<?> values) {
        if (patterns.size() != values.size()) {
            return false;
        }
        var unmatchedValues = new ArrayList<Object>(values);
        for (var each : patterns) {
            var matchedValue =
                    unmatchedValues.stream().filter(value -> matches(each, value)).findFirst();
            if (matchedValue.isEmpty()) {
                return false;
            }
            unmatchedValues.remove(matchedValue.get());
        }
        return true;
    }

    private boolean matchesEntries(Map<?, ?> map, List<Entry> entries) {
        return map.size() == entries.size()
                && entries.stream()
                        .allMatch(expected ->
                                map.entrySet().stream()
                                        .anyMatch(entry ->
                                                matches(expected.key(), entry.getKey())
                                                        && matches(
                                                                expected.value(),
                                                                entry.getValue())));
    }
}
