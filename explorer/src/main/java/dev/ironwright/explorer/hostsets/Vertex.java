package dev.ironwright.explorer.hostsets;

import dev.ironwright.protocols.model.Mistake;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;

/// A state in a [LocalGraph], with its steps. A search keeps hundreds of thousands of these with few
/// steps each, so they use exact arrays instead of collections.
final class Vertex {

    private static final Vertex[] NO_VERTICES = {};
    private static final LocalGraph.Exit[] NO_EXITS = {};
    private static final int[] NO_TARGETS = {};

    final int state;
    Vertex[] silentTargets = NO_VERTICES;
    LocalGraph.Exit[] exits = NO_EXITS;

    /// The next state for each element of [#exits].
    int[] exitTargets = NO_TARGETS;

    boolean isEvaluated;

    /// Whether some step is not a fault.
    boolean progresses;

    @Nullable Mistake mistake;

    /// The number of the last walk that has reached this state.
    int mark;

    private Vertex(int state) {
        this.state = state;
    }

    void addSilentTarget(Vertex target) {
        for (var known : silentTargets) {
            if (known.state == target.state) {
                return;
            }
        }
        silentTargets = Arrays.copyOf(silentTargets, silentTargets.length + 1);
        silentTargets[silentTargets.length - 1] = target;
    }

    void addExit(LocalGraph.Exit exit, int target) {
        exits = Arrays.copyOf(exits, exits.length + 1);
        exitTargets = Arrays.copyOf(exitTargets, exits.length);
        exits[exits.length - 1] = exit;
        exitTargets[exits.length - 1] = target;
    }

    boolean hasExit(LocalGraph.Exit exit, int target) {
        for (int i = 0; i < exits.length; i++) {
            if (exitTargets[i] == target && exits[i].equals(exit)) {
                return true;
            }
        }
        return false;
    }

    /// The vertices of one graph, in an open-addressing hash table.
    static final class Table {
        private @Nullable Vertex[] entries = new Vertex[8];
        private int size;

        /// Returns the vertex of a state, and creates it if necessary.
        Vertex get(int state) {
            int index = indexOf(state);
            var vertex = entries[index];
            if (vertex == null) {
                vertex = new Vertex(state);
                entries[index] = vertex;
                if (2 * ++size > entries.length) {
                    grow();
                }
            }
            return vertex;
        }

        private int indexOf(int state) {
            int mask = entries.length - 1;
            int index = (state * 0x9E3779B9) >>> Integer.numberOfLeadingZeros(mask);
            for (var entry = entries[index];
                    entry != null && entry.state != state;
                    entry = entries[index]) {
                index = (index + 1) & mask;
            }
            return index;
        }

        private void grow() {
            var oldEntries = entries;
            entries = new Vertex[2 * oldEntries.length];
            for (var vertex : oldEntries) {
                if (vertex != null) {
                    entries[indexOf(vertex.state)] = vertex;
                }
            }
        }
    }
}
