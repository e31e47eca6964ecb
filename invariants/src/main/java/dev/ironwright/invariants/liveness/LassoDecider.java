package dev.ironwright.invariants.liveness;

import com.google.common.collect.Lists;

import dev.ironwright.explorer.search.WorkerPool;
import dev.ironwright.invariants.FixedTuple;
import dev.ironwright.invariants.FixedTuples;
import dev.ironwright.protocols.AlwaysEventually;
import dev.ironwright.protocols.Chain;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.EventuallyAlways;
import dev.ironwright.protocols.Fairness;
import dev.ironwright.protocols.LeadsTo;
import dev.ironwright.protocols.Link;
import dev.ironwright.protocols.Temporal;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/// Decides a liveness claim by searching the complete state graph for a fair lasso, in parallel
/// for each binding of the claim's variables.
final class LassoDecider {

    private static final int PREMISE = 1;
    private static final int CONCLUSION = 2;

    private final StateGraph graph;
    private final FixedTuples bindingEnumerator;

    LassoDecider(StateGraph graph) {
        this.graph = graph;
        bindingEnumerator = new FixedTuples(graph.tables());
    }

    /// Decides a claim.
    ///
    /// @param fairness the fairness assumptions
    /// @throws LivenessLimits.LimitReached if a limit is reached
    ClaimResult decide(ClaimType type, List<Fairness> fairness) {
        var bindings = bindingEnumerator.of(type, () -> LassoDecider::evaluatePredicates);
        var notes = new ArrayList<String>();
        boolean triggered = false;
        var plan = graph.limits().plan();
        try (var threads = new WorkerPool(graph.tables(), plan, () -> {})) {
            for (var batch : Lists.partition(bindings, plan.workers())) {
                var tasks =
                        batch.stream()
                                .<Callable<Search>>map(each -> () -> search(type, each, fairness))
                                .toList();
                for (var search : threads.all(tasks)) {
                    triggered |= search.triggered;
                    if (search.lasso.isPresent()) {
                        return violation(type, search.binding, search.lasso.get(), bindings.size());
                    }
                }
            }
        }
        if (bindings.isEmpty()) {
            notes.add("holds vacuously: it quantifies over an empty set");
        } else if (!triggered) {
            notes.add("holds trivially: its premise is never true while its conclusion is false");
        }
        return new ClaimResult(type.name(), new LivenessVerdict.Holds(), bindings.size(), notes);
    }

    /// Returns the states in which the claim would change its value after the last tick.
    BitSet clockDependentStates(ClaimType type) {
        var lastTick = graph.truncations().lastTick();
        boolean readsClocks =
                type.components().stream()
                        .anyMatch(it ->
                                it instanceof Component.TheEnvironment
                                        || it instanceof Component.Abstraction);
        return lastTick.isPresent() && readsClocks
                ? new LaterTicks(graph, lastTick.getAsInt())
                        .statesThatChangeLater(
                                bindingEnumerator.of(type, () -> LassoDecider::evaluatePredicates))
                : new BitSet();
    }

    /// The result of the lasso search for one binding of a claim's variables.
    ///
    /// @param triggered whether the claim has a pending obligation in any state
    private record Search(
            FixedTuple binding, boolean triggered, Optional<LassoSearch.Found> lasso) {}

    private Search search(ClaimType type, FixedTuple binding, List<Fairness> fairness) {
        var pattern = violationPattern(type, binding);
        boolean triggered = !pattern.from().isEmpty() && !pattern.visiting().isEmpty();
        return new Search(binding, triggered, new LassoSearch(graph, fairness).find(pattern));
    }

    private ClaimResult violation(
            ClaimType type, FixedTuple binding, LassoSearch.Found lasso, int bindingCount) {
        var claim = binding.at(graph.state(lasso.state()));
        return new ClaimResult(
                type.name(),
                new LivenessVerdict.Violated(claim, lasso.lasso()),
                bindingCount,
                List.of());
    }

    /// Evaluates a claim's premise and conclusion in one state, and returns them as bit
    /// flags.
    private static int evaluatePredicates(Claim claim, boolean packetsInFlight) {
        return switch ((Temporal) claim) {
            case LeadsTo temporal ->
                    (packetsInFlight && temporal.from() ? PREMISE : 0)
                            | (temporal.to() ? CONCLUSION : 0);
            case AlwaysEventually temporal -> PREMISE | (temporal.holds() ? CONCLUSION : 0);
            case EventuallyAlways temporal -> PREMISE | (temporal.holds() ? CONCLUSION : 0);
            case Chain temporal ->
                    (packetsInFlight && satisfiesAnyLink(temporal) ? PREMISE : 0)
                            | (temporal.reached() ? CONCLUSION : 0);
        };
    }

    private static boolean satisfiesAnyLink(Chain chain) {
        return chain.links().stream().anyMatch(Link::in);
    }

    private ViolationPattern violationPattern(ClaimType type, FixedTuple binding) {
        boolean isEventuallyAlways = type.is(EventuallyAlways.class);
        var triggerStates = new BitSet(graph.size());
        var conclusionFalse = new BitSet(graph.size());
        var state = new int[graph.tables().width()];
        for (int stateIndex = 0; stateIndex < graph.size(); stateIndex++) {
            graph.load(stateIndex, state);
            int bits = binding.answer(state);
            boolean conclusionHolds = (bits & CONCLUSION) != 0;
            conclusionFalse.set(stateIndex, !conclusionHolds);
            triggerStates.set(stateIndex, (bits & PREMISE) != 0 && !conclusionHolds);
        }
        if (!isEventuallyAlways) {
            return new ViolationPattern(triggerStates, conclusionFalse, conclusionFalse);
        }
        var allStates = new BitSet(graph.size());
        allStates.set(0, graph.size());
        return new ViolationPattern(allStates, allStates, conclusionFalse);
    }
}
