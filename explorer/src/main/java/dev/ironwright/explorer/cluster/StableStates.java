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
/// (see [LocalValues]). Channel slots are allocated in order of first use, so each slot also
/// maps to a fixed *column*, which for a channel depends only on its two hosts.
public final class StableStates {

    private final Tables tables;
    private final LocalValues values;
    private final int firstChannel;
    private final Map<Interner, Integer> verifiedCounts = new HashMap<>();

    public StableStates(Tables tables, LocalValues values) {
        this.tables = tables;
        this.values = values;
        firstChannel = tables.hosts() + 3;
    }

    /// Returns the number of columns of a state vector.
    public int columns() {
        return firstChannel + tables.hosts() * tables.hosts();
    }

    /// Returns the process-independent column of a local slot.
    public int column(int slot) {
        if (slot < tables.firstChannelSlot()) {
            return slot;
        }
        var channel = tables.channelAt(slot);
        return firstChannel + channel.from() * tables.hosts() + channel.to();
    }

    /// Returns the local slot of a column, allocating its channel if necessary.
    public int slot(int column) {
        if (column < firstChannel) {
            return column;
        }
        int pair = column - firstChannel;
        synchronized (tables) {
            return tables.channel(pair / tables.hosts(), pair % tables.hosts()).slot();
        }
    }

    /// Checks that no value interned since the last call shares its hash with a different one. A
    /// state with such a value looks visited, so it would never be sent and compared.
    public void verifyNewValues() {
        synchronized (tables) {
            for (int host = 0; host < tables.hosts(); host++) {
                verify(tables.states(host));
            }
            for (var channel : tables.channels()) {
                verify(channel.messages());
            }
            verify(tables.sharedValues());
            verify(tables.ghostValues());
        }
    }

    private void verify(Interner slot) {
        for (int id = verifiedCounts.getOrDefault(slot, 0); id < slot.size(); id++) {
            var _ = values.hashOf(slot.value(id));
        }
        verifiedCounts.put(slot, slot.size());
    }

    /// Returns the process-independent name of a local value id.
    public ImmutableLongArray name(int slot, int id) {
        synchronized (tables) {
            if (slot >= tables.firstChannelSlot()) {
                return contentName(tables.channelAt(slot), id);
            }
            var value = value(slot, id);
            return value == null
                    ? ImmutableLongArray.of()
                    : ImmutableLongArray.of(values.hashOf(value));
        }
    }

    private @Nullable Object value(int slot, int id) {
        if (slot < tables.hosts()) {
            return tables.states(slot).value(id);
        }
        if (slot == tables.sharedSlot()) {
            return tables.hasShared() ? tables.shared(id) : null;
        }
        if (slot == tables.ghostSlot()) {
            return tables.hasGhost() ? tables.ghost(id) : null;
        }
        return tables.environment(id);
    }

    private ImmutableLongArray contentName(Channel channel, int content) {
        var hashes =
                channel.packets(content).stream()
                        .mapToLong(packet -> values.hashOf(packet.message()));
        boolean ordered = tables.instance().setup().network().ordered();
        return ImmutableLongArray.copyOf(ordered ? hashes : hashes.sorted());
    }

    /// Returns the local id for a name, assigning one if the value is new to this process.
    public int id(int slot, ImmutableLongArray name) {
        synchronized (tables) {
            if (slot >= tables.firstChannelSlot()) {
                return tables.channelAt(slot)
                        .contentOf(
                                name.stream()
                                        .<Message>mapToObj(hash -> (Message) values.value(hash))
                                        .toList());
            }
            return name.isEmpty() ? 0 : id(slot, values.value(name.get(0)));
        }
    }

    private int id(int slot, Object value) {
        if (slot < tables.hosts()) {
            return tables.states(slot).id(value);
        }
        if (slot == tables.sharedSlot()) {
            return tables.sharedValues().id(value);
        }
        return slot == tables.ghostSlot()
                ? tables.ghostId(value)
                : tables.environments().id((Environment) value);
    }
}
