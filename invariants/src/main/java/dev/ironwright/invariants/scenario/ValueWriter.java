package dev.ironwright.invariants.scenario;

import dev.ironwright.invariants.scenario.ValuePattern.Entry;
import dev.ironwright.invariants.scenario.ValuePattern.Field;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.model.Records;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Converts a model value into a [ValuePattern] that specifies it completely.
final class ValueWriter {

    private ValueWriter() {}

    static ValuePattern of(Object value) {
        return switch (value) {
            case Optional<?> optional ->
                    optional.map(some -> of(some))
                            .orElseGet(() -> new ValuePattern.Word(Matching.NONE));
            case String text when text.equalsIgnoreCase(Matching.NONE) ->
                    new ValuePattern.Text(text);
            case Enum<?> constant -> new ValuePattern.Word(constant.name());
            case Set<?> set -> new ValuePattern.Group(sorted(set));
            case Collection<?> list ->
                    new ValuePattern.Sequence(list.stream().map(ValueWriter::of).toList());
            case Map<?, ?> map when map.isEmpty() -> new ValuePattern.Group(List.of());
            case Map<?, ?> map -> new ValuePattern.Table(entries(map));
            case Record row when printsAsRecordsDo(row) -> ofRecord(row);
            default -> new ValuePattern.Word(value.toString());
        };
    }

    private static List<ValuePattern> sorted(Set<?> set) {
        return set.stream()
                .map(ValueWriter::of)
                .sorted(Comparator.comparing(ValuePattern::toString))
                .toList();
    }

    private static List<Entry> entries(Map<?, ?> map) {
        return map.entrySet().stream()
                .map(entry -> new Entry(of(entry.getKey()), of(entry.getValue())))
                .sorted(Comparator.comparing(Entry::toString))
                .toList();
    }

    private static boolean printsAsRecordsDo(Record row) {
        return row.toString().startsWith(row.getClass().getSimpleName() + "[");
    }

    private static ValuePattern ofRecord(Record row) {
        var name = row.getClass().getSimpleName();
        var fields = fields(row);
        if (fields.isEmpty()) {
            return new ValuePattern.Word(name);
        }
        return new ValuePattern.Fields(
                isOneOfSeveral(row.getClass()) ? Optional.of(name) : Optional.empty(), fields);
    }

    /// The fields of a record, in the order of its header.
    static List<Field> fields(Record row) {
        return Records.components(row.getClass()).stream()
                .map(component -> new Field(component.getName(), of(Records.get(component, row))))
                .toList();
    }

    /// True when the class does not follow from where the value stands.
    private static boolean isOneOfSeveral(Class<?> type) {
        return Message.class.isAssignableFrom(type)
                || Arrays.stream(type.getInterfaces()).anyMatch(Class::isSealed);
    }
}
