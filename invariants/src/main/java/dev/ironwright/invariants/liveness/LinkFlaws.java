package dev.ironwright.invariants.liveness;

import dev.ironwright.invariants.liveness.LinkReport.Flaw;
import dev.ironwright.invariants.liveness.LinkReport.Kind;
import dev.ironwright.protocols.Fairness;
import dev.ironwright.protocols.Link.Helper;
import dev.ironwright.protocols.Link.Helper.Pass;

import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/// Finds the proof obligations that a link of a liveness proof chain violates, with the
/// shallowest counterexample for each.
final class LinkFlaws {

    private final StateGraph graph;
    private final List<Fairness> fairness;
    private final List<String> linkNames;
    private final int[] ranks;
    private final SuccessorBuffer successors;
    private final LassoTraces traces;
    private final Map<Kind, Flaw> flaws = new EnumMap<>(Kind.class);

    /// @param linkNames the names of the links
    /// @param ranks the rank of each state in the chain
    LinkFlaws(StateGraph graph, List<Fairness> fairness, List<String> linkNames, int[] ranks) {
        this.graph = graph;
        this.fairness = fairness;
        this.linkNames = List.copyOf(linkNames);
        this.ranks = ranks;
        successors = new SuccessorBuffer(graph);
        traces =
                new LassoTraces(
                        graph, new SuccessorBuffer(graph), new FairnessConditions(fairness));
    }

    /// The number of states that satisfy a proof chain's link, and the link's failed
    /// obligations.
    ///
    /// @param timing how the link depends on clocks, if it does
    record Found(int states, Optional<String> timing, List<Flaw> flaws) {}

    Found of(int link, Helper helpfulStep) {
        int states = 0;
        var disabledStates = new BitSet();
        for (int state = 0; state < ranks.length; state++) {
            if (ranks[state] == link) {
                states++;
                if (!checkSuccessors(state, link, helpfulStep)) {
                    disabledStates.set(state);
                }
            }
        }
        if (states > 0) {
            checkFairness(disabledStates, helpfulStep, firstStateIn(link));
        }
        var timing =
                helpfulStep instanceof Pass tickBound
                        ? checkTickBound(link, tickBound)
                        : HelpfulSteps.timing(helpfulStep);
        return new Found(states, timing, List.copyOf(flaws.values()));
    }

    private int firstStateIn(int link) {
        int state = 0;
        while (ranks[state] != link) {
            state++;
        }
        return state;
    }

    /// Checks that each transition from a state obeys the WF1 rule for one stage (link) of a
    /// liveness proof, and records any violation. Returns true if the stage's helpful action
    /// is enabled in the state.
    private boolean checkSuccessors(int state, int link, Helper helpfulStep) {
        boolean enabled = false;
        int successorCount = successors.of(state);
        for (int s = 0; s < successorCount; s++) {
            int target = successors.target(s);
            boolean isHelpful = HelpfulSteps.isHelpfulStep(helpfulStep, successors.event(s));
            enabled |= isHelpful;
            if (target >= 0) {
                boolean mustAdvance = isHelpful && !(helpfulStep instanceof Pass);
                checkEdge(new NumberedStep(state, successors.event(s), target), link, mustAdvance);
            }
        }
        return enabled;
    }

    private void checkEdge(NumberedStep edge, int link, boolean isHelpful) {
        int rank = ranks[edge.to()];
        if (rank == ChainRanks.OUTSIDE_CHAIN) {
            addFlaw(
                    Kind.GAP,
                    "a step leads to a state that satisfies neither a link nor the goal",
                    edge);
        } else if (rank < link) {
            addFlaw(Kind.BACK, "a step leads back to link “" + linkNames.get(rank) + "”", edge);
        } else if (isHelpful && rank == link) {
            addFlaw(Kind.NO_HELP, "its helpful step does not advance to a later link", edge);
        }
    }

    private void addFlaw(Kind kind, String description, NumberedStep edge) {
        if (!flaws.containsKey(kind)) {
            var trace = traces.trace(graph.pathTo(edge.from()), List.of(edge));
            flaws.put(kind, new Flaw(kind, description, trace, Optional.empty()));
        }
    }

    private void addFlaw(Kind kind, String description, int state) {
        var trace = traces.trace(graph.pathTo(state), List.of());
        flaws.put(kind, new Flaw(kind, description, trace, Optional.empty()));
    }

    private void checkFairness(BitSet disabledStates, Helper helpfulStep, int exampleState) {
        var coveringFairness = HelpfulSteps.fairness(helpfulStep, fairness);
        if (coveringFairness.isEmpty()) {
            addFlaw(Kind.UNFAIR, "no fairness assumption covers its helpful step", exampleState);
        } else if (!HelpfulSteps.isStrong(coveringFairness.get())) {
            disabledStates.stream()
                    .limit(1)
                    .forEach(state ->
                            addFlaw(Kind.DISABLED, describeDisabled(helpfulStep, state), state));
        } else {
            checkStarvation(disabledStates);
        }
    }

    private String describeDisabled(Helper helpfulStep, int state) {
        var stutters = new AtomicBoolean();
        successors.forEachStutteringStep(
                state,
                event ->
                        stutters.compareAndSet(
                                false, HelpfulSteps.isHelpfulStep(helpfulStep, event)));
        return stutters.get()
                ? "its helpful step leaves the state unchanged"
                : "its helpful step is disabled in a state of the link";
    }

    private Optional<String> checkTickBound(int link, Pass tickBound) {
        var longestStay = new TickBounds(graph, successors, ranks, tickBound.clock()).longest(link);
        longestStay
                .filter(span -> span.ticks() > tickBound.ticks())
                .ifPresent(span -> {
                    var trace = traces.trace(span.path(), List.of(span.last()));
                    var description =
                            ticks(span.ticks()) + " can pass in this link, which exceeds its bound";
                    flaws.put(Kind.LATE, new Flaw(Kind.LATE, description, trace, Optional.empty()));
                });
        return HelpfulSteps.timing(tickBound)
                .map(timingReason ->
                        longestStay
                                .map(it ->
                                        "%s (at most %s)"
                                                .formatted(timingReason, ticks(it.ticks())))
                                .orElse(timingReason));
    }

    private static String ticks(int count) {
        return count == 1 ? "1 tick" : count + " ticks";
    }

    /// Reports a flaw in the liveness proof if a fair behaviour can stay forever in states
    /// where the helpful action is disabled. Under strong fairness, the action may be disabled
    /// temporarily, but not forever.
    private void checkStarvation(BitSet disabledStates) {
        new LassoSearch(graph, fairness)
                .find(new ViolationPattern(disabledStates, disabledStates, disabledStates))
                .ifPresent(counterexample ->
                        flaws.put(
                                Kind.STARVED,
                                new Flaw(
                                        Kind.STARVED,
                                        "a fair behaviour never enables its helpful step",
                                        counterexample.lasso().trace(),
                                        Optional.of(counterexample.lasso()))));
    }
}
