package dev.ironwright.invariants.induction.moves;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.Step;
import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.model.Mistake;

import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// The effect of each label on the ghost variables. Labels with equal effects share one table.
public final class GhostUpdates {
    private final StateSpace space;
    private final Map<TransitionSignature, ImmutableIntArray> updateTables = new LinkedHashMap<>();

    GhostUpdates(
            StateSpace space, Collection<TransitionSignature> signatures, WorkLimit workLimit) {
        this.space = space;
        if (space.ghostSlot() < 0) {
            return;
        }
        var observedTransitions =
                signatures.stream()
                        .filter(signature ->
                                !signature.leavesDomains() && isObservedByGhost(signature))
                        .toList();
        workLimit.chargeEvaluations(
                (double) observedTransitions.size() * space.domainSize(space.ghostSlot()));
        var distinctTables = new HashMap<ImmutableIntArray, ImmutableIntArray>();
        for (var signature : observedTransitions) {
            var updateTable =
                    ImmutableIntArray.copyOf(
                            space.factIdsOf(space.ghostSlot())
                                    .map(ghostFactId ->
                                            updatedGhostFactId(
                                                    evaluateUpdate(signature, ghostFactId))));
            if (distinctTables.putIfAbsent(updateTable, updateTable) == null) {
                workLimit.chargeEvaluations(
                        (double) TransitionSet.TRANSITION_STORAGE_COST * updateTable.length());
            }
            updateTables.put(signature, distinctTables.getOrDefault(updateTable, updateTable));
        }
    }

    private boolean isObservedByGhost(TransitionSignature signature) {
        if (!(signature.step() instanceof Step.Taken)) {
            return false;
        }
        var ghost = space.instance().setup().ghost().orElseThrow();
        try {
            return HangGuard.invokeModelCode(
                    () -> Mistake.Site.of(ghost.getClass(), "sees"),
                    () -> ghost.sees(toHostStep(signature)));
        } catch (RuntimeException | StackOverflowError | AssertionError _) {
            return true; // The update fails in the same way, and is reported as an escape.
        }
    }

    private static Ghost.HostStep toHostStep(TransitionSignature signature) {
        var hostStep = (Step.Taken) signature.step();
        return new Ghost.HostStep(
                hostStep.host(), hostStep.action(), hostStep.received(), hostStep.sent());
    }

    private StepEvaluation evaluateUpdate(TransitionSignature signature, int ghostFactId) {
        var initialGhost = space.instance().setup().ghost().orElseThrow();
        var ghost = (Ghost<?>) space.valueOfFact(ghostFactId);
        var step = toHostStep(signature);
        return StepEvaluation.evaluate(
                () -> Mistake.Site.of(ghost.getClass(), "after"),
                () ->
                        Outcome.to(
                                Objects.requireNonNull(
                                        initialGhost.sees(step) ? ghost.after(step) : ghost)));
    }

    private static Optional<Object> updatedGhost(StepEvaluation evaluation) {
        return evaluation.outcome().map(outcome -> ((Outcome.Move<?>) outcome).next());
    }

    private int updatedGhostFactId(StepEvaluation evaluation) {
        return updatedGhost(evaluation)
                .map(nextGhost -> space.factIdOf(space.ghostSlot(), nextGhost))
                .orElse(-1);
    }

    /// Returns, for each label that the ghost observes, the fact that follows each of the ghost's
    /// values, or -1 where the update leaves the domain.
    public Map<TransitionSignature, ImmutableIntArray> updateTables() {
        return updateTables;
    }

    /// Updates the ghost's fact in a state.
    Optional<DomainViolation> applyUpdate(TransitionSignature signature, BitSet state) {
        var updateTable = updateTables.get(signature);
        if (updateTable == null) {
            return Optional.empty();
        }
        int firstGhostFact = space.firstFactId(space.ghostSlot());
        int factIdBefore = state.nextSetBit(firstGhostFact);
        int factIdAfter = updateTable.get(factIdBefore - firstGhostFact);
        if (factIdAfter >= 0) {
            state.clear(factIdBefore);
            state.set(factIdAfter);
            return Optional.empty();
        }
        var evaluation = evaluateUpdate(signature, factIdBefore);
        return Optional.of(
                updatedGhost(evaluation)
                        .map(nextGhost ->
                                new DomainViolation(
                                        "the ghost variables become " + nextGhost,
                                        List.of(nextGhost)))
                        .orElse(
                                new DomainViolation(
                                        "in the ghost update, " + evaluation.failureDescription(),
                                        List.of())));
    }
}
