package dev.ironwright.explorer.tables;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.tables.Journal.EntryKind;
import dev.ironwright.protocols.Action;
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
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/// Applies one symmetry permutation to state vectors, using a lookup table of value ids for
/// each slot.
///
/// The entries are computed on first use, and stored under the lock on the transition tables.
/// After that, permuting a state does not touch model values.
public final class Images {

    private static final VarHandle INT_ARRAY_HANDLE =
            MethodHandles.arrayElementVarHandle(int[].class);
    private static final int NOT_COMPUTED = 0;

    private final Tables transitionTables;
    private final UnaryOperator<Object> renaming;
    private final int[] permutedHostIndexes;
    private final Map<BoundAction, Integer> indexByAction = new HashMap<>();
    private final Map<Integer, Integer> permutedActionIndexes = new ConcurrentHashMap<>();
    private final int[] permutedSlots;
    private final boolean[] noSkippedSlots;
    private final int journalIndex;

    /// The image of each id plus 1, by slot.
    private volatile int[][] permutedIdsBySlot = new int[0][];

    /// @param renaming applies the permutation to any value, including host ids
    public Images(Tables transitionTables, UnaryOperator<Object> renaming) {
        this.transitionTables = transitionTables;
        this.renaming = renaming;
        noSkippedSlots = new boolean[transitionTables.firstChannelSlot()];
        permutedSlots = new int[transitionTables.width()];
        synchronized (transitionTables) {
            journalIndex = transitionTables.journal().registerPermutation(this);
        }
        permutedHostIndexes =
                transitionTables.instance().hosts().stream()
                        .mapToInt(hostId ->
                                transitionTables
                                        .instance()
                                        .indexOf((HostId) renaming.apply(hostId)))
                        .toArray();
    }

    /// Applies the permutation to a value.
    public Object of(Object value) {
        return renaming.apply(value);
    }

    /// Returns the index of a host's image.
    public int host(int hostIndex) {
        return permutedHostIndexes[hostIndex];
    }

    /// Writes the permuted state to `permutedState`.
    ///
    /// @param permutedState holds 0 beyond the slots in use
    public void of(int[] state, int[] permutedState) {
        of(state, permutedState, noSkippedSlots);
    }

    /// Like [#of(int[], int[])], but leaves 0 in some slots, which must hold 0.
    ///
    /// @param isSkippedBySlot has an element for each slot that is not a channel
    public void of(int[] state, int[] permutedState, boolean[] isSkippedBySlot) {
        int slotsInUse = transitionTables.slots();
        Arrays.fill(permutedState, 0, slotsInUse, 0);
        for (int slot = 0; slot < slotsInUse; slot++) {
            int valueId = state[slot];
            if (valueId != 0 || slot < isSkippedBySlot.length && !isSkippedBySlot[slot]) {
                permutedState[permutedSlot(slot)] = id(slot, valueId);
            }
        }
    }

    /// Returns true if the permutation maps the state to itself.
    public boolean fixes(int[] state) {
        return fixes(state, noSkippedSlots);
    }

    /// Like [#fixes(int[])], but ignores some slots, which must hold 0.
    public boolean fixes(int[] state, boolean[] isSkippedBySlot) {
        int slotsInUse = transitionTables.slots();
        for (int slot = 0; slot < slotsInUse; slot++) {
            int valueId = state[slot];
            if ((valueId != 0 || slot < isSkippedBySlot.length && !isSkippedBySlot[slot])
                    && state[permutedSlot(slot)] != id(slot, valueId)) {
                return false;
            }
        }
        return true;
    }

    /// Returns the slot to which the permutation moves the value of this slot.
    int permutedSlot(int slot) {
        if (slot < transitionTables.hosts()) {
            return permutedHostIndexes[slot];
        }
        int cachedSlotPlusOne = (int) INT_ARRAY_HANDLE.getAcquire(permutedSlots, slot);
        return cachedSlotPlusOne != NOT_COMPUTED
                ? cachedSlotPlusOne - 1
                : computePermutedSlot(slot);
    }

    private int computePermutedSlot(int slot) {
        int targetSlot = slot;
        if (slot >= transitionTables.firstChannelSlot()) {
            synchronized (transitionTables) {
                var channel = transitionTables.channelAt(slot);
                targetSlot =
                        transitionTables
                                .channel(
                                        permutedHostIndexes[channel.from()],
                                        permutedHostIndexes[channel.to()])
                                .slot();
                recordInJournal(EntryKind.IMAGE_SLOT, slot, 0, targetSlot);
            }
        }
        INT_ARRAY_HANDLE.setRelease(permutedSlots, slot, targetSlot + 1);
        return targetSlot;
    }

    /// Returns the id of the permuted value, which is valid in the permuted slot.
    public int id(int slot, int valueId) {
        var cachedIds = permutedIdsBySlot;
        if (slot < cachedIds.length && valueId < cachedIds[slot].length) {
            int permutedIdPlusOne = (int) INT_ARRAY_HANDLE.getAcquire(cachedIds[slot], valueId);
            if (permutedIdPlusOne != NOT_COMPUTED) {
                return permutedIdPlusOne - 1;
            }
        }
        return computePermutedId(slot, valueId);
    }

    private int computePermutedId(int slot, int valueId) {
        var interning = preparePermutedValue(slot, valueId);
        synchronized (transitionTables) {
            int permutedId = interning.getAsInt();
            var cachedIds = permutedIdsBySlot;
            if (slot >= cachedIds.length) {
                int cachedSlotCount = cachedIds.length;
                cachedIds = Arrays.copyOf(cachedIds, transitionTables.slots());
                Arrays.fill(cachedIds, cachedSlotCount, cachedIds.length, new int[0]);
            }
            if (valueId >= cachedIds[slot].length) {
                cachedIds = cachedIds.clone();
                cachedIds[slot] = Arrays.copyOf(cachedIds[slot], Math.max(16, 2 * (valueId + 1)));
            }
            INT_ARRAY_HANDLE.setRelease(cachedIds[slot], valueId, permutedId + 1);
            permutedIdsBySlot = cachedIds;
            recordInJournal(EntryKind.IMAGE, slot, valueId, permutedId);
            return permutedId;
        }
    }

    private void recordInJournal(EntryKind entryKind, int slot, int valueId, int permutedId) {
        transitionTables.journal().record(entryKind, journalIndex, slot, valueId, permutedId);
    }

    /// Replays a journal entry. The caller must hold the lock on the tables.
    void replayJournalEntry(EntryKind entryKind, int slot, int valueId) {
        assert Thread.holdsLock(transitionTables);
        switch (entryKind) {
            case IMAGE_SLOT -> computePermutedSlot(slot);
            case IMAGE -> computePermutedId(slot, valueId);
            case IMAGE_MESSAGE -> permutedMessageId(transitionTables.channelAt(slot), valueId);
            default ->
                    throw new IllegalArgumentException(
                            "expected a journal entry for a permutation, but found " + entryKind);
        }
    }

    /// Renames a value, which needs no lock. The result interns it, and must be called with the lock.
    private IntSupplier preparePermutedValue(int slot, int valueId) {
        if (slot < transitionTables.hosts()) {
            var permutedValue = renaming.apply(transitionTables.states(slot).value(valueId));
            return transitionTables.states(permutedHostIndexes[slot]).prepare(permutedValue);
        }
        if (slot == transitionTables.sharedSlot()) {
            return transitionTables.hasShared()
                    ? transitionTables
                            .sharedValues()
                            .prepare(renaming.apply(transitionTables.shared(valueId)))
                    : () -> valueId;
        }
        if (slot == transitionTables.ghostSlot()) {
            if (!transitionTables.hasGhost()) {
                return () -> valueId;
            }
            var permutedValue = renaming.apply(transitionTables.ghost(valueId));
            return () -> transitionTables.ghostId(permutedValue);
        }
        if (slot < transitionTables.firstChannelSlot()) {
            var permutedValue = renaming.apply(transitionTables.environment(valueId));
            return () -> transitionTables.environments().id((Environment) permutedValue);
        }
        var channel = transitionTables.channelAt(slot);
        var permutedMessages =
                channel.packets(valueId).stream().map(this::permutedMessage).toList();
        return () -> transitionTables.channelAt(permutedSlot(slot)).contentOf(permutedMessages);
    }

    private Message permutedMessage(Packet<?> packet) {
        return (Message) renaming.apply(packet.message());
    }

    /// Returns the id of the permuted message in the permuted channel.
    int permutedMessageId(Channel channel, int messageId) {
        var permutedChannel = transitionTables.channelAt(permutedSlot(channel.slot()));
        var permutedMessage = permutedMessage(channel.packet(messageId));
        synchronized (transitionTables) {
            int knownMessageCount = permutedChannel.sent();
            int permutedId = permutedChannel.message(permutedMessage);
            if (permutedChannel.sent() > knownMessageCount) {
                recordInJournal(EntryKind.IMAGE_MESSAGE, channel.slot(), messageId, permutedId);
            }
            return permutedId;
        }
    }

    /// Returns the ids of the permuted messages, sorted unless the network is ordered. The
    /// caller must hold the lock on the tables.
    ImmutableIntArray permutedMessageIds(Channel channel, ImmutableIntArray messageIds) {
        assert Thread.holdsLock(transitionTables);
        var permutedIds =
                messageIds.stream().map(messageId -> permutedMessageId(channel, messageId));
        return ImmutableIntArray.copyOf(
                transitionTables.instance().setup().network().ordered()
                        ? permutedIds
                        : permutedIds.sorted());
    }

    /// Returns the index of the permuted action, or -1 if it does not exist.
    int permutedActionIndex(int actionIndex) {
        var knownIndex = permutedActionIndexes.get(actionIndex);
        if (knownIndex != null) {
            return knownIndex;
        }
        synchronized (transitionTables) {
            return permutedActionIndexes.computeIfAbsent(actionIndex, this::findPermutedAction);
        }
    }

    private int findPermutedAction(int actionIndex) {
        if (indexByAction.isEmpty()) {
            var boundActions = transitionTables.instance().actions();
            IntStream.range(0, boundActions.size())
                    .forEach(i -> indexByAction.put(boundActions.get(i), i));
        }
        var boundAction = transitionTables.instance().actions().get(actionIndex);
        var actionType = boundAction.type();
        // Only values can be renamed, so a shared component holds one meanwhile.
        var completeAction =
                actionType.hasSharedComponent()
                        ? actionType.withShared(
                                boundAction.action(),
                                transitionTables.instance().setup().shared().getFirst())
                        : boundAction.action();
        var permutedAction =
                new BoundAction(
                        actionType,
                        actionType.withShared((Action<?>) renaming.apply(completeAction), null));
        return indexByAction.getOrDefault(permutedAction, -1);
    }
}
