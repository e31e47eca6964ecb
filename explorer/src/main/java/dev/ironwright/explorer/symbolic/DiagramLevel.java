package dev.ironwright.explorer.symbolic;

import dev.ironwright.explorer.ids.PairMap;

import java.util.stream.IntStream;

/// One level of the diagrams: a group of slots of the state vector, and the labels of its edges.
///
/// In a set of states, a label is a *value*: one id for each slot. In a set of transitions, it can
/// also be a *move* from one value to another; a value there means that the level is unchanged.
/// Values have even labels, and moves have odd labels.
final class DiagramLevel {
    /// The kind of transition that a move belongs to.
    enum MoveKind {
        STEP,
        FAULT,
        /// The model threw an exception, so the transition has no target.
        ERROR;

        static MoveKind of(int ordinal) {
            return MOVE_KINDS[ordinal];
        }
    }

    private static final MoveKind[] MOVE_KINDS = MoveKind.values();

    private final int index;
    private final int[] slots;
    private final IntSequenceInterner valueTable = new IntSequenceInterner();
    private final IntList valueDepths = new IntList();
    private final PairMap moveIndexes = new PairMap();
    private final IntList moveSources = new IntList();
    private final IntList moveTargets = new IntList();
    private final IntList moveKinds = new IntList();

    /// Linked lists of the moves into each value. Entries are move indexes plus 1.
    private final IntList lastMoveByTarget = new IntList();

    private final IntList previousMoveLinks = new IntList();

    DiagramLevel(int index, int[] slots) {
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
    int valueCount() {
        return valueTable.size() - 1;
    }

    /// Returns the value that this level has in a state vector, assigning a label if necessary.
    ///
    /// @param depth the length of a sequence of moves that leads to the value
    int internValue(int[] state, int depth) {
        var slotValueIds = new int[slots.length];
        for (int i = 0; i < slotValueIds.length; i++) {
            slotValueIds[i] = state[slots[i]];
        }
        int valueIndex = valueTable.intern(slotValueIds) - 1;
        valueDepths.set(
                valueIndex,
                valueIndex == valueDepths.size()
                        ? depth
                        : Math.min(depth, valueDepths.get(valueIndex)));
        return 2 * valueIndex;
    }

    /// Writes a value to this level's slots of a state vector.
    void writeToState(int valueLabel, int[] state) {
        var slotValueIds = valueTable.get(valueLabel / 2 + 1);
        for (int i = 0; i < slotValueIds.length; i++) {
            state[slots[i]] = slotValueIds[i];
        }
    }

    /// Returns the length of the shortest known sequence of moves from an initial value.
    int discoveryDepth(int valueLabel) {
        return valueDepths.get(valueLabel >> 1);
    }

    /// Returns the label of a change to this level.
    @SuppressWarnings("EnumOrdinal")
    int internMove(int sourceValue, int targetValue, MoveKind kind) {
        if (sourceValue == targetValue && kind == MoveKind.STEP) {
            return sourceValue;
        }
        int targetAndKind = MOVE_KINDS.length * (targetValue / 2) + kind.ordinal();
        int moveIndex = moveIndexes.get(sourceValue / 2, targetAndKind);
        if (moveIndex == PairMap.ABSENT) {
            moveIndex = moveSources.add(sourceValue);
            moveTargets.add(targetValue);
            moveKinds.add(kind.ordinal());
            previousMoveLinks.add(lastMoveByTarget.getOrZero(targetValue / 2));
            lastMoveByTarget.set(targetValue / 2, moveIndex + 1);
            moveIndexes.put(sourceValue / 2, targetAndKind, moveIndex);
        }
        return 2 * moveIndex + 1;
    }

    int sourceOf(int label) {
        return (label & 1) == 0 ? label : moveSources.get(label >> 1);
    }

    int targetOf(int label) {
        return (label & 1) == 0 ? label : moveTargets.get(label >> 1);
    }

    MoveKind moveKindOf(int label) {
        return (label & 1) == 0 ? MoveKind.STEP : MOVE_KINDS[moveKinds.get(label >> 1)];
    }

    /// Returns a value and those with a known move to it.
    int[] predecessorValues(int valueLabel) {
        var originValues = IntStream.builder().add(valueLabel);
        for (int moveNumber = lastMoveByTarget.getOrZero(valueLabel / 2);
                moveNumber != 0;
                moveNumber = previousMoveLinks.get(moveNumber - 1)) {
            originValues.add(moveSources.get(moveNumber - 1));
        }
        return originValues.build().distinct().toArray();
    }
}
