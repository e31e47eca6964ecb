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
    private boolean scanned;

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
            return decide(type);
        } catch (LivenessLimits.LimitReached e) {
            return new ClaimResult(
                    type.name(), new LivenessVerdict.Undecided(e.limit()), 0, List.of());
        }
    }

    private ClaimResult decide(ClaimType type) {
        var awaitingTime = lassoDecider.awaitingTime(type);
        graph.awaitTimeIn(awaitingTime);
        var decided = lassoDecider.decide(type, fairness);
        var result = type.is(Chain.class) ? withLinks(type, decided) : decided;
        if (!(decided.answer() instanceof LivenessVerdict.Holds)) {
            return result;
        }
        var bounds = new TreeSet<>(reachedBounds());
        if (!awaitingTime.isEmpty()) {
            bounds.add(ClaimResult.LAST_TICK);
        }
        return bounds.isEmpty()
                ? result.withUnneeded(unneededFairness(type))
                : result.truncatedBy(List.copyOf(bounds));
    }

    /// Returns the names of the bounds that remove a step from any state of the graph,
    /// including states that the claim's own search did not visit.
    private Set<String> reachedBounds() {
        if (!scanned && graph.truncations().mayRemoveSteps()) {
            var successors = new SuccessorBuffer(graph);
            for (int state = 0; state < graph.size(); state++) {
                var _ = successors.of(state);
            }
            scanned = true;
        }
        return graph.truncations().reached();
    }

    private ClaimResult withLinks(ClaimType type, ClaimResult result) {
        var chains = new ChainChecker(graph, fairness).of(type);
        boolean holds = result.answer() instanceof LivenessVerdict.Holds;
        var broken = chains.stream().filter(chain -> !chain.sound()).findFirst();
        if (broken.isEmpty() && !holds) {
            throw new IllegalStateException(
                    "found a liveness counterexample although all links are valid in chain "
                            + type.name());
        }
        var answer =
                holds && broken.isPresent()
                        ? new LivenessVerdict.Broken(
                                broken.get().tuple(), broken.get().firstFlawed())
                        : result.answer();
        return result.withChains(answer, chains);
    }

    /// Returns each fairness assumption that can be removed on its own without violating the
    /// claim.
    private List<String> unneededFairness(ClaimType type) {
        var unneeded = new ArrayList<String>();
        for (int i = 0; graph.size() <= MAX_STATES_FOR_MINIMIZING && i < fairness.size(); i++) {
            var without = new ArrayList<>(fairness);
            var omitted = without.remove(i);
            if (lassoDecider.decide(type, without).answer() instanceof LivenessVerdict.Holds) {
                unneeded.add(HelpfulSteps.text(omitted));
            }
        }
        return unneeded;
    }

    /// Describes the fairness conditions whose steps are never enabled or never change the state.
    /// Returns none if a limit is reached first.
    List<String> idle() {
        try {
            return graph.reachedLimit().isPresent() ? List.of() : findIdle();
        } catch (LivenessLimits.LimitReached _) {
            return List.of();
        }
    }

    private List<String> findIdle() {
        var conditions = new FairnessConditions(fairness);
        var unchanging = new FairnessConditions(fairness);
        var successors = new SuccessorBuffer(graph);
        for (int state = 0; state < graph.size(); state++) {
            int successorCount = successors.of(state);
            for (int s = 0; s < successorCount; s++) {
                var _ = conditions.of(successors.event(s));
            }
        }
        var idle =
                IntStream.range(0, fairness.size())
                        .filter(i -> !conditions.anyOf(i))
                        .boxed()
                        .toList();
        for (int state = 0; state < graph.size() && !idle.isEmpty(); state++) {
            successors.unchanging(state, unchanging::of);
        }
        return idle.stream()
                .map(i ->
                        HelpfulSteps.text(fairness.get(i))
                                + " has no effect: the step that it covers "
                                + (unchanging.anyOf(i)
                                        ? "never changes the state"
                                        : "is never enabled"))
                .toList();
    }
}
