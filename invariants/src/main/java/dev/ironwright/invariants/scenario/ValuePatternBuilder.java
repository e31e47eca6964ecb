package dev.ironwright.invariants.scenario;

import dev.ironwright.invariants.scenario.ValuePattern.EntryPattern;
import dev.ironwright.invariants.scenario.ValuePattern.FieldPattern;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.model.Records;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Converts a model value into a [ValuePattern] that specifies it completely.
final class ValuePatternBuilder {

    private ValuePatternBuilder() {}

    static ValuePattern toPattern(@Nullable Object value) {
        return switch (value) {
            case null -> toPattern(ValuePatternMatcher.NULL);
            case Optional<?> optional ->
                    optional.map(presentValue -> toPattern(presentValue))
                            .orElseGet(() ->
                                    new ValuePattern.WordPattern(ValuePatternMatcher.NONE_KEYWORD));
            case String text when text.equalsIgnoreCase(ValuePatternMatcher.NONE_KEYWORD) ->
                    new ValuePattern.QuotedStringPattern(text);
            case Enum<?> enumConstant -> new ValuePattern.WordPattern(enumConstant.name());
            case Set<?> set -> new ValuePattern.SetPattern(sortedElementPatterns(set));
            case Collection<?> list ->
                    new ValuePattern.ListPattern(
                            list.stream().map(ValuePatternBuilder::toPattern).toList());
            case Map<?, ?> map when map.isEmpty() -> new ValuePattern.SetPattern(List.of());
            case Map<?, ?> map -> new ValuePattern.MapPattern(entryPatterns(map));
            case Record record when hasDefaultToString(record) -> recordPattern(record);
            default -> new ValuePattern.WordPattern(value.toString());
        };
    }

    private static List<ValuePattern> sortedElementPatterns(Set<?> set) {
        return set.stream()
                .map(ValuePatternBuilder::toPattern)
                .sorted(Comparator.comparing(ValuePattern::toString))
                .toList();
    }

    private static List<EntryPattern> entryPatterns(Map<?, ?> map) {
        return map.entrySet().stream()
                .map(entry ->
                        new EntryPattern(toPattern(entry.getKey()), toPattern(entry.getValue())))
                .sorted(Comparator.comparing(EntryPattern::toString))
                .toList();
    }

    private static boolean hasDefaultToString(Record record) {
        return record.toString().startsWith(record.getClass().getSimpleName() + "[");
    }

    private static ValuePattern recordPattern(Record record) {
        var typeName = record.getClass().getSimpleName();
        var fieldPatterns = fieldPatterns(record);
        if (fieldPatterns.isEmpty()) {
            return new ValuePattern.WordPattern(typeName);
        }
        return new ValuePattern.RecordPattern(
                needsTypeName(record.getClass()) ? Optional.of(typeName) : Optional.empty(),
                fieldPatterns);
    }

    /// Returns the fields of a record, in declaration order.
    static List<FieldPattern> fieldPatterns(Record record) {
        return Records.components(record.getClass()).stream()
                .map(component ->
                        new FieldPattern(
                                component.getName(), toPattern(Records.get(component, record))))
                .toList();
    }

    /// Returns true if a record must be printed with its type name. This applies to messages
    /// and to implementations of sealed interfaces.
    private static boolean needsTypeName(Class<?> type) {
        return Message.class.isAssignableFrom(type)
                || Arrays.stream(type.getInterfaces()).anyMatch(Class::isSealed);
    }
}
