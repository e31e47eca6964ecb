package dev.ironwright.explorer.tables;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.tables.Journal.EntryKind;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Instance.BoundAction;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/// Applies one symmetry permutation to state vectors, using a lookup table of value ids for
/// each slot.
///
/// The entries are computed on first use, under the lock on the transition tables. After that,
/// permuting a state does not touch model values.
public final class Images {

    private static final VarHandle IDS = MethodHandles.arrayElementVarHandle(int[].class);
    private static final int UNKNOWN = 0;

    private final Tables tables;
    private final UnaryOperator<Object> renaming;
    private final int[] hosts;
    private final Map<BoundAction, Integer> actions = new HashMap<>();
    private final Map<Integer, Integer> actionImages = new HashMap<>();
    private final int[] slots;
    private final int journalIndex;

    /// The image of each id plus 1, by slot.
    private volatile int[][] ids = new int[0][];

    /// @param renaming applies the permutation to any value, including host ids
    public Images(Tables tables, UnaryOperator<Object> renaming) {
        this.tables = tables;
        this.renaming = renaming;
        slots = new int[tables.width()];
        synchronized (tables) {
            journalIndex = tables.journal().register(this);
        }
        hosts =
                tables.instance().hosts().stream()
                        .mapToInt(host -> tables.instance().indexOf((HostId) renaming.apply(host)))
                        .toArray();
    }

    /// Applies the permutation to a value.
    public Object of(Object value) {
        return renaming.apply(value);
    }

    /// Returns the index of a host's image.
    public int host(int host) {
        return hosts[host];
    }

    /// Writes the permuted state to `into`.
    ///
    /// @param into holds 0 beyond the slots in use
    public void of(int[] state, int[] into) {
        int slotsInUse = tables.slots();
        Arrays.fill(into, 0, slotsInUse, 0);
        for (int slot = 0; slot < slotsInUse; slot++) {
            int id = state[slot];
            if (id != 0 || slot < tables.firstChannelSlot()) {
                into[slot(slot)] = id(slot, id);
            }
        }
    }

    /// Returns true if the permutation maps the state to itself.
    public boolean fixes(int[] state) {
        int slotsInUse = tables.slots();
        for (int slot = 0; slot < slotsInUse; slot++) {
            int id = state[slot];
            if ((id != 0 || slot < tables.firstChannelSlot())
                    && state[slot(slot)] != id(slot, id)) {
                return false;
            }
        }
        return true;
    }

    /// Returns the slot to which the permutation moves the value of this slot.
    int slot(int slot) {
        if (slot < tables.hosts()) {
            return hosts[slot];
        }
        int cached = (int) IDS.getAcquire(slots, slot);
        return cached != UNKNOWN ? cached - 1 : computeSlot(slot);
    }

    private int computeSlot(int slot) {
        int image = slot;
        if (slot >= tables.firstChannelSlot()) {
            synchronized (tables) {
                var channel = tables.channelAt(slot);
                image = tables.channel(hosts[channel.from()], hosts[channel.to()]).slot();
                record(EntryKind.IMAGE_SLOT, slot, 0, image);
            }
        }
        IDS.setRelease(slots, slot, image + 1);
        return image;
    }

    /// Returns the id of the permuted value, which is valid in the permuted slot.
    public int id(int slot, int id) {
        var cached = ids;
        if (slot < cached.length && id < cached[slot].length) {
            int image = (int) IDS.getAcquire(cached[slot], id);
            if (image != UNKNOWN) {
                return image - 1;
            }
        }
        return compute(slot, id);
    }

    private int compute(int slot, int id) {
        synchronized (tables) {
            int image = imageOf(slot, id);
            var cachedIds = ids;
            if (slot >= cachedIds.length) {
                int cached = cachedIds.length;
                cachedIds = Arrays.copyOf(cachedIds, tables.slots());
                Arrays.fill(cachedIds, cached, cachedIds.length, new int[0]);
            }
            if (id >= cachedIds[slot].length) {
                cachedIds = cachedIds.clone();
                cachedIds[slot] = Arrays.copyOf(cachedIds[slot], Math.max(16, 2 * (id + 1)));
            }
            IDS.setRelease(cachedIds[slot], id, image + 1);
            ids = cachedIds;
            record(EntryKind.IMAGE, slot, id, image);
            return image;
        }
    }

    private void record(EntryKind entryKind, int slot, int id, int image) {
        tables.journal().record(entryKind, journalIndex, slot, id, image);
    }

    /// Replays a journal entry. The caller must hold the lock on the tables.
    void replay(EntryKind entryKind, int slot, int id) {
        assert Thread.holdsLock(tables);
        switch (entryKind) {
            case IMAGE_SLOT -> computeSlot(slot);
            case IMAGE -> compute(slot, id);
            case IMAGE_MESSAGE -> message(tables.channelAt(slot), id);
            default ->
                    throw new IllegalArgumentException(
                            "expected a journal entry for a permutation, but found " + entryKind);
        }
    }

    private int imageOf(int slot, int id) {
        assert Thread.holdsLock(tables);
        if (slot < tables.hosts()) {
            var image = renaming.apply(tables.states(slot).value(id));
            return tables.states(hosts[slot]).id(image);
        }
        if (slot == tables.sharedSlot()) {
            return tables.hasShared()
                    ? tables.sharedValues().id(renaming.apply(tables.shared(id)))
                    : id;
        }
        if (slot == tables.ghostSlot()) {
            return tables.hasGhost() ? tables.ghostId(renaming.apply(tables.ghost(id))) : id;
        }
        if (slot < tables.firstChannelSlot()) {
            var image = renaming.apply(tables.environment(id));
            return tables.environments().id((Environment) image);
        }
        var channel = tables.channelAt(slot);
        var image = tables.channelAt(slot(slot));
        var messages = channel.packets(id).stream().map(this::message).toList();
        return image.contentOf(messages);
    }

    private Message message(Packet<?> packet) {
        return (Message) renaming.apply(packet.message());
    }

    /// Returns the id of the permuted message in the permuted channel. The caller must hold
    /// the lock on the tables.
    int message(Channel channel, int message) {
        assert Thread.holdsLock(tables);
        var image = tables.channelAt(slot(channel.slot()));
        int cached = image.sent();
        int id = image.message(message(channel.packet(message)));
        if (image.sent() > cached) {
            record(EntryKind.IMAGE_MESSAGE, channel.slot(), message, id);
        }
        return id;
    }

    /// Returns the ids of the permuted messages, sorted unless the network is ordered. The
    /// caller must hold the lock on the tables.
    ImmutableIntArray messages(Channel channel, ImmutableIntArray messages) {
        assert Thread.holdsLock(tables);
        var images = messages.stream().map(each -> message(channel, each));
        return ImmutableIntArray.copyOf(
                tables.instance().setup().network().ordered() ? images : images.sorted());
    }

    /// Returns the index of the permuted action, or -1 if it does not exist. The caller must
    /// hold the lock on the tables.
    int action(int action) {
        assert Thread.holdsLock(tables);
        return actionImages.computeIfAbsent(action, this::imageOfAction);
    }

    private int imageOfAction(int action) {
        if (actions.isEmpty()) {
            var boundActions = tables.instance().actions();
            IntStream.range(0, boundActions.size())
                    .forEach(i -> actions.put(boundActions.get(i), i));
        }
        var bound = tables.instance().actions().get(action);
        var image =
                new BoundAction(
                        bound.type(),
                        (dev.ironwright.protocols.Action<?>) renaming.apply(bound.action()));
        return actions.getOrDefault(image, -1);
    }
}
