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
/// `code`, at the offsets defined below, and a precomputed fingerprint delta for the slots that
/// the row reads.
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
    private static final int PACKET = 4;

    /// How many bundles are sent; their channels' slots and their ids follow in pairs.
    public static final int SENDS = 5;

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
    final int[] moving;

    /// The cells of the disabled actions.
    public final LocalCell[] skipped;

    /// All cells that the row was built from.
    public final List<LocalCell> cells;

    /// The steps that are blocked because a channel is full.
    public final List<Event> blocked;

    private volatile @Nullable Map<BitSet, Row> views;
    private final boolean observed;
    private @Nullable Bundle singleRowBundle;
    private boolean reused;

    private Row(int id, Builder from) {
        assert from.consumed < 0 || from.channel >= 0 : "a delivery needs a channel";
        this.id = id;
        host = from.host;
        channel = from.channel;
        consumed = from.consumed;
        other = from.other;
        inbox = from.inbox;
        again = from.again;
        reused = again;
        size = from.count;
        code = Arrays.copyOf(from.code, from.codeSize);
        start = Arrays.copyOf(from.start, size);
        delta = Arrays.copyOf(from.delta, size);
        events = Arrays.copyOf(from.events, size);
        skipped = from.skipped.toArray(new LocalCell[0]);
        cells = List.copyOf(from.cells);
        blocked = List.of();
        observed = from.observed;
        moving = findChangingTransitions();
    }

    private Row(Row original, BitSet removedTransitions) {
        id = original.id;
        host = original.host;
        channel = original.channel;
        consumed = original.consumed;
        other = original.other;
        inbox = original.inbox;
        again = original.again;
        int[] keptTransitions =
                IntStream.range(0, original.size).filter(t -> !removedTransitions.get(t)).toArray();
        size = keptTransitions.length;
        code = original.code;
        start = IntStream.of(keptTransitions).map(t -> original.start[t]).toArray();
        delta = IntStream.of(keptTransitions).mapToLong(t -> original.delta[t]).toArray();
        events = IntStream.of(keptTransitions).mapToObj(original::event).toArray(Event[]::new);
        skipped = original.skipped;
        cells = original.cells;
        blocked = removedTransitions.stream().mapToObj(original::event).toList();
        observed = original.observed;
        moving = findChangingTransitions();
    }

    /// Returns a view with the same id in which the given transitions are blocked.
    public Row blocking(BitSet transitions) {
        var cached = views;
        if (cached == null) {
            cached = new ConcurrentHashMap<>();
            views = cached;
        }
        return cached.computeIfAbsent(transitions, removed -> new Row(this, removed));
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
        var transitionIndexes = new int[size];
        int changingCount = 0;
        for (int transition = 0; transition < size; transition++) {
            if (writes(transition) || changesMore(transition)) {
                transitionIndexes[changingCount++] = transition;
            }
        }
        return changingCount == size
                ? transitionIndexes
                : Arrays.copyOf(transitionIndexes, changingCount);
    }

    /// Returns true if a transition writes a host state, a channel, the shared variables or
    /// the environment. Testing for a changed fingerprint would not be enough, because hashes
    /// may collide.
    private boolean writes(int transition) {
        int offset = start[transition];
        return code[offset + HOST] >= 0
                || code[offset + CHANNEL] >= 0
                || code[offset + SHARED] >= 0
                || code[offset + ENVIRONMENT] >= 0;
    }

    /// Returns true if a transition may change more than its precomputed delta covers: a
    /// channel that it sends on or consumes from, or the ghost variables.
    boolean changesMore(int transition) {
        return code[start[transition] + SENDS] > 0 || observed || consumed >= 0;
    }

    /// See [Moves#onlyPacket].
    int onlyPacket(int transition) {
        return observed ? -1 : code[start[transition] + PACKET];
    }

    /// Returns a bundle that contains only this row.
    public Bundle alone() {
        var cached = singleRowBundle;
        if (cached == null) {
            cached = new Bundle(List.of(this));
            singleRowBundle = cached;
        }
        return cached;
    }

    /// Returns a hash of the transitions' effects.
    public long word() {
        long rowHash = size;
        for (long change : delta) {
            rowHash = StableHash.sequence(rowHash, change);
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
        return moving.length;
    }

    /// Returns the index of the `i`-th transition that may change the state.
    public int moving(int i) {
        return moving[i];
    }

    /// Returns the event of a transition.
    public Event event(int transition) {
        return events[transition];
    }

    /// Marks this row as reused, which protects it from eviction.
    public void meet() {
        if (!reused) {
            reused = true;
        }
    }

    public boolean wasMet() {
        return reused;
    }

    /// Returns the coverage that each use of this row contributes.
    public RowUse use() {
        var enabled = ImmutableIntArray.builder(size);
        for (var event : events) {
            if (event.action() >= 0) {
                enabled.add(event.action());
            }
        }
        var reasons = ImmutableIntArray.builder(2 * skipped.length);
        for (var stepResult : skipped) {
            reasons.add(stepResult.key().action()).add(stepResult.reason());
        }
        return new RowUse(enabled.build(), reasons.build());
    }

    /// The value ids that a transition writes to the state vector; -1 leaves a slot unchanged.
    ///
    /// @param sends pairs of a channel slot and the id of the messages sent on it
    /// @param packet the number of the only packet that is sent, or -1
    public record Target(
            int host,
            int channel,
            int shared,
            int environment,
            ImmutableIntArray sends,
            int packet) {

        /// Returns the target of an environment step.
        public static Target of(int host, int channel, int environment) {
            return new Target(host, channel, -1, environment, ImmutableIntArray.of(), -1);
        }
    }

    /// Accumulates transitions and packs them into a [Row].
    public static final class Builder {
        private final int host;
        private final int channel;
        private final int other;
        private int consumed = -1;
        private boolean inbox;
        private boolean observed;
        private boolean again;
        private int[] code = new int[16];
        private int codeSize;
        private int[] start = new int[4];
        private long[] delta = new long[4];
        private Event[] events = new Event[4];
        private int count;
        private final List<LocalCell> skipped = new ArrayList<>();
        private final List<LocalCell> cells = new ArrayList<>();

        /// @param host the slot of the acting host, or -1
        /// @param channel the slot of the channel read, or -1
        /// @param otherSlot the slot of the partner host or the shared variables
        public Builder(int host, int channel, int otherSlot) {
            this.host = host;
            this.channel = channel;
            this.other = otherSlot;
        }

        /// Declares that any transition may change the ghost variables.
        public Builder observed() {
            observed = true;
            return this;
        }

        /// Marks the row as rebuilt after eviction.
        public Builder again() {
            again = true;
            return this;
        }

        /// Declares that the row's action reads an inbox.
        public Builder overInbox() {
            inbox = true;
            return this;
        }

        /// Declares that every transition removes this message from the channel.
        public Builder consuming(int message) {
            consumed = message;
            return this;
        }

        public void add(Target target, long change, Event event) {
            if (count == start.length) {
                start = Arrays.copyOf(start, 2 * count);
                delta = Arrays.copyOf(delta, 2 * count);
                events = Arrays.copyOf(events, 2 * count);
            }
            start[count] = codeSize;
            delta[count] = change;
            events[count] = event;
            count++;
            push(target.host);
            push(target.channel);
            push(target.shared);
            push(target.environment);
            push(target.packet);
            push(target.sends.length() / 2);
            target.sends.forEach(this::push);
        }

        private void push(int word) {
            if (codeSize == code.length) {
                code = Arrays.copyOf(code, 2 * codeSize);
            }
            code[codeSize++] = word;
        }

        /// Records a cell from which the row is built.
        public void holds(LocalCell stepResult) {
            cells.add(stepResult);
            if (stepResult.reason() >= 0) {
                skipped.add(stepResult);
            }
        }

        /// Returns the cells recorded so far.
        public List<LocalCell> cells() {
            return cells;
        }

        public Row build(int id) {
            return new Row(id, this);
        }
    }
}
