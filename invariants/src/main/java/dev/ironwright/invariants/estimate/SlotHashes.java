package dev.ironwright.invariants.estimate;

import com.google.common.primitives.ImmutableIntArray;
import com.google.common.primitives.ImmutableLongArray;

import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Records;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/// Hashes the values of one state-vector slot with each field or message type omitted in turn.
///
/// A state's hash is the sum of its slots' hashes, so omitting a field only adds a precomputed
/// difference.
final class SlotHashes {

    private final Tables tables;
    private final int slot;
    private final ToIntFunction<String> partIndex;
    private final Map<Object, Integer> valueIds = new HashMap<>();
    private volatile @Nullable ValueHash[] hashes = new ValueHash[16];

    /// The hash of one value, and how it changes when each field or message type is omitted.
    ///
    /// @param parts the indices of the value's fields or message types
    /// @param differences for each of them, the amount to add to the hash to omit it
    record ValueHash(long hash, ImmutableIntArray parts, ImmutableLongArray differences) {}

    /// @param partIndex returns the index of a field or message type, given its name
    SlotHashes(Tables tables, int slot, ToIntFunction<String> partIndex) {
        this.tables = tables;
        this.slot = slot;
        this.partIndex = partIndex;
    }

    ValueHash hashOf(int id) {
        var cachedHashes = hashes;
        if (id < cachedHashes.length) {
            var valueHash = cachedHashes[id];
            if (valueHash != null) {
                return valueHash;
            }
        }
        return computeHash(id);
    }

    private synchronized ValueHash computeHash(int id) {
        var value = value(id);
        long hash = hash(value);
        var parts = ImmutableIntArray.builder();
        var differences = ImmutableLongArray.builder();
        withEachPartOmitted(value)
                .forEach((name, remainder) -> {
                    parts.add(partIndex.applyAsInt(name));
                    differences.add(hash(remainder) - hash);
                });
        var valueHash = new ValueHash(hash, parts.build(), differences.build());
        var table = id < hashes.length ? hashes : Arrays.copyOf(hashes, 2 * id + 1);
        table[id] = valueHash;
        hashes = table;
        return valueHash;
    }

    /// Returns the hash of a value. An empty packet list hashes to 0, so that an empty channel
    /// and a channel that has not been created yet are indistinguishable.
    private long hash(Object value) {
        if (value.equals(List.of())) {
            return 0;
        }
        int id = valueIds.computeIfAbsent(value, _ -> valueIds.size() + 1);
        return StableHash.mix(((long) slot << 32) + id);
    }

    private Object value(int id) {
        if (slot >= tables.firstChannelSlot()) {
            synchronized (tables) {
                return tables.channelAt(slot).packets(id);
            }
        }
        if (slot < tables.hosts()) {
            return tables.state(slot, id);
        }
        if (slot == tables.sharedSlot()) {
            return tables.hasShared() ? tables.shared(id) : List.of();
        }
        if (slot == tables.ghostSlot()) {
            return tables.hasGhost() ? tables.ghost(id) : List.of();
        }
        return tables.environment(id);
    }

    /// Returns one copy of the value for each of its fields, with that field left out, keyed
    /// by field name. For a channel, each copy leaves out the packets of one message type.
    private Map<String, Object> withEachPartOmitted(Object value) {
        if (slot >= tables.firstChannelSlot()) {
            return withEachMessageTypeOmitted((List<?>) value);
        }
        if (value instanceof Environment) {
            return Map.of("faults and clocks", "");
        }
        return value.equals(List.of()) ? Map.of() : withEachFieldOmitted(value);
    }

    private static Map<String, Object> withEachFieldOmitted(Object value) {
        var type = value.getClass();
        var components = type.getRecordComponents();
        if (components == null) {
            return Map.of(type.getSimpleName(), "");
        }
        var values = Arrays.stream(components).map(each -> Records.get(each, value)).toList();
        var remainders = new HashMap<String, Object>();
        for (int i = 0; i < components.length; i++) {
            var remainder = new ArrayList<>(values);
            remainder.remove(i);
            var name = type.getSimpleName() + "." + components[i].getName();
            remainders.put(name, Map.of(name, remainder));
        }
        return remainders;
    }

    /// For each message type in a list of packets, returns the list without the packets of
    /// that type. The map is keyed by the type's name.
    private static Map<String, Object> withEachMessageTypeOmitted(List<?> packets) {
        var remainders = new HashMap<String, Object>();
        for (var packet : packets) {
            var type = typeOf(packet);
            remainders.computeIfAbsent(
                    type.getSimpleName() + " packets",
                    _ -> packets.stream().filter(it -> typeOf(it) != type).toList());
        }
        return remainders;
    }

    private static Class<?> typeOf(Object packet) {
        return ((Packet<?>) packet).message().getClass();
    }
}
