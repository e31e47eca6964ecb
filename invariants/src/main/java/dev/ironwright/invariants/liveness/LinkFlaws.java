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
    private final LassoTraces shown;
    private final Map<Kind, Flaw> flaws = new EnumMap<>(Kind.class);

    /// @param names those of the links
    /// @param ranks how far along the chain each state is
    LinkFlaws(StateGraph graph, List<Fairness> fairness, List<String> names, int[] ranks) {
        this.graph = graph;
        this.fairness = fairness;
        this.names = List.copyOf(names);
        this.ranks = ranks;
        successors = new SuccessorBuffer(graph);
        shown = new LassoTraces(graph, new SuccessorBuffer(graph), new FairnessConditions(fairness));
    }

    /// The number of states that satisfy a proof chain's link, and the link's failed
    /// obligations.
    ///
    /// @param timing how the link depends on clocks, if it does
    record Found(int states, Optional<String> timing, List<Flaw> flaws) {}

    Found of(int link, Helper helper) {
        int states = 0;
        var waiting = new BitSet();
        for (int state = 0; state < ranks.length; state++) {
            if (ranks[state] == link) {
                states++;
                if (!enabled(state, link, helper)) {
                    waiting.set(state);
                }
            }
        }
        if (states > 0) {
            judge(waiting, helper, state(link));
        }
        var timing = helper instanceof Pass pass ? timed(link, pass) : HelpfulSteps.timing(helper);
        return new Found(states, timing, List.copyOf(flaws.values()));
    }

    private int state(int link) {
        int state = 0;
        while (ranks[state] != link) {
            state++;
        }
        return state;
    }

    /// Looks at every step of a state; true when the helpful one is among them.
    private boolean enabled(int state, int link, Helper helper) {
        boolean enabled = false;
        int n = successors.of(state);
        for (int s = 0; s < n; s++) {
            int target = successors.target(s);
            boolean helps = HelpfulSteps.isBy(helper, successors.event(s));
            enabled |= helps;
            if (target >= 0) {
                boolean atOnce = helps && !(helper instanceof Pass);
                look(new NumberedStep(state, successors.event(s), target), link, atOnce);
            }
        }
        return enabled;
    }

    private void look(NumberedStep edge, int link, boolean helps) {
        int rank = ranks[edge.to()];
        if (rank == ChainRanks.NOWHERE) {
            add(
                    Kind.GAP,
                    "a step leads to a state that satisfies neither a link nor the goal",
                    edge);
        } else if (rank < link) {
            add(Kind.BACK, "a step leads back to link “" + names.get(rank) + "”", edge);
        } else if (helps && rank == link) {
            add(Kind.NO_HELP, "its helpful step does not advance to a later link", edge);
        }
    }

    private void add(Kind kind, String what, NumberedStep edge) {
        if (!flaws.containsKey(kind)) {
            var trace = shown.trace(graph.wayTo(edge.from()), List.of(edge));
            flaws.put(kind, new Flaw(kind, what, trace, Optional.empty()));
        }
    }

    private void add(Kind kind, String what, int state) {
        var trace = shown.trace(graph.wayTo(state), List.of());
        flaws.put(kind, new Flaw(kind, what, trace, Optional.empty()));
    }

    private void judge(BitSet waiting, Helper helper, int example) {
        var declared = HelpfulSteps.fairness(helper, fairness);
        if (declared.isEmpty()) {
            add(Kind.UNFAIR, "no fairness assumption covers its helpful step", example);
        } else if (!HelpfulSteps.isStrong(declared.get())) {
            waiting.stream()
                    .limit(1)
                    .forEach(state -> add(Kind.DISABLED, whyNot(helper, state), state));
        } else {
            starved(waiting);
        }
    }

    private String whyNot(Helper helper, int state) {
        var idle = new AtomicBoolean();
        successors.unchanging(
                state, event -> idle.compareAndSet(false, HelpfulSteps.isBy(helper, event)));
        return idle.get()
                ? "its helpful step leaves the state unchanged"
                : "its helpful step is disabled in a state of the link";
    }

    private Optional<String> timed(int link, Pass pass) {
        var longest = new TickBounds(graph, successors, ranks, pass.clock()).longest(link);
        longest.filter(span -> span.ticks() > pass.ticks())
                .ifPresent(span -> {
                    var trace = shown.trace(span.way(), List.of(span.last()));
                    var what =
                            ticks(span.ticks()) + " can pass in this link, which exceeds its bound";
                    flaws.put(Kind.LATE, new Flaw(Kind.LATE, what, trace, Optional.empty()));
                });
        return HelpfulSteps.timing(pass)
                .map(why ->
                        longest.map(it -> "%s (at most %s)".formatted(why, ticks(it.ticks())))
                                .orElse(why));
    }

    private static String ticks(int count) {
        return count == 1 ? "1 tick" : count + " ticks";
    }

    /// Where the helpful step is strongly fair, it may be disabled, but not for ever.
    private void starved(BitSet waiting) {
        new LassoSearch(graph, fairness)
                .find(new ViolationPattern(waiting, waiting, waiting))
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
