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
    private final Map<TransitionSignature, ImmutableIntArray> tables = new LinkedHashMap<>();

    GhostUpdates(StateSpace space, Collection<TransitionSignature> labels, WorkLimit work) {
        this.space = space;
        if (space.ghostSlot() < 0) {
            return;
        }
        var observed = labels.stream().filter(label -> !label.escapes() && sees(label)).toList();
        work.charge((double) observed.size() * space.size(space.ghostSlot()));
        var distinct = new HashMap<ImmutableIntArray, ImmutableIntArray>();
        for (var label : observed) {
            var table =
                    ImmutableIntArray.copyOf(
                            space.factsOf(space.ghostSlot())
                                    .map(fact -> id(evaluate(label, fact))));
            if (distinct.putIfAbsent(table, table) == null) {
                work.charge((double) TransitionSet.COST_OF_A_MOVE * table.length());
            }
            tables.put(label, distinct.getOrDefault(table, table));
        }
    }

    private boolean sees(TransitionSignature label) {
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
        var taken = (Step.Taken) label.step();
        return new Ghost.HostStep(taken.host(), taken.action(), taken.received(), taken.sent());
    }

    private StepReply evaluate(TransitionSignature label, int fact) {
        var first = space.instance().setup().ghost().orElseThrow();
        var ghost = (Ghost<?>) space.value(fact);
        var step = step(label);
        return StepReply.of(
                () -> Mistake.Site.of(ghost.getClass(), "after"),
                () ->
                        Outcome.to(
                                Objects.requireNonNull(
                                        first.sees(step) ? ghost.after(step) : ghost)));
    }

    private static Optional<Object> value(StepReply reply) {
        return reply.outcome().map(outcome -> ((Outcome.Move<?>) outcome).next());
    }

    private int id(StepReply reply) {
        return value(reply).map(next -> space.id(space.ghostSlot(), next)).orElse(-1);
    }

    /// Returns, for each label that the ghost observes, the fact that follows each of the ghost's
    /// values, or -1 where the update leaves the domain.
    public Map<TransitionSignature, ImmutableIntArray> tables() {
        return tables;
    }

    /// Updates the ghost's fact in a state.
    Optional<Escape> apply(TransitionSignature label, BitSet state) {
        var table = tables.get(label);
        if (table == null) {
            return Optional.empty();
        }
        int first = space.first(space.ghostSlot());
        int before = state.nextSetBit(first);
        int after = table.get(before - first);
        if (after >= 0) {
            state.clear(before);
            state.set(after);
            return Optional.empty();
        }
        var reply = evaluate(label, before);
        return Optional.of(
                value(reply)
                        .map(next ->
                                new Escape("the ghost variables become " + next, List.of(next)))
                        .orElse(new Escape("in the ghost update, " + reply.failure(), List.of())));
    }
}
