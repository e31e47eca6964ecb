package dev.ironwright.prover;

import com.google.common.collect.Iterables;
import com.google.common.graph.Traverser;

import dev.ironwright.protocols.Deadline;
import dev.ironwright.protocols.Temporal;
import dev.ironwright.protocols.Timed;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.prover.liveness.HelpfulStep;

import java.util.List;
import java.util.Map;

/// Decides which claims may rest on themselves through their lemmas.
///
/// Invariants may, and so may [Timed] claims, because the first state that violates one of them
/// follows states that satisfy all. Each cycle must therefore pass through a claim whose proof
/// assumes its lemmas only in earlier states.
record LemmaCycles(Map<ClaimType, ProofPlans.Plan> plans) {

    /// Checks all plans.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException if an argument is circular
    void rejectCircularArguments() {
        plans.keySet().forEach(claim -> rejectCycleInOneState(List.of(claim)));
        for (var claim : plans.keySet()) {
            if (claim.is(Temporal.class) && !isInvariantOfStates(claim) && restsOnItself(claim)) {
                throw Mistake.malformed(
                        claim.record(),
                        "the argument is circular: " + claim.name() + " rests on itself",
                        "Only timed claims about states may form a cycle. Remove a lemma from"
                                + " uses.");
            }
        }
    }

    boolean restsOnItself(ClaimType claim) {
        return restsOn(claim, claim);
    }

    /// Returns true if another claim rests on this one, and is not on a cycle with it.
    boolean servesAnotherClaim(ClaimType claim) {
        return plans.keySet().stream()
                .filter(it -> it.is(Temporal.class) == claim.is(Temporal.class))
                .anyMatch(it -> restsOn(it, claim) && !restsOn(claim, it));
    }

    private boolean restsOn(ClaimType claim, ClaimType lemma) {
        var lemmas = Traverser.forGraph(this::lemmasOf).breadthFirst(lemmasOf(claim));
        return Iterables.contains(lemmas, lemma);
    }

    private void rejectCycleInOneState(List<ClaimType> path) {
        var claim = path.getLast();
        if (assumesEarlierStatesOnly(claim)) {
            return;
        }
        for (var lemma : lemmasOf(claim)) {
            var longerPath = Values.append(path, lemma);
            if (path.contains(lemma)) {
                var names = String.join(" follows from ", Values.map(longerPath, ClaimType::name));
                throw Mistake.malformed(
                        lemma.record(),
                        "the argument is circular: " + names,
                        claim.is(Temporal.class)
                                ? "Remove one of these lemmas from uses."
                                : "Prove one of them by induction, with uses.");
            }
            rejectCycleInOneState(longerPath);
        }
    }

    /// Describes the proof of a claim that is on a cycle.
    private boolean assumesEarlierStatesOnly(ClaimType claim) {
        if (!claim.is(Temporal.class)) {
            return !planOf(claim).isImplication();
        }
        return isInvariantOfStates(claim)
                && (!claim.is(Deadline.class) || HelpfulStep.isDeclaredBy(claim));
    }

    /// A claim about the bounds alone is excluded, because base cases assume it.
    private static boolean isInvariantOfStates(ClaimType claim) {
        return claim.is(Timed.class)
                && !claim.components().stream().allMatch(Component.TheBounds.class::isInstance);
    }

    /// No invariant rests on a liveness claim, so a cycle cannot have both kinds.
    private List<ClaimType> lemmasOf(ClaimType claim) {
        return Values.filter(
                planOf(claim).lemmas(), it -> it.is(Temporal.class) == claim.is(Temporal.class));
    }

    private ProofPlans.Plan planOf(ClaimType claim) {
        return plans.getOrDefault(claim, ProofPlans.Plan.NONE);
    }
}
