package dev.ironwright.invariants.induction.moves;

import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.invariants.induction.domain.StateSpace;

/// Bounds the size of a transition relation. Work is charged before it is done, so an oversized
/// instance is rejected quickly.
final class WorkLimit {
    private final StateSpace space;
    private final long limit;
    private double evaluations;

    WorkLimit(StateSpace space, long limit) {
        this.space = space;
        this.limit = limit;
    }

    void charge(double additionalEvaluations) {
        evaluations += additionalEvaluations;
        if (evaluations > limit) {
            throw new InductionException(
                    "the steps of the model have too many inputs for induction (the limit is %,d). %s"
                            .formatted(limit, space.advice()));
        }
    }
}
