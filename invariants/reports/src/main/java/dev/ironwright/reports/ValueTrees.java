package dev.ironwright.reports;

import static com.google.common.collect.ImmutableList.toImmutableList;

import dev.ironwright.protocols.Ghosts;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Records;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Converts a model's Java values to their class-independent [ValueTree] representation.
public final class ValueTrees {

    /// The payload of a variant without fields.
    private static final ValueTree EMPTY_PAYLOAD = new ValueTree.Tuple(List.of());

    /// An arbitrary order that depends only on the values.
    private static final Comparator<ValueTree> CANONICAL_ORDER =
            Comparator.<ValueTree, Integer>comparing(
                            tree -> tree instanceof ValueTree.WholeNumber ? 0 : 1)
                    .thenComparing(ValueTrees::integerValueOrZero)
                    .thenComparing(ValueTree::toString);

    private ValueTrees() {}

    public static ValueTree of(@Nullable Object value) {
        return switch (value) {
            case null -> new ValueTree.Opaque("null");
            case Boolean flag -> new ValueTree.BooleanValue(flag);
            case Byte _, Short _, Integer _, Long _ ->
                    new ValueTree.WholeNumber(BigInteger.valueOf(((Number) value).longValue()));
            case BigInteger number -> new ValueTree.WholeNumber(number);
            case String text -> new ValueTree.Text(text);
            case Character character -> new ValueTree.Text(character.toString());
            case Enum<?> constant -> new ValueTree.Text(constant.name());
            case HostId host -> new ValueTree.Text(host.toString());
            case Optional<?> optional ->
                    optional.map(presentValue -> new ValueTree.Variant("Some", of(presentValue)))
                            .orElseGet(() -> new ValueTree.Variant("None", EMPTY_PAYLOAD));
            case Set<?> set -> setOf(set.stream().map(ValueTrees::of).toList());
            case Collection<?> collection ->
                    new ValueTree.Sequence(
                            collection.stream().map(ValueTrees::of).collect(toImmutableList()));
            case Map<?, ?> map -> mapOf(map);
            case Packet<?> packet ->
                    new ValueTree.RecordFields(fieldsOf(packet).fields(), Optional.empty());
            case Record record -> recordTree(record);
            default -> new ValueTree.Opaque(value.toString());
        };
    }

    /// The fields of a record by name.
    public static ValueTree.RecordFields fieldsOf(Record record) {
        var fields = new LinkedHashMap<String, ValueTree>();
        if (record instanceof Ghosts ghosts) {
            ghosts.byName().forEach((name, ghost) -> fields.put(name, of(ghost)));
            return new ValueTree.RecordFields(fields, Optional.empty());
        }
        for (var component : Records.components(record.getClass())) {
            var value = Records.get(component, record);
            if (!Records.isOmitted(component, value)) {
                fields.put(component.getName(), of(value));
            }
        }
        return new ValueTree.RecordFields(fields, customText(record));
    }

    private static ValueTree recordTree(Record record) {
        var fields = fieldsOf(record);
        return needsTypeTag(record.getClass())
                ? new ValueTree.Variant(record.getClass().getSimpleName(), fields)
                : fields;
    }

    /// Returns the result of the record's `toString`, if it overrides the default format.
    private static Optional<String> customText(Record record) {
        return hasDefaultToString(record) ? Optional.empty() : Optional.of(record.toString());
    }

    /// Returns whether the record's `toString` has the default format.
    public static boolean hasDefaultToString(Record record) {
        return record.toString().startsWith(record.getClass().getSimpleName() + "[");
    }

    /// Returns whether values of a class are labelled with the class name. This applies to
    /// messages and to cases of a sealed interface.
    private static boolean needsTypeTag(Class<?> type) {
        return Message.class.isAssignableFrom(type)
                || Arrays.stream(type.getInterfaces()).anyMatch(Class::isSealed);
    }

    /// The set of these elements.
    public static ValueTree.ElementSet setOf(Collection<ValueTree> elements) {
        return new ValueTree.ElementSet(
                elements.stream().distinct().sorted(CANONICAL_ORDER).toList());
    }

    /// The map with these entries, whose keys differ.
    public static ValueTree.SortedMapValue mapOf(Collection<ValueTree.MapEntry> entries) {
        return new ValueTree.SortedMapValue(
                entries.stream()
                        .sorted(Comparator.comparing(ValueTree.MapEntry::key, CANONICAL_ORDER))
                        .toList());
    }

    private static ValueTree mapOf(Map<?, ?> map) {
        return mapOf(
                map.entrySet().stream()
                        .map(entry ->
                                new ValueTree.MapEntry(of(entry.getKey()), of(entry.getValue())))
                        .toList());
    }

    private static BigInteger integerValueOrZero(ValueTree tree) {
        return tree instanceof ValueTree.WholeNumber(var value) ? value : BigInteger.ZERO;
    }
}
