package dev.ironwright.explorer.symbolic;

import dev.ironwright.explorer.ids.PairMap;

import java.util.stream.IntStream;

/// One level of the diagrams: a group of slots of the state vector, and the labels of its edges.
///
/// In a set of states, a label is a *value*: one id for each slot. In a set of transitions, it can
/// also be a *move* from one value to another; a value there means that the level is unchanged.
/// Values have even labels, and moves have odd labels.
final class Level {
    /// The kind of transition that a move belongs to.
    enum Kind {
        STEP,
        FAULT,
        /// The model threw an exception, so the transition has no target.
        ERROR;

        static Kind of(int ordinal) {
            return KINDS[ordinal];
        }
    }

    private static final Kind[] KINDS = Kind.values();

    private final int index;
    private final int[] slots;
    private final Sequences values = new Sequences();
    private final IntList depths = new IntList();
    private final PairMap moves = new PairMap();
    private final IntList sources = new IntList();
    private final IntList targets = new IntList();
    private final IntList kinds = new IntList();

    /// Linked lists of the moves into each value. Entries are move indexes plus 1.
    private final IntList lastMoveInto = new IntList();

    private final IntList previousMove = new IntList();

    Level(int index, int[] slots) {
        this.index = index;
        this.slots = slots;
    }

    int index() {
        return index;
    }

    IntStream slots() {
        return IntStream.of(slots);
    }

    /// Returns the number of values so far.
    int size() {
        return values.size() - 1;
    }

    /// Returns the value that this level has in a state vector, assigning a label if necessary.
    ///
    /// @param depth the length of a sequence of moves that leads to the value
    int value(int[] state, int depth) {
        var ids = new int[slots.length];
        for (int i = 0; i < ids.length; i++) {
            ids[i] = state[slots[i]];
        }
        int value = values.id(ids) - 1;
        depths.set(value, value == depths.size() ? depth : Math.min(depth, depths.get(value)));
        return 2 * value;
    }

    /// Writes a value to this level's slots of a state vector.
    void load(int value, int[] state) {
        var ids = values.get(value / 2 + 1);
        for (int i = 0; i < ids.length; i++) {
            state[slots[i]] = ids[i];
        }
    }

    /// Returns the length of the shortest known sequence of moves from an initial value.
    int depth(int value) {
        return depths.get(value >> 1);
    }

    /// Returns the label of a change to this level.
    @SuppressWarnings("EnumOrdinal")
    int move(int before, int after, Kind kind) {
        if (before == after && kind == Kind.STEP) {
            return before;
        }
        int key = KINDS.length * (after / 2) + kind.ordinal();
        int move = moves.get(before / 2, key);
        if (move == PairMap.ABSENT) {
            move = sources.add(before);
            targets.add(after);
            kinds.add(kind.ordinal());
            previousMove.add(lastMoveInto.getOrZero(after / 2));
            lastMoveInto.set(after / 2, move + 1);
            moves.put(before / 2, key, move);
        }
        return 2 * move + 1;
    }

    int before(int label) {
        return (label & 1) == 0 ? label : sources.get(label >> 1);
    }

    int after(int label) {
        return (label & 1) == 0 ? label : targets.get(label >> 1);
    }

    Kind kind(int label) {
        return (label & 1) == 0 ? Kind.STEP : KINDS[kinds.get(label >> 1)];
    }

    /// Returns a value and those with a known move to it.
    int[] origins(int value) {
        var originValues = IntStream.builder().add(value);
        for (int entry = lastMoveInto.getOrZero(value / 2);
                entry != 0;
                entry = previousMove.get(entry - 1)) {
            originValues.add(sources.get(entry - 1));
        }
        return originValues.build().distinct().toArray();
    }
}
