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

    /// With more states than this it is not asked what fairness a claim can do without.
    private static final int FEW = 20_000;

    private final StateGraph graph;
    private final List<Fairness> fairness;
    private final LassoDecider lassoDecider;
    private boolean scanned;

    ClaimDecider(StateGraph graph, List<Fairness> fairness) {
        this.graph = graph;
        this.fairness = List.copyOf(fairness);
        lassoDecider = new LassoDecider(graph);
    }

    /// What came of a claim.
    ClaimResult of(ClaimType type) {
        if (graph.cut().isPresent()) {
            return new ClaimResult(
                    type.name(), new LivenessVerdict.Undecided(graph.cut().get()), 0, List.of());
        }
        try {
            return decided(type);
        } catch (LivenessLimits.Cut e) {
            return new ClaimResult(
                    type.name(), new LivenessVerdict.Undecided(e.limit()), 0, List.of());
        }
    }

    private ClaimResult decided(ClaimType type) {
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
                ? result.withUnneeded(unneeded(type))
                : result.truncatedBy(List.copyOf(bounds));
    }

    /// The bounds that remove a step from any state, including states that no claim led to.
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

    /// The fairness without any one of which the claim holds as well.
    private List<String> unneeded(ClaimType type) {
        var unneeded = new ArrayList<String>();
        for (int i = 0; graph.size() <= FEW && i < fairness.size(); i++) {
            var without = new ArrayList<>(fairness);
            var left = without.remove(i);
            if (lassoDecider.decide(type, without).answer() instanceof LivenessVerdict.Holds) {
                unneeded.add(HelpfulSteps.text(left));
            }
        }
        return unneeded;
    }

    /// Describes the fairness conditions whose steps are never enabled or never change the state.
    /// Returns none if a limit is reached first.
    List<String> idle() {
        try {
            return graph.cut().isPresent() ? List.of() : findIdle();
        } catch (LivenessLimits.Cut _) {
            return List.of();
        }
    }

    private List<String> findIdle() {
        var conditions = new FairnessConditions(fairness);
        var unchanging = new FairnessConditions(fairness);
        var successors = new SuccessorBuffer(graph);
        for (int state = 0; state < graph.size(); state++) {
            int n = successors.of(state);
            for (int s = 0; s < n; s++) {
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
