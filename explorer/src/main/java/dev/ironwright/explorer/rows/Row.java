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

/// All that can happen to one combination of ids that some action reads: a list of transitions.
///
/// Packed, because the search reads nothing else: a transition is a run of ints in `code` (see the
/// offsets below) and the difference in fingerprint of what the row's own slots change.
public final class Row {

    /// The next id of the host's slot, or -1.
    public static final int HOST = 0;

    /// The next id of the slot of the channel that was read, or -1.
    public static final int CHANNEL = 1;

    /// The next id of the shared variables, or of the other host that takes part, or -1.
    public static final int SHARED = 2;

    /// The next id of the environment, or -1.
    public static final int ENVIRONMENT = 3;

    /// How many bundles are sent; their channels' slots and their ids follow in pairs.
    public static final int SENDS = 4;

    public final int id;
    public final int host;
    public final int channel;

    /// The slot of the other host that takes part, or of the shared variables.
    public final int other;

    /// True when an action over an inbox acts.
    public final boolean inbox;

    /// True when it was there before and had been forgotten.
    public final boolean again;

    public final int size;
    public final int[] code;
    public final int[] start;
    public final long[] delta;
    public final Event[] events;

    /// The transitions that may lead to another state: those that change something or send.
    final int[] moving;

    /// The cells that answered with a reason why not.
    public final LocalCell[] skipped;

    /// All cells that the row was built from.
    public final List<LocalCell> cells;

    /// The steps that are blocked because a channel is full.
    public final List<Event> blocked;

    private volatile @Nullable Map<BitSet, Row> views;
    private final boolean observed;
    private @Nullable Bundle alone;
    private boolean met;

    private Row(int id, Builder from) {
        this.id = id;
        host = from.host;
        channel = from.channel;
        other = from.other;
        inbox = from.inbox;
        again = from.again;
        met = again;
        size = from.count;
        code = Arrays.copyOf(from.code, from.codeSize);
        start = Arrays.copyOf(from.start, size);
        delta = Arrays.copyOf(from.delta, size);
        events = Arrays.copyOf(from.events, size);
        skipped = from.skipped.toArray(new LocalCell[0]);
        cells = List.copyOf(from.cells);
        blocked = List.of();
        observed = from.observed;
        moving = movingOnes();
    }

    private Row(Row whole, BitSet removed) {
        id = whole.id;
        host = whole.host;
        channel = whole.channel;
        other = whole.other;
        inbox = whole.inbox;
        again = whole.again;
        int[] kept = IntStream.range(0, whole.size).filter(t -> !removed.get(t)).toArray();
        size = kept.length;
        code = whole.code;
        start = IntStream.of(kept).map(t -> whole.start[t]).toArray();
        delta = IntStream.of(kept).mapToLong(t -> whole.delta[t]).toArray();
        events = IntStream.of(kept).mapToObj(whole::event).toArray(Event[]::new);
        skipped = whole.skipped;
        cells = whole.cells;
        blocked = removed.stream().mapToObj(whole::event).toList();
        observed = whole.observed;
        moving = movingOnes();
    }

    /// Returns a view with the same id in which the given transitions are blocked.
    public Row blocking(BitSet transitions) {
        var known = views;
        if (known == null) {
            known = new ConcurrentHashMap<>();
            views = known;
        }
        return known.computeIfAbsent(transitions, removed -> new Row(this, removed));
    }

    /// True if some transition is not a fault.
    public boolean progresses() {
        for (var event : events) {
            if (!event.step().isFault()) {
                return true;
            }
        }
        return false;
    }

    private int[] movingOnes() {
        var found = new int[size];
        int many = 0;
        for (int t = 0; t < size; t++) {
            if (writes(t) || changesMore(t)) {
                found[many++] = t;
            }
        }
        return many == size ? found : Arrays.copyOf(found, many);
    }

    /// Told by ids, since two words may be equal.
    private boolean writes(int transition) {
        int at = start[transition];
        return code[at + HOST] >= 0
                || code[at + CHANNEL] >= 0
                || code[at + SHARED] >= 0
                || code[at + ENVIRONMENT] >= 0;
    }

    /// True when a transition changes other slots than those that were read: channels that are sent
    /// to, and ghost variables.
    boolean changesMore(int transition) {
        return code[start[transition] + SENDS] > 0 || observed;
    }

    /// This row and no other.
    public Bundle alone() {
        var known = alone;
        if (known == null) {
            known = new Bundle(List.of(this));
            alone = known;
        }
        return known;
    }

    /// A word for what the transitions do.
    public long word() {
        long word = size;
        for (long change : delta) {
            word = StableHash.sequence(word, change);
        }
        return word;
    }

    /// Dense, for counting how often the row was used.
    public int id() {
        return id;
    }

    /// The host that acts, or that the packets are for which are lost; -1 when there is none.
    public int host() {
        return host;
    }

    /// The number of transitions.
    public int size() {
        return size;
    }

    /// The number of transitions that may lead to another state.
    public int moving() {
        return moving.length;
    }

    /// The `i`-th of the [#moving] transitions.
    public int moving(int i) {
        return moving[i];
    }

    /// What happens in a transition.
    public Event event(int transition) {
        return events[transition];
    }

    /// Says that another state has this row too.
    public void meet() {
        if (!met) {
            met = true;
        }
    }

    public boolean wasMet() {
        return met;
    }

    /// What each use of it counts for.
    public RowUse use() {
        var enabled = ImmutableIntArray.builder(size);
        for (var event : events) {
            if (event.action() >= 0) {
                enabled.add(event.action());
            }
        }
        var reasons = ImmutableIntArray.builder(2 * skipped.length);
        for (var cell : skipped) {
            reasons.add(cell.key().action()).add(cell.reason());
        }
        return new RowUse(enabled.build(), reasons.build());
    }

    /// What a transition writes to the slots: an id each, or -1 for what stays.
    ///
    /// @param sends channels' slots and bundles, in pairs
    public record Target(
            int host, int channel, int shared, int environment, ImmutableIntArray sends) {

        /// What a step of the environment writes.
        public static Target of(int host, int channel, int environment) {
            return new Target(host, channel, -1, environment, ImmutableIntArray.of());
        }
    }

    /// Collects the transitions of a row.
    public static final class Builder {
        private final int host;
        private final int channel;
        private final int other;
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

        /// @param host the slot of the host that acts, or -1
        /// @param channel the slot of the channel that is read, or -1
        /// @param other the slot of what else may be written
        public Builder(int host, int channel, int other) {
            this.host = host;
            this.channel = channel;
            this.other = other;
        }

        /// Says that ghost variables may change with every transition.
        public Builder observed() {
            observed = true;
            return this;
        }

        /// Says that the row was there before.
        public Builder again() {
            again = true;
            return this;
        }

        /// Says that an action over an inbox acts.
        public Builder overInbox() {
            inbox = true;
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
            push(target.sends.length() / 2);
            target.sends.forEach(this::push);
        }

        private void push(int word) {
            if (codeSize == code.length) {
                code = Arrays.copyOf(code, 2 * codeSize);
            }
            code[codeSize++] = word;
        }

        /// Says that the row holds what this cell answered.
        public void holds(LocalCell cell) {
            cells.add(cell);
            if (cell.reason() >= 0) {
                skipped.add(cell);
            }
        }

        /// What the row holds the answers of.
        public List<LocalCell> cells() {
            return cells;
        }

        public Row build(int id) {
            return new Row(id, this);
        }
    }
}
