package dev.ironwright.explorer.symbolic;

import dev.ironwright.explorer.tables.Tables;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Divides the state vector into the levels of the diagrams.
///
/// Each host has one level, for its state and its outgoing channels, so that sending a packet
/// changes no other level. The shared variables, the environment and the ghost variables follow.
final class DiagramLevels {
    private final int stateVectorLength;
    private final DiagramLevel[] levels;
    private final int[] levelOfSlot;

    /// Creates all channels, so that the slots do not change during the search.
    ///
    /// @param hostOrder the indexes of all hosts, from the top level down
    DiagramLevels(Tables transitionTables, List<Integer> hostOrder) {
        stateVectorLength = transitionTables.width();
        var slotGroups = new ArrayList<int[]>();
        hostOrder.forEach(hostIndex -> slotGroups.add(slotsOfHost(transitionTables, hostIndex)));
        if (transitionTables.hasShared()) {
            slotGroups.add(new int[] {transitionTables.sharedSlot()});
        }
        if (transitionTables.hasEnvironment()) {
            slotGroups.add(new int[] {transitionTables.environmentSlot()});
        }
        if (transitionTables.hasGhost()) {
            slotGroups.add(new int[] {transitionTables.ghostSlot()});
        }
        levels = new DiagramLevel[slotGroups.size()];
        levelOfSlot = new int[stateVectorLength];
        Arrays.fill(levelOfSlot, -1);
        for (int levelIndex = 0; levelIndex < levels.length; levelIndex++) {
            levels[levelIndex] = new DiagramLevel(levelIndex, slotGroups.get(levelIndex));

            for (int slot : slotGroups.get(levelIndex)) {
                levelOfSlot[slot] = levelIndex;
            }
        }
    }

    private static int[] slotsOfHost(Tables transitionTables, int hostIndex) {
        synchronized (transitionTables) {
            var outgoingSlots =
                    IntStream.range(0, transitionTables.hosts())
                            .map(receiverIndex ->
                                    transitionTables.channel(hostIndex, receiverIndex).slot());
            return IntStream.concat(IntStream.of(hostIndex), outgoingSlots).toArray();
        }
    }

    int size() {
        return levels.length;
    }

    DiagramLevel get(int index) {
        return levels[index];
    }

    /// Returns the index of the level that contains a slot, or -1 if the model does not use it.
    int levelOfSlot(int slot) {
        return levelOfSlot[slot];
    }

    /// Converts an initial state vector to one value for each level.
    int[] encodeInitial(int[] state) {
        return Stream.of(levels).mapToInt(level -> level.internValue(state, 0)).toArray();
    }

    /// Converts one value for each level to a state vector.
    int[] decode(int[] labelsByLevel) {
        var state = new int[stateVectorLength];
        for (var level : levels) {
            level.writeToState(labelsByLevel[level.index()], state);
        }
        return state;
    }
}
