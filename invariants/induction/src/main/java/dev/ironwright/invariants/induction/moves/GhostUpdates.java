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

    GhostUpdates(StateSpace space, Collection<TransitionSignature> labels, WorkLimit workLimit) {
        this.space = space;
        if (space.ghostSlot() < 0) {
            return;
        }
        var observedTransitions =
                labels.stream()
                        .filter(label -> !label.escapes() && isObservedByGhost(label))
                        .toList();
        workLimit.charge((double) observedTransitions.size() * space.size(space.ghostSlot()));
        var distinctTables = new HashMap<ImmutableIntArray, ImmutableIntArray>();
        for (var label : observedTransitions) {
            var table =
                    ImmutableIntArray.copyOf(
                            space.factsOf(space.ghostSlot())
                                    .map(fact -> id(evaluate(label, fact))));
            if (distinctTables.putIfAbsent(table, table) == null) {
                workLimit.charge((double) TransitionSet.COST_OF_A_MOVE * table.length());
            }
            updateTables.put(label, distinctTables.getOrDefault(table, table));
        }
    }

    private boolean isObservedByGhost(TransitionSignature label) {
        if (!(label.step() instanceof Step.Taken)) {
            return false;
        }
        var ghost = space.instance().setup().ghost().orElseThrow();
        try {
            return HangGuard.invoke(
                    () -> Mistake.Site.of(ghost.getClass(), "sees"), () -> ghost.sees(step(label)));
        } catch (RuntimeException | StackOverflowError | AssertionError _) {
            return true; // The update fails in the same way, and is reported as an escape.
        }
    }

    private static Ghost.HostStep step(TransitionSignature label) {
        var hostStep = (Step.Taken) label.step();
        return new Ghost.HostStep(
                hostStep.host(), hostStep.action(), hostStep.received(), hostStep.sent());
    }

    private StepReply evaluate(TransitionSignature label, int fact) {
        var initialGhost = space.instance().setup().ghost().orElseThrow();
        var ghost = (Ghost<?>) space.value(fact);
        var step = step(label);
        return StepReply.of(
                () -> Mistake.Site.of(ghost.getClass(), "after"),
                () ->
                        Outcome.to(
                                Objects.requireNonNull(
                                        initialGhost.sees(step) ? ghost.after(step) : ghost)));
    }

    private static Optional<Object> value(StepReply evaluation) {
        return evaluation.outcome().map(outcome -> ((Outcome.Move<?>) outcome).next());
    }

    private int id(StepReply evaluation) {
        return value(evaluation).map(next -> space.id(space.ghostSlot(), next)).orElse(-1);
    }

    /// Returns, for each label that the ghost observes, the fact that follows each of the ghost's
    /// values, or -1 where the update leaves the domain.
    public Map<TransitionSignature, ImmutableIntArray> tables() {
        return updateTables;
    }

    /// Updates the ghost's fact in a state.
    Optional<Escape> apply(TransitionSignature label, BitSet state) {
        var table = updateTables.get(label);
        if (table == null) {
            return Optional.empty();
        }
        int firstGhostFact = space.first(space.ghostSlot());
        int before = state.nextSetBit(firstGhostFact);
        int after = table.get(before - firstGhostFact);
        if (after >= 0) {
            state.clear(before);
            state.set(after);
            return Optional.empty();
        }
        var evaluation = evaluate(label, before);
        return Optional.of(
                value(evaluation)
                        .map(next ->
                                new Escape("the ghost variables become " + next, List.of(next)))
                        .orElse(
                                new Escape(
                                        "in the ghost update, " + evaluation.failure(),
                                        List.of())));
    }
}
