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
final class Levels {
    private final int width;
    private final Level[] levels;
    private final int[] ofSlot;

    /// Creates all channels, so that the slots do not change during the search.
    ///
    /// @param hosts the indexes of all hosts, from the top level down
    Levels(Tables tables, List<Integer> hosts) {
        width = tables.width();
        var groups = new ArrayList<int[]>();
        hosts.forEach(host -> groups.add(slotsOfHost(tables, host)));
        if (tables.hasShared()) {
            groups.add(new int[] {tables.sharedSlot()});
        }
        if (tables.hasEnvironment()) {
            groups.add(new int[] {tables.environmentSlot()});
        }
        if (tables.hasGhost()) {
            groups.add(new int[] {tables.ghostSlot()});
        }
        levels = new Level[groups.size()];
        ofSlot = new int[width];
        Arrays.fill(ofSlot, -1);
        for (int index = 0; index < levels.length; index++) {
            levels[index] = new Level(index, groups.get(index));

            for (int slot : groups.get(index)) {
                ofSlot[slot] = index;
            }
        }
    }

    private static int[] slotsOfHost(Tables tables, int host) {
        synchronized (tables) {
            var outgoing =
                    IntStream.range(0, tables.hosts()).map(to -> tables.channel(host, to).slot());
            return IntStream.concat(IntStream.of(host), outgoing).toArray();
        }
    }

    int size() {
        return levels.length;
    }

    Level get(int index) {
        return levels[index];
    }

    /// Returns the index of the level that contains a slot, or -1 if the model does not use it.
    int indexOf(int slot) {
        return ofSlot[slot];
    }

    /// Converts an initial state vector to one value for each level.
    int[] encodeInitial(int[] state) {
        return Stream.of(levels).mapToInt(level -> level.value(state, 0)).toArray();
    }

    /// Converts one value for each level to a state vector.
    int[] decode(int[] tuple) {
        var state = new int[width];
        for (var level : levels) {
            level.load(tuple[level.index()], state);
        }
        return state;
    }
}
