package dev.ironwright.explorer.rows;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.ids.StableHash;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/// A row of the transition tables: the transitions enabled by one combination of inputs, such
/// as a host state and a channel content.
///
/// Rows are packed for the inner loop of the search. Each transition is a sequence of ints in
/// `encodedTransitions`, at the offsets defined below, and a precomputed fingerprint delta for
/// the slots that the row reads.
public final class Row {

    /// The next id of the host's slot, or -1.
    public static final int HOST = 0;

    /// The next id of the slot of the channel that was read, or -1.
    public static final int CHANNEL = 1;

    /// The next id of the shared variables, or of the other host that takes part, or -1.
    public static final int SHARED = 2;

    /// The next id of the environment, or -1.
    public static final int ENVIRONMENT = 3;

    /// The number of the only packet that is sent, or -1.
    private static final int PACKET_NUMBER_OFFSET = 4;

    /// How many bundles are sent; their channels' slots and their ids follow in pairs.
    public static final int SENDS = 5;

    // Most rows have no transition, and the collector would copy five empty arrays for each.
    private static final int[] NO_INTS = {};
    private static final long[] NO_LONGS = {};
    private static final Event[] NO_EVENTS = {};

    public final int id;
    public final int host;
    public final int channel;

    /// The message that every transition removes from the channel, if the row applies to any
    /// content with this message; otherwise -1.
    public final int consumed;

    /// The slot of the other host that takes part, or of the shared variables.
    public final int other;

    /// True if the row's action reads an inbox.
    public final boolean inbox;

    /// True if the row was rebuilt after eviction.
    public final boolean again;

    public final int size;
    public final int[] code;
    public final int[] start;
    public final long[] delta;
    public final Event[] events;

    /// The transitions that may lead to another state: those that change something or send.
    final int[] stateChangingTransitions;

    /// The cells of the disabled actions.
    public final LocalCell[] skipped;

    /// All cells that the row was built from.
    public final List<LocalCell> cells;

    /// The steps that are blocked because a channel is full.
    public final List<Event> blocked;

    private volatile @Nullable Map<BitSet, Row> viewsByBlockedSet;
    private final boolean isObservedByGhost;
    private @Nullable Bundle singleRowBundle;
    private boolean wasReused;

    private Row(int rowId, Builder builder) {
        assert builder.consumedMessageId < 0 || builder.channelSlot >= 0
                : "a delivery needs a channel";
        this.id = rowId;
        host = builder.hostSlot;
        channel = builder.channelSlot;
        consumed = builder.consumedMessageId;
        other = builder.partnerOrSharedSlot;
        inbox = builder.readsInbox;
        again = builder.isRebuilt;
        wasReused = again;
        size = builder.transitionCount;
        code =
                size == 0
                        ? NO_INTS
                        : Arrays.copyOf(builder.encodedTransitions, builder.encodedLength);
        start = size == 0 ? NO_INTS : Arrays.copyOf(builder.transitionOffsets, size);
        delta = size == 0 ? NO_LONGS : Arrays.copyOf(builder.fingerprintDeltas, size);
        events = size == 0 ? NO_EVENTS : Arrays.copyOf(builder.events, size);
        skipped = builder.disabledActionResults.toArray(new LocalCell[0]);
        cells = List.copyOf(builder.actionResults);
        blocked = List.of();
        isObservedByGhost = builder.isObservedByGhost;
        stateChangingTransitions = findChangingTransitions();
    }

    private Row(Row originalRow, BitSet removedTransitions) {
        id = originalRow.id;
        host = originalRow.host;
        channel = originalRow.channel;
        consumed = originalRow.consumed;
        other = originalRow.other;
        inbox = originalRow.inbox;
        again = originalRow.again;
        int[] keptTransitions =
                IntStream.range(0, originalRow.size)
                        .filter(transitionIndex -> !removedTransitions.get(transitionIndex))
                        .toArray();
        size = keptTransitions.length;
        code = originalRow.code;
        start =
                IntStream.of(keptTransitions)
                        .map(transitionIndex -> originalRow.start[transitionIndex])
                        .toArray();
        delta =
                IntStream.of(keptTransitions)
                        .mapToLong(transitionIndex -> originalRow.delta[transitionIndex])
                        .toArray();
        events = IntStream.of(keptTransitions).mapToObj(originalRow::event).toArray(Event[]::new);
        skipped = originalRow.skipped;
        cells = originalRow.cells;
        blocked = removedTransitions.stream().mapToObj(originalRow::event).toList();
        isObservedByGhost = originalRow.isObservedByGhost;
        stateChangingTransitions = findChangingTransitions();
    }

    /// Returns a view with the same id in which the given transitions are blocked.
    public Row blocking(BitSet blockedTransitions) {
        var cachedViews = viewsByBlockedSet;
        if (cachedViews == null) {
            cachedViews = new ConcurrentHashMap<>();
            viewsByBlockedSet = cachedViews;
        }
        return cachedViews.computeIfAbsent(
                blockedTransitions, blockedSet -> new Row(this, blockedSet));
    }

    /// Returns true if some transition is not a fault.
    public boolean progresses() {
        for (var event : events) {
            if (!event.step().isFault()) {
                return true;
            }
        }
        return false;
    }

    private int[] findChangingTransitions() {
        var transitionIndexes = size == 0 ? NO_INTS : new int[size];
        int changingCount = 0;
        for (int transitionIndex = 0; transitionIndex < size; transitionIndex++) {
            if (writesStateVector(transitionIndex) || hasStateDependentDelta(transitionIndex)) {
                transitionIndexes[changingCount++] = transitionIndex;
            }
        }
        return changingCount == size
                ? transitionIndexes
                : Arrays.copyOf(transitionIndexes, changingCount);
    }

    /// Returns true if a transition writes any part of the state: a host's state, a channel,
    /// the shared variables, or the state of the faults and clocks. Comparing fingerprints
    /// instead could miss a change, because hashes may collide.
    private boolean writesStateVector(int transitionIndex) {
        int encodingOffset = start[transitionIndex];
        return code[encodingOffset + HOST] >= 0
                || code[encodingOffset + CHANNEL] >= 0
                || code[encodingOffset + SHARED] >= 0
                || code[encodingOffset + ENVIRONMENT] >= 0;
    }

    /// Returns true if a transition may change more than its precomputed delta covers: a
    /// channel that it sends on or consumes from, or the ghost variables.
    boolean hasStateDependentDelta(int transitionIndex) {
        return code[start[transitionIndex] + SENDS] > 0 || isObservedByGhost || consumed >= 0;
    }

    /// See [Moves#onlyPacket].
    int solePacketNumber(int transitionIndex) {
        return isObservedByGhost ? -1 : code[start[transitionIndex] + PACKET_NUMBER_OFFSET];
    }

    /// Returns a bundle that contains only this row.
    public Bundle alone() {
        var cachedBundle = singleRowBundle;
        if (cachedBundle == null) {
            cachedBundle = new Bundle(List.of(this));
            singleRowBundle = cachedBundle;
        }
        return cachedBundle;
    }

    /// Returns a hash of the transitions' effects.
    public long word() {
        long rowHash = size;
        for (long fingerprintDelta : delta) {
            rowHash = StableHash.sequence(rowHash, fingerprintDelta);
        }
        return rowHash;
    }

    /// Returns the dense id that indexes coverage counters.
    public int id() {
        return id;
    }

    /// Returns the acting host or the destination of dropped packets, or -1 if there is none.
    public int host() {
        return host;
    }

    /// Returns the number of transitions.
    public int size() {
        return size;
    }

    /// Returns the number of transitions that may change the state.
    public int moving() {
        return stateChangingTransitions.length;
    }

    /// Returns the index of the `i`-th transition that may change the state.
    public int moving(int i) {
        return stateChangingTransitions[i];
    }

    /// Returns the event of a transition.
    public Event event(int transitionIndex) {
        return events[transitionIndex];
    }

    /// Marks this row as reused, which protects it from eviction.
    public void meet() {
        if (!wasReused) {
            wasReused = true;
        }
    }

    public boolean wasMet() {
        return wasReused;
    }

    /// Returns the coverage that each use of this row contributes.
    public RowUse use() {
        var enabledActionIndexes = ImmutableIntArray.builder(size);
        for (var event : events) {
            if (event.action() >= 0) {
                enabledActionIndexes.add(event.action());
            }
        }
        var skippedActionsAndReasons = ImmutableIntArray.builder(2 * skipped.length);
        for (var actionResult : skipped) {
            skippedActionsAndReasons.add(actionResult.key().action()).add(actionResult.reason());
        }
        return new RowUse(enabledActionIndexes.build(), skippedActionsAndReasons.build());
    }

    /// The value ids that a transition writes to the state vector; -1 leaves a slot unchanged.
    ///
    /// @param channelSendPairs pairs of a channel slot and the id of the messages sent on it
    /// @param solePacketNumber the number of the only packet that is sent, or -1
    public record TransitionWrites(
            int nextHostStateId,
            int nextChannelContentId,
            int nextSharedValueId,
            int nextEnvironmentId,
            ImmutableIntArray channelSendPairs,
            int solePacketNumber) {

        /// Returns the target of an environment step.
        public static TransitionWrites ofEnvironmentStep(
                int nextHostStateId, int nextChannelContentId, int nextEnvironmentId) {
            return new TransitionWrites(
                    nextHostStateId,
                    nextChannelContentId,
                    -1,
                    nextEnvironmentId,
                    ImmutableIntArray.of(),
                    -1);
        }
    }

    /// Accumulates transitions and packs them into a [Row].
    public static final class Builder {
        private final int hostSlot;
        private final int channelSlot;
        private final int partnerOrSharedSlot;
        private int consumedMessageId = -1;
        private boolean readsInbox;
        private boolean isObservedByGhost;
        private boolean isRebuilt;
        private int[] encodedTransitions = new int[16];
        private int encodedLength;
        private int[] transitionOffsets = new int[4];
        private long[] fingerprintDeltas = new long[4];
        private Event[] events = new Event[4];
        private int transitionCount;
        private final List<LocalCell> disabledActionResults = new ArrayList<>();
        private final List<LocalCell> actionResults = new ArrayList<>();

        /// @param hostSlot the slot of the acting host, or -1
        /// @param channelSlot the slot of the channel read, or -1
        /// @param partnerOrSharedSlot the slot of the partner host or the shared variables
        public Builder(int hostSlot, int channelSlot, int partnerOrSharedSlot) {
            this.hostSlot = hostSlot;
            this.channelSlot = channelSlot;
            this.partnerOrSharedSlot = partnerOrSharedSlot;
        }

        /// Declares that any transition may change the ghost variables.
        public Builder markObservedByGhost() {
            isObservedByGhost = true;
            return this;
        }

        /// Marks the row as rebuilt after eviction.
        public Builder markRebuilt() {
            isRebuilt = true;
            return this;
        }

        /// Declares that the row's action reads an inbox.
        public Builder markReadsInbox() {
            readsInbox = true;
            return this;
        }

        /// Declares that every transition removes this message from the channel.
        public Builder consumingMessage(int messageId) {
            consumedMessageId = messageId;
            return this;
        }

        public void addTransition(
                TransitionWrites transitionWrites, long fingerprintDelta, Event event) {
            if (transitionCount == transitionOffsets.length) {
                transitionOffsets = Arrays.copyOf(transitionOffsets, 2 * transitionCount);
                fingerprintDeltas = Arrays.copyOf(fingerprintDeltas, 2 * transitionCount);
                events = Arrays.copyOf(events, 2 * transitionCount);
            }
            transitionOffsets[transitionCount] = encodedLength;
            fingerprintDeltas[transitionCount] = fingerprintDelta;
            events[transitionCount] = event;
            transitionCount++;
            appendInt(transitionWrites.nextHostStateId);
            appendInt(transitionWrites.nextChannelContentId);
            appendInt(transitionWrites.nextSharedValueId);
            appendInt(transitionWrites.nextEnvironmentId);
            appendInt(transitionWrites.solePacketNumber);
            appendInt(transitionWrites.channelSendPairs.length() / 2);
            transitionWrites.channelSendPairs.forEach(this::appendInt);
        }

        private void appendInt(int value) {
            if (encodedLength == encodedTransitions.length) {
                encodedTransitions = Arrays.copyOf(encodedTransitions, 2 * encodedLength);
            }
            encodedTransitions[encodedLength++] = value;
        }

        /// Records a cell from which the row is built.
        public void addActionResult(LocalCell actionResult) {
            actionResults.add(actionResult);
            if (actionResult.reason() >= 0) {
                disabledActionResults.add(actionResult);
            }
        }

        /// Returns the cells recorded so far.
        public List<LocalCell> actionResults() {
            return actionResults;
        }

        public Row build(int rowId) {
            return new Row(rowId, this);
        }
    }
}
