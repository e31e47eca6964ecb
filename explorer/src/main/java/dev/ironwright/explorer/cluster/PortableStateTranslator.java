package dev.ironwright.explorer.cluster;

import com.google.common.primitives.ImmutableLongArray;

import dev.ironwright.explorer.ids.Interner;
import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Message;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;

/// Translates between the process-local ids in a state vector and hashes that are valid in
/// every process.
///
/// A host state or a set of variables maps to one hash, and a channel to one hash per message
/// (see [StableHashRegistry]). Channel slots are allocated in order of first use, so each slot also
/// maps to a fixed *column*, which for a channel depends only on its two hosts.
public final class PortableStateTranslator {

    private final Tables transitionTables;
    private final StableHashRegistry hashRegistry;
    private final int firstChannelColumn;
    private final Map<Interner, Integer> verifiedValueCounts = new HashMap<>();

    public PortableStateTranslator(Tables transitionTables, StableHashRegistry hashRegistry) {
        this.transitionTables = transitionTables;
        this.hashRegistry = hashRegistry;
        firstChannelColumn = transitionTables.hosts() + 3;
    }

    /// Returns the number of columns of a state vector.
    public int columnCount() {
        return firstChannelColumn + transitionTables.hosts() * transitionTables.hosts();
    }

    /// Returns the process-independent column of a local slot.
    public int columnOfSlot(int slot) {
        if (slot < transitionTables.firstChannelSlot()) {
            return slot;
        }
        var channel = transitionTables.channelAt(slot);
        return firstChannelColumn + channel.from() * transitionTables.hosts() + channel.to();
    }

    /// Returns the local slot of a column, allocating its channel if necessary.
    public int slotOfColumn(int column) {
        if (column < firstChannelColumn) {
            return column;
        }
        int hostPairIndex = column - firstChannelColumn;
        synchronized (transitionTables) {
            return transitionTables
                    .channel(
                            hostPairIndex / transitionTables.hosts(),
                            hostPairIndex % transitionTables.hosts())
                    .slot();
        }
    }

    /// Checks that no value interned since the last call shares its hash with a different one. A
    /// state with such a value looks visited, so it would never be sent and compared.
    public void checkHashCollisions() {
        synchronized (transitionTables) {
            for (int hostIndex = 0; hostIndex < transitionTables.hosts(); hostIndex++) {
                checkNewValuesOf(transitionTables.states(hostIndex));
            }
            for (var channel : transitionTables.channels()) {
                checkNewValuesOf(channel.messages());
            }
            checkNewValuesOf(transitionTables.sharedValues());
            checkNewValuesOf(transitionTables.ghostValues());
        }
    }

    private void checkNewValuesOf(Interner interner) {
        for (int valueId = verifiedValueCounts.getOrDefault(interner, 0);
                valueId < interner.size();
                valueId++) {
            var _ = hashRegistry.registerAndHash(interner.value(valueId));
        }
        verifiedValueCounts.put(interner, interner.size());
    }

    /// Returns the process-independent name of a local value id.
    public ImmutableLongArray portableKeyOf(int slot, int valueId) {
        synchronized (transitionTables) {
            if (slot >= transitionTables.firstChannelSlot()) {
                return channelContentKey(transitionTables.channelAt(slot), valueId);
            }
            var value = valueAt(slot, valueId);
            return value == null
                    ? ImmutableLongArray.of()
                    : ImmutableLongArray.of(hashRegistry.registerAndHash(value));
        }
    }

    private @Nullable Object valueAt(int slot, int valueId) {
        if (slot < transitionTables.hosts()) {
            return transitionTables.states(slot).value(valueId);
        }
        if (slot == transitionTables.sharedSlot()) {
            return transitionTables.hasShared() ? transitionTables.shared(valueId) : null;
        }
        if (slot == transitionTables.ghostSlot()) {
            return transitionTables.hasGhost() ? transitionTables.ghost(valueId) : null;
        }
        return transitionTables.environment(valueId);
    }

    private ImmutableLongArray channelContentKey(Channel channel, int channelContentId) {
        var messageHashes =
                channel.packets(channelContentId).stream()
                        .mapToLong(packet -> hashRegistry.registerAndHash(packet.message()));
        boolean isNetworkOrdered = transitionTables.instance().setup().network().ordered();
        return ImmutableLongArray.copyOf(isNetworkOrdered ? messageHashes : messageHashes.sorted());
    }

    /// Returns the local id for a name, assigning one if the value is new to this process.
    public int localValueId(int slot, ImmutableLongArray portableKey) {
        synchronized (transitionTables) {
            if (slot >= transitionTables.firstChannelSlot()) {
                return transitionTables
                        .channelAt(slot)
                        .contentOf(
                                portableKey.stream()
                                        .<Message>mapToObj(
                                                hash -> (Message) hashRegistry.valueOfHash(hash))
                                        .toList());
            }
            return portableKey.isEmpty()
                    ? 0
                    : localValueId(slot, hashRegistry.valueOfHash(portableKey.get(0)));
        }
    }

    private int localValueId(int slot, Object value) {
        if (slot < transitionTables.hosts()) {
            return transitionTables.states(slot).id(value);
        }
        if (slot == transitionTables.sharedSlot()) {
            return transitionTables.sharedValues().id(value);
        }
        return slot == transitionTables.ghostSlot()
                ? transitionTables.ghostId(value)
                : transitionTables.environments().id((Environment) value);
    }
}
