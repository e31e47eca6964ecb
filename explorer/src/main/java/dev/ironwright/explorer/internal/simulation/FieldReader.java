package dev.ironwright.explorer.internal.simulation;

import com.google.common.collect.Iterables;

import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Ghosts;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.Records;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Flattens states into *entities*, which are arrays of field values. Fields are numbered from the
/// records of one initial state. Not thread-safe.
///
/// Each host is an entity. So is each record in a collection of the shared variables, because such
/// records usually stand for hosts. The first entity holds the remaining variables.
final class FieldReader {

    /// Stores the fields of a value in an entity, or adds entities.
    private interface Reader {
        void read(@Nullable Object value, FieldValue[] entity);
    }

    private final Tables tables;
    private final ClaimFields claimFields;
    private final @Nullable Reader[] readersBySlot;
    private final IdentityCache<Object, FieldValue> values = new IdentityCache<>(this::summarize);
    private final BitSet claimed = new BitSet();
    private final List<FieldValue[]> entities = new ArrayList<>();
    private int fieldCount;

    FieldReader(Tables tables, ClaimFields claimFields, int[] initialState) {
        this.tables = tables;
        this.claimFields = claimFields;
        readersBySlot = new Reader[tables.ghostSlot() + 1];
        var readersByRole = new HashMap<String, Reader>();
        for (int host = 0; host < tables.hosts(); host++) {
            var state = tables.state(host, initialState[host]);
            var role = tables.hostId(host).role();
            readersBySlot[host] = readersByRole.computeIfAbsent(role, _ -> entityReader(state));
        }
        if (tables.hasShared()) {
            int slot = tables.sharedSlot();
            readersBySlot[slot] = readerOf(tables.shared(initialState[slot]), true);
        }
        if (tables.hasGhost()) {
            int slot = tables.ghostSlot();
            readersBySlot[slot] = readerOf(tables.ghost(initialState[slot]), false);
        }
        if (claimed.isEmpty()) {
            claimed.set(0, fieldCount);
        }
    }

    private FieldValue summarize(Object value) {
        return FieldValue.of(value, values::get);
    }

    int fieldCount() {
        return fieldCount;
    }

    /// Returns true if a claim reads this field, or if no claim reads any.
    boolean isClaimed(int field) {
        return claimed.get(field);
    }

    FieldValue[][] entitiesOf(int[] state) {
        var variables = newEntity();
        entities.clear();
        entities.add(variables);
        for (int slot = 0; slot < readersBySlot.length; slot++) {
            var reader = readersBySlot[slot];
            if (reader != null) {
                reader.read(tables.value(slot, state[slot]), variables);
            }
        }
        return entities.toArray(new FieldValue[0][]);
    }

    private FieldValue[] newEntity() {
        var entity = new FieldValue[fieldCount];
        Arrays.fill(entity, FieldValue.ABSENT);
        return entity;
    }

    private Reader entityReader(Object example) {
        var reader = readerOf(example, false);
        var cache =
                new IdentityCache<Object, FieldValue[]>(value -> {
                    var entity = newEntity();
                    reader.read(value, entity);
                    return entity;
                });
        return (value, _) -> entities.add(value == null ? newEntity() : cache.get(value));
    }

    private Reader readerOf(@Nullable Object example, boolean isShared) {
        if (example instanceof Ghosts(var all)) {
            var readers = all.stream().map(it -> readerOf(it, false)).toList();
            return (value, entity) -> {
                for (int i = 0; value != null && i < readers.size(); i++) {
                    readers.get(i).read(Ghosts.in(value).get(i), entity);
                }
            };
        }
        if (example instanceof Record record && hasFields(record)) {
            return recordReader(record, isShared);
        }
        if (isShared
                && Iterables.getFirst(elementsOf(example), null) instanceof Record element
                && hasFields(element)) {
            var reader = entityReader(element);
            return (value, entity) -> elementsOf(value).forEach(it -> reader.read(it, entity));
        }
        int field = fieldCount++;
        return (value, entity) ->
                entity[field] = value == null ? FieldValue.ABSENT : values.get(value);
    }

    private static boolean hasFields(Record record) {
        return !(record instanceof HostId) && !Records.components(record.getClass()).isEmpty();
    }

    private Reader recordReader(Record example, boolean isShared) {
        var type = example.getClass();
        var components = Records.components(type);
        int firstField = fieldCount;
        var readers = new Reader[components.size()];
        for (int i = 0; i < readers.length; i++) {
            var component = components.get(i);
            int first = fieldCount;
            readers[i] = readerOf(Records.get(component, example), isShared);
            if (claimFields.contains(component) && claimed.nextSetBit(first) < 0) {
                claimed.set(first, fieldCount);
            }
        }
        return (value, entity) -> {
            if (value != null && value.getClass() == type) {
                for (int i = 0; i < readers.length; i++) {
                    readers[i].read(Records.get(components.get(i), value), entity);
                }
            } else if (value != null) {
                // Another implementation of the same interface counts as a single field.
                entity[firstField] = values.get(value);
            }
        };
    }

    private static Collection<?> elementsOf(@Nullable Object value) {
        return switch (value) {
            case Map<?, ?> map -> map.values();
            case List<?> list -> list;
            case null, default -> List.of();
        };
    }
}
