package dev.ironwright.invariants.liveness;

import dev.ironwright.protocols.Chain;
import dev.ironwright.protocols.Fairness;
import dev.ironwright.protocols.model.ClaimType;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/// Decides liveness claims, and reports which fairness assumptions and bounds each verdict
/// depends on.
final class ClaimDecider {

    /// In larger graphs, the fairness assumptions that a claim does not need are not
    /// determined.
    private static final int MAX_STATES_FOR_MINIMIZING = 20_000;

    private final StateGraph graph;
    private final List<Fairness> fairness;
    private final LassoDecider lassoDecider;
    private boolean hasScannedAllStates;

    ClaimDecider(StateGraph graph, List<Fairness> fairness) {
        this.graph = graph;
        this.fairness = List.copyOf(fairness);
        lassoDecider = new LassoDecider(graph);
    }

    /// Decides a claim. The result is undecided if a limit is reached.
    ClaimResult of(ClaimType type) {
        if (graph.reachedLimit().isPresent()) {
            return new ClaimResult(
                    type.name(),
                    new LivenessVerdict.Undecided(graph.reachedLimit().get()),
                    0,
                    List.of());
        }
        try {
            return graph.limits().enforceDuring(graph.tables(), () -> decide(type));
        } catch (LivenessLimits.LimitReached e) {
            return new ClaimResult(
                    type.name(), new LivenessVerdict.Undecided(e.limit()), 0, List.of());
        }
    }

    private ClaimResult decide(ClaimType type) {
        var clockDependentStates = lassoDecider.clockDependentStates(type);
        graph.setClockDependentStates(clockDependentStates);
        var lassoResult = lassoDecider.decide(type, fairness);
        var result = type.is(Chain.class) ? withProofChainReports(type, lassoResult) : lassoResult;
        if (!(lassoResult.answer() instanceof LivenessVerdict.Holds)) {
            return result;
        }
        var bounds = new TreeSet<>(reachedBounds());
        if (!clockDependentStates.isEmpty()) {
            bounds.add(ClaimResult.LAST_TICK);
        }
        return bounds.isEmpty()
                ? result.withUnneeded(unneededFairness(type))
                : result.truncatedBy(List.copyOf(bounds));
    }

    /// Returns the names of the model's bounds that cut off at least one transition. Scans the
    /// entire state graph, because the search for one claim may visit only some states.
    private Set<String> reachedBounds() {
        if (!hasScannedAllStates && graph.truncations().mayRemoveSteps()) {
            var successors = new SuccessorBuffer(graph);
            for (int state = 0; state < graph.size(); state++) {
                var _ = successors.of(state);
            }
            hasScannedAllStates = true;
        }
        return graph.truncations().reached();
    }

    private ClaimResult withProofChainReports(ClaimType type, ClaimResult result) {
        var chains = new ChainChecker(graph, fairness).of(type);
        boolean holds = result.answer() instanceof LivenessVerdict.Holds;
        var brokenChain = chains.stream().filter(chain -> !chain.sound()).findFirst();
        if (brokenChain.isEmpty() && !holds) {
            throw new IllegalStateException(
                    "found a liveness counterexample although all links are valid in chain "
                            + type.name());
        }
        var verdict =
                holds && brokenChain.isPresent()
                        ? new LivenessVerdict.Broken(
                                brokenChain.get().tuple(), brokenChain.get().firstFlawed())
                        : result.answer();
        return result.withChains(verdict, chains);
    }

    /// Returns each fairness assumption that can be removed on its own without violating the
    /// claim.
    private List<String> unneededFairness(ClaimType type) {
        var unneededAssumptions = new ArrayList<String>();
        for (int i = 0; graph.size() <= MAX_STATES_FOR_MINIMIZING && i < fairness.size(); i++) {
            var remainingFairness = new ArrayList<>(fairness);
            var omittedAssumption = remainingFairness.remove(i);
            if (lassoDecider.decide(type, remainingFairness).answer()
                    instanceof LivenessVerdict.Holds) {
                unneededAssumptions.add(HelpfulSteps.text(omittedAssumption));
            }
        }
        return unneededAssumptions;
    }

    /// Describes the fairness conditions whose steps are never enabled or never change the state.
    /// Returns none if a limit is reached first.
    List<String> idle() {
        try {
            return graph.reachedLimit().isPresent()
                    ? List.of()
                    : graph.limits().enforceDuring(graph.tables(), this::findIneffectiveFairness);
        } catch (LivenessLimits.LimitReached _) {
            return List.of();
        }
    }

    private List<String> findIneffectiveFairness() {
        var conditions = new FairnessConditions(fairness);
        var stutteringConditions = new FairnessConditions(fairness);
        var successors = new SuccessorBuffer(graph);
        for (int state = 0; state < graph.size(); state++) {
            int successorCount = successors.of(state);
            for (int s = 0; s < successorCount; s++) {
                var _ = conditions.of(successors.event(s));
            }
        }
        var ineffectiveIndices =
                IntStream.range(0, fairness.size())
                        .filter(i -> !conditions.anyOf(i))
                        .boxed()
                        .toList();
        for (int state = 0; state < graph.size() && !ineffectiveIndices.isEmpty(); state++) {
            successors.forEachStutteringStep(state, stutteringConditions::of);
        }
        return ineffectiveIndices.stream()
                .map(i ->
                        HelpfulSteps.text(fairness.get(i))
                                + " has no effect: the step that it covers "
                                + (stutteringConditions.anyOf(i)
                                        ? "never changes the state"
                                        : "is never enabled"))
                .toList();
    }
}
