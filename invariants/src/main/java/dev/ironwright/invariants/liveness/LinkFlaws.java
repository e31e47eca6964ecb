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
    private final List<String> names;
    private final int[] ranks;
    private final SuccessorBuffer successors;
    private final LassoTraces traces;
    private final Map<Kind, Flaw> flaws = new EnumMap<>(Kind.class);

    /// @param names the names of the links
    /// @param ranks the rank of each state in the chain
    LinkFlaws(StateGraph graph, List<Fairness> fairness, List<String> names, int[] ranks) {
        this.graph = graph;
        this.fairness = fairness;
        this.names = List.copyOf(names);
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

    Found of(int link, Helper helper) {
        int states = 0;
        var disabledStates = new BitSet();
        for (int state = 0; state < ranks.length; state++) {
            if (ranks[state] == link) {
                states++;
                if (!checkSuccessors(state, link, helper)) {
                    disabledStates.set(state);
                }
            }
        }
        if (states > 0) {
            checkFairness(disabledStates, helper, firstStateIn(link));
        }
        var timing =
                helper instanceof Pass pass
                        ? checkTickBound(link, pass)
                        : HelpfulSteps.timing(helper);
        return new Found(states, timing, List.copyOf(flaws.values()));
    }

    private int firstStateIn(int link) {
        int state = 0;
        while (ranks[state] != link) {
            state++;
        }
        return state;
    }

    /// Checks each transition from a state for flaws, and returns whether the helpful step is
    /// among them.
    private boolean checkSuccessors(int state, int link, Helper helper) {
        boolean enabled = false;
        int successorCount = successors.of(state);
        for (int s = 0; s < successorCount; s++) {
            int target = successors.target(s);
            boolean isHelpful = HelpfulSteps.isHelpfulStep(helper, successors.event(s));
            enabled |= isHelpful;
            if (target >= 0) {
                boolean mustAdvance = isHelpful && !(helper instanceof Pass);
                checkEdge(new NumberedStep(state, successors.event(s), target), link, mustAdvance);
            }
        }
        return enabled;
    }

    private void checkEdge(NumberedStep edge, int link, boolean isHelpful) {
        int rank = ranks[edge.to()];
        if (rank == ChainRanks.NOWHERE) {
            addFlaw(
                    Kind.GAP,
                    "a step leads to a state that satisfies neither a link nor the goal",
                    edge);
        } else if (rank < link) {
            addFlaw(Kind.BACK, "a step leads back to link “" + names.get(rank) + "”", edge);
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

    private void checkFairness(BitSet disabledStates, Helper helper, int example) {
        var declared = HelpfulSteps.fairness(helper, fairness);
        if (declared.isEmpty()) {
            addFlaw(Kind.UNFAIR, "no fairness assumption covers its helpful step", example);
        } else if (!HelpfulSteps.isStrong(declared.get())) {
            disabledStates.stream()
                    .limit(1)
                    .forEach(state ->
                            addFlaw(Kind.DISABLED, describeDisabled(helper, state), state));
        } else {
            checkStarvation(disabledStates);
        }
    }

    private String describeDisabled(Helper helper, int state) {
        var stutters = new AtomicBoolean();
        successors.unchanging(
                state,
                event -> stutters.compareAndSet(false, HelpfulSteps.isHelpfulStep(helper, event)));
        return stutters.get()
                ? "its helpful step leaves the state unchanged"
                : "its helpful step is disabled in a state of the link";
    }

    private Optional<String> checkTickBound(int link, Pass pass) {
        var longest = new TickBounds(graph, successors, ranks, pass.clock()).longest(link);
        longest.filter(span -> span.ticks() > pass.ticks())
                .ifPresent(span -> {
                    var trace = traces.trace(span.path(), List.of(span.last()));
                    var description =
                            ticks(span.ticks()) + " can pass in this link, which exceeds its bound";
                    flaws.put(Kind.LATE, new Flaw(Kind.LATE, description, trace, Optional.empty()));
                });
        return HelpfulSteps.timing(pass)
                .map(why ->
                        longest.map(it -> "%s (at most %s)".formatted(why, ticks(it.ticks())))
                                .orElse(why));
    }

    private static String ticks(int count) {
        return count == 1 ? "1 tick" : count + " ticks";
    }

    /// Reports a flaw if a fair behaviour can stay forever in states that disable the helpful
    /// step. Strong fairness allows the step to be disabled only temporarily.
    private void checkStarvation(BitSet disabledStates) {
        new LassoSearch(graph, fairness)
                .find(new ViolationPattern(disabledStates, disabledStates, disabledStates))
                .ifPresent(found ->
                        flaws.put(
                                Kind.STARVED,
                                new Flaw(
                                        Kind.STARVED,
                                        "a fair behaviour never enables its helpful step",
                                        found.lasso().trace(),
                                        Optional.of(found.lasso()))));
    }
}
