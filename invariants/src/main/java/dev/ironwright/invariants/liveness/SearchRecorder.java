package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Storage;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.search.StateObserver;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.Monitors;

import org.jspecify.annotations.Nullable;

import java.util.Optional;

/// Builds a [StateGraph] from the states that the safety search finds, so that they need not be
/// explored again. The graph has no paths, and its numbering depends on the workers' timing.
///
/// Recording is abandoned if the search restarts or outgrows the state limit. Thread-safe.
final class SearchRecorder implements StateObserver {

    /// Limits the cost for searches that end before liveness is checked.
    private static final long MAX_STATES = 1 << 22;

    private static final long MEMORY_LIMIT_BYTES_PER_STATE = 4096;

    private final LivenessLimits limits;
    private final long stateLimit;
    private volatile @Nullable StateGraph stateGraph;

    SearchRecorder(LivenessLimits limits) {
        this.limits = limits;
        long memoryLimit =
                limits.searchPlan().storage().memory().orElse(Runtime.getRuntime().maxMemory());
        stateLimit = Math.min(MAX_STATES, memoryLimit / MEMORY_LIMIT_BYTES_PER_STATE);
    }

    /// Discards the states so far, and returns the observer for a new search.
    StateObserver observeSearch(Tables tables, Plan plan) {
        stateGraph =
                visitsEveryState(plan) ? new StateGraph(tables, Monitors.of(tables), limits) : null;
        return this;
    }

    private static boolean visitsEveryState(Plan plan) {
        return plan.optimizations().enabled()
                && plan.order() == Order.BREADTH_FIRST
                && plan.symmetry() == Plan.Symmetry.OFF
                && plan.partialOrder() != Plan.PartialOrder.ON
                && plan.storage().identity() == Storage.Identity.FINGERPRINT
                && plan.storage().checkpoints().isEmpty();
    }

    @Override
    public boolean isObserving() {
        return stateGraph != null;
    }

    @Override
    public synchronized void onAdmitted(long fingerprint, int[] state) {
        var graph = stateGraph;
        if (graph != null
                && (graph.size() >= stateLimit || !graph.addWithoutPath(fingerprint, state))) {
            stateGraph = null;
        }
    }

    @Override
    public void onPruned(long fingerprint, Arrival state, Monitor monitor) {
        var graph = stateGraph;
        if (graph != null && graph.truncations().excludedStateCount() >= stateLimit) {
            stateGraph = null;
        } else if (graph != null) {
            graph.truncations().recordPrunedState(fingerprint, state, monitor);
        }
    }

    /// Ends the recording, and returns the graph if it has every state of a complete search.
    Optional<StateGraph> takeGraph(Report report) {
        var graph = stateGraph;
        stateGraph = null;
        if (graph == null || !report.exploredAll() || report.partialOrder().reduced()) {
            return Optional.empty();
        }
        graph.addInitialStates();
        graph.finish();
        return graph.size() == report.census().distinct() ? Optional.of(graph) : Optional.empty();
    }
}
