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
                    optional.map(presentValue -> of(presentValue))
                            .orElseGet(() -> new ValuePattern.Word(Matching.NONE));
            case String text when text.equalsIgnoreCase(Matching.NONE) ->
                    new ValuePattern.Text(text);
            case Enum<?> constant -> new ValuePattern.Word(constant.name());
            case Set<?> set -> new ValuePattern.Group(sorted(set));
            case Collection<?> list ->
                    new ValuePattern.Sequence(list.stream().map(ValueWriter::of).toList());
            case Map<?, ?> map when map.isEmpty() -> new ValuePattern.Group(List.of());
            case Map<?, ?> map -> new ValuePattern.Table(entries(map));
            case Record record when hasDefaultToString(record) -> ofRecord(record);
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

    private static boolean hasDefaultToString(Record record) {
        return record.toString().startsWith(record.getClass().getSimpleName() + "[");
    }

    private static ValuePattern ofRecord(Record record) {
        var name = record.getClass().getSimpleName();
        var fields = fields(record);
        if (fields.isEmpty()) {
            return new ValuePattern.Word(name);
        }
        return new ValuePattern.Fields(
                needsTypeName(record.getClass()) ? Optional.of(name) : Optional.empty(), fields);
    }

    /// Returns the fields of a record, in declaration order.
    static List<Field> fields(Record record) {
        return Records.components(record.getClass()).stream()
                .map(component ->
                        new Field(component.getName(), of(Records.get(component, record))))
                .toList();
    }

    /// Returns true if a record must be printed with its type name. This applies to messages
    /// and to implementations of sealed interfaces.
    private static boolean needsTypeName(Class<?> type) {
        return Message.class.isAssignableFrom(type)
                || Arrays.stream(type.getInterfaces()).anyMatch(Class::isSealed);
    }
}
