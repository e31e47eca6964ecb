package dev.ironwright.reports.suspects;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.ids.LongIndex;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.StateVectorCodec;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.monitor.ClaimMonitor;
import dev.ironwright.protocols.model.MistakeException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/// Numbers the states of an instance, and computes their labelled edges on demand.
final class StateSpace {
    /// The target of an edge that violates a claim.
    static final int VIOLATION = -1;

    /// The work of computing an edge, and of running the model for a new input, in the units of
    /// [Budget].
    private static final int EDGE_WORK = 20;

    private static final int EVALUATION_WORK = 300;

    private final Tables tables;
    private final Budget budget;
    private final Monitor monitor;
    private final StepLabels labels;
    private final Arrival arrival;
    private final LongIndex ids = new LongIndex();
    private final BitSet violating = new BitSet();
    private final BitSet outOfBounds = new BitSet();
    private final List<int[]> vectors = new ArrayList<>();
    private final List<int @Nullable []> edgesByState = new ArrayList<>();
    private final int[] initialStates;
    private Row[] rows = {};
    private int[] edgeBuffer = new int[64];
    private boolean hasFailed;

    StateSpace(Tables tables, StepReader reader, Budget budget) {
        this.tables = tables;
        this.budget = budget;
        monitor = new ClaimMonitor(tables);
        labels = new StepLabels(tables, reader);
        arrival = new Arrival(tables.width());
        var initialVectors =
                tables.initial(() -> {
                    budget.spend(EVALUATION_WORK);
                    return true;
                });
        initialStates =
                initialVectors.stream()
                        .mapToInt(it -> idOf(Arrival.at(it)))
                        .filter(it -> !violating.get(it) && !outOfBounds.get(it))
                        .distinct()
                        .toArray();
    }

    /// Returns the initial states that satisfy all claims.
    int[] initialStates() {
        return initialStates;
    }

    StepLabels labels() {
        return labels;
    }

    int size() {
        return vectors.size();
    }

    int[] vectorOf(int state) {
        return vectors.get(state);
    }

    /// Returns true if the model has thrown an exception in some state, whose edges are unknown.
    boolean hasFailed() {
        return hasFailed;
    }

    /// Returns the id of a state that is an initial state or the target of a computed edge, or -1.
    int find(GlobalState state) {
        long fingerprint = tables.fingerprint(new StateVectorCodec(tables).encode(state));
        return ids.contains(fingerprint) ? ids.add(fingerprint) : -1;
    }

    /// Returns pairs of a target and a label, for the edges that stay within the bounds.
    int[] edgesOf(int state) {
        var edges = edgesByState.get(state);
        if (edges == null) {
            int cellCount = tables.cells();
            try {
                edges = computeEdges(vectors.get(state));
            } catch (MistakeException _) {
                hasFailed = true;
                edges = new int[0];
            }
            edgesByState.set(state, edges);
            budget.spend(
                    (long) EDGE_WORK * edges.length / 2
                            + (long) EVALUATION_WORK * (tables.cells() - cellCount));
        }
        return edges;
    }

    private int[] computeEdges(int[] state) {
        if (rows.length < tables.rowsAtMost()) {
            rows = new Row[2 * tables.rowsAtMost()];
        }
        int length = 0;
        for (int r = 0, rowCount = tables.rowsOf(state, rows); r < rowCount; r++) {
            for (int i = 0; i < rows[r].size(); i++) {
                tables.apply(state, rows[r], i, arrival);
                boolean isViolating =
                        monitor.watchesSteps() && monitor.stepViolation(arrival) != Monitor.NONE;
                int target = isViolating ? VIOLATION : idOf(arrival);
                if (!isViolating && outOfBounds.get(target)) {
                    continue;
                }
                if (length == edgeBuffer.length) {
                    edgeBuffer = Arrays.copyOf(edgeBuffer, 2 * length);
                }
                edgeBuffer[length++] = isViolating || violating.get(target) ? VIOLATION : target;
                edgeBuffer[length++] = labels.of(state, rows[r], i).id();
            }
        }
        return Arrays.copyOf(edgeBuffer, length);
    }

    private int idOf(Arrival state) {
        long fingerprint = tables.fingerprint(state.state());
        if (!ids.contains(fingerprint)) {
            // A claim can throw, so it is checked before the state gets an id. As in a search,
            // the claims also apply to the first state outside the bounds.
            boolean isViolating = monitor.violation(state) != Monitor.NONE;
            outOfBounds.set(size(), !isViolating && !monitor.admits(state));
            violating.set(size(), isViolating);
            // Wide states are charged for their memory.
            budget.spend(2L * state.state().length);
            vectors.add(state.state().clone());
            edgesByState.add(null);
        }
        return ids.add(fingerprint);
    }
}
