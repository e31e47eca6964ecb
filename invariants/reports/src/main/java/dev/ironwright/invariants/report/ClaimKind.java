package dev.ironwright.invariants.report;

import dev.ironwright.protocols.Chain;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Final;
import dev.ironwright.protocols.Reachable;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.StepInvariant;
import dev.ironwright.protocols.Temporal;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Model;

/// The kind of a claim.
public enum ClaimKind {
    INVARIANT("invariant"),
    STEP_INVARIANT("step invariant"),
    REFINEMENT("refinement"),
    GOAL("goal"),
    CONSTRAINT("constraint"),
    TEMPORAL("temporal"),
    CHAIN("chain"),
    FINAL("final state");

    private final String word;

    ClaimKind(String word) {
        this.word = word;
    }

    /// The kind of the claim with this name.
    public static ClaimKind of(Model model, String claim) {
        return model.claim(claim).map(ClaimKind::of).orElse(INVARIANT);
    }

    /// The kind of a claim.
    public static ClaimKind of(ClaimType claim) {
        if (claim.is(Reachable.class)) {
            return GOAL;
        }
        if (claim.is(StepInvariant.class)) {
            return STEP_INVARIANT;
        }
        if (claim.is(Refinement.class)) {
            return REFINEMENT;
        }
        if (claim.is(Chain.class)) {
            return CHAIN;
        }
        if (claim.is(Temporal.class)) {
            return TEMPORAL;
        }
        if (claim.is(Constraint.class)) {
            return CONSTRAINT;
        }
        return claim.is(Final.class) ? FINAL : INVARIANT;
    }

    /// The kind in a word or two.
    public String word() {
        return word;
    }

    /// True when never having been asked means that it claimed nothing.
    public boolean mustBeAsked() {
        return switch (this) {
            case INVARIANT, STEP_INVARIANT, REFINEMENT, GOAL -> true;
            case CONSTRAINT, FINAL, TEMPORAL, CHAIN -> false;
        };
    }

    /// True of a claim about whole behaviours, not about single states or steps.
    public boolean ofBehaviours() {
        return this == TEMPORAL || this == CHAIN;
    }

    /// True of a claim without which the model is the same.
    public boolean mayBeLeftOut() {
        return this != CONSTRAINT && this != FINAL;
    }
}
