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

    /// What is not said of a value may be anything.
    static final Matching LOOSE = new Matching(false);

    /// All of a value has to be said.
    static final Matching WHOLE = new Matching(true);

    boolean matches(ValuePattern pattern, Object value) {
        if (value instanceof Optional<?> optional) {
            return optional.map(some -> matches(pattern, some)).orElseGet(() -> isNone(pattern));
        }
        return switch (pattern) {
            case ValuePattern.Word(var text) -> isWord(text, value);
            case ValuePattern.Text(var text) -> isWord(text, value);
            case ValuePattern.Fields(var name, var fields) ->
                    value instanceof Record row
                            && name.stream().allMatch(it -> it.equals(nameOf(row)))
                            && haveAll(row, fields);
            case ValuePattern.Sequence(var elements) ->
                    value instanceof List<?> list && inOrder(elements, list);
            case ValuePattern.Group(var elements) ->
                    value instanceof Set<?> set && inAnyOrder(elements, set)
                            || value instanceof Map<?, ?> map
                                    && elements.isEmpty()
                                    && map.isEmpty();
            case ValuePattern.Table(var entries) ->
                    value instanceof Map<?, ?> map && has(map, entries);
        };
    }

    private static boolean isNone(ValuePattern pattern) {
        return pattern instanceof ValuePattern.Word(var text)
                && text.toLowerCase(Locale.ROOT).equals(NONE);
    }

    private boolean isWord(String text, Object value) {
        return value.toString().equals(text)
                || value instanceof Enum<?> constant && constant.name().equals(text)
                || value instanceof Record row
                        && nameOf(row).equals(text)
                        && (!whole || Records.components(row.getClass()).isEmpty());
    }

    private static String nameOf(Record row) {
        return row.getClass().getSimpleName();
    }

    /// Counts the components that a complete value must name.
    private static long required(Record row, List<Field> fields) {
        return Records.components(row.getClass()).stream()
                .filter(each ->
                        !Records.isOmitted(each, Records.get(each, row))
                                || fields.stream()
                                        .anyMatch(field -> field.name().equals(each.getName())))
                .count();
    }

    boolean haveAll(Record row, List<Field> fields) {
        return (!whole || names(fields) == required(row, fields))
                && fields.stream()
                        .allMatch(field ->
                                component(row, field.name())
                                        .filter(value -> matches(field.value(), value))
                                        .isPresent());
    }

    private static long names(List<Field> fields) {
        return fields.stream().map(Field::name).distinct().count();
    }

    /// The component with this name.
    static Optional<Object> component(Record row, String name) {
        return Records.components(row.getClass()).stream()
                .filter(component -> component.getName().equals(name))
                .findFirst()
                .map((RecordComponent component) -> Records.get(component, row));
    }

    private boolean inOrder(List<ValuePattern> wanted, List<?> values) {
        if (wanted.size() != values.size()) {
            return false;
        }
        Iterator<?> value = values.iterator();
        return wanted.stream().allMatch(each -> matches(each, value.next()));
    }

    /// Each wanted element takes one value; what says more should be written first.
    private boolean inAnyOrder(List<ValuePattern> wanted, Collection<?> values) {
        if (wanted.size() != values.size()) {
            return false;
        }
        var left = new ArrayList<Object>(values);
        for (var each : wanted) {
            var found = left.stream().filter(value -> matches(each, value)).findFirst();
            if (found.isEmpty()) {
                return false;
            }
            left.remove(found.get());
        }
        return true;
    }

    private boolean has(Map<?, ?> map, List<Entry> entries) {
        return map.size() == entries.size()
                && entries.stream()
                        .allMatch(wanted ->
                                map.entrySet().stream()
                                        .anyMatch(entry ->
                                                matches(wanted.key(), entry.getKey())
                                                        && matches(
                                                                wanted.value(), entry.getValue())));
    }
}
