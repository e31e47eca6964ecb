package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.search.WorkerPool;
import dev.ironwright.protocols.Fairness;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ClaimType;

import java.util.BitSet;
import java.util.List;
import java.util.function.Function;

/// The fair behaviours that satisfy the eventual assumptions of one claim from some point on.
final class AssumedBehaviours {
    private final StateGraph stateGraph;
    private final List<Fairness> fairness;
    private final List<ClaimType> assumptions;
    private final Function<ClaimType, BitSet> violatingStates;
    private final CycleAssumptions cycleAssumptions;

    /// @param violatingStates returns the states in which some tuple of an assumption is false
    AssumedBehaviours(
            StateGraph stateGraph,
            List<Fairness> fairness,
            List<ClaimType> assumptions,
            Function<ClaimType, BitSet> violatingStates) {
        this.stateGraph = stateGraph;
        this.fairness = fairness;
        this.assumptions = assumptions;
        this.violatingStates = violatingStates;
        var excludedStates = new BitSet();
        assumptions.forEach(it -> excludedStates.or(violatingStates.apply(it)));
        cycleAssumptions =
                new CycleAssumptions(
                        state -> !excludedStates.get(state),
                        FairnessLimit.of(stateGraph.transitionTables(), assumptions));
    }

    CycleAssumptions cycleAssumptions() {
        return cycleAssumptions;
    }

    /// Returns true if one of the behaviours visits one of these states.
    boolean visitAnyOf(BitSet states) {
        return hasFairCycleAfter(states, cycleAssumptions);
    }

    /// Returns the warning for a claim that none of the behaviours triggers.
    String vacuityWarning() {
        var names = namesOf(assumptions);
        if (visitAnyOf(allStates())) {
            return "holds vacuously: no fair behaviour that satisfies " + names + " triggers it";
        }
        var impossible = Values.filter(assumptions, it -> !isSatisfiableAlone(it));
        var reason =
                impossible.isEmpty()
                        ? "all of them"
                        : String.join(" or ", Values.map(impossible, ClaimType::name));
        return "holds vacuously: it assumes %s, but no fair behaviour satisfies %s from some point on"
                .formatted(names, reason);
    }

    private static String namesOf(List<ClaimType> types) {
        var names = Values.map(types, ClaimType::name);
        return names.size() == 1
                ? names.getFirst()
                : String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.getLast();
    }

    private boolean isSatisfiableAlone(ClaimType assumption) {
        var excludedStates = violatingStates.apply(assumption);
        return hasFairCycleAfter(
                allStates(),
                new CycleAssumptions(
                        state -> !excludedStates.get(state), cycleAssumptions.fairnessLimit()));
    }

    private boolean hasFairCycleAfter(BitSet states, CycleAssumptions cycle) {
        var pattern = new ViolationPattern(states, allStates(), allStates());
        var plan = stateGraph.limits().searchPlan();
        // The pool enforces the timeout for model code.
        try (var pool = new WorkerPool(stateGraph.transitionTables(), plan, () -> {})) {
            return pool.callAndWait(
                    () -> new LassoSearch(stateGraph, fairness, cycle).hasLasso(pattern), () -> {});
        }
    }

    private BitSet allStates() {
        var states = new BitSet(stateGraph.size());
        states.set(0, stateGraph.size());
        return states;
    }
}
