package dev.ironwright.reports;

import dev.ironwright.protocols.Chain;
import dev.ironwright.protocols.Chooses;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Final;
import dev.ironwright.protocols.Reachable;
import dev.ironwright.protocols.Recurs;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.Settles;
import dev.ironwright.protocols.StepInvariant;
import dev.ironwright.protocols.Temporal;
import dev.ironwright.protocols.Timed;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Model;

/// Classifies a model's claims as invariants, goals, liveness properties and so on.
public enum ClaimKind {
    INVARIANT("invariant"),
    STEP_INVARIANT("step invariant"),
    REFINEMENT("refinement"),
    GOAL("goal"),
    CONSTRAINT("constraint"),
    TEMPORAL("temporal"),
    CHAIN("chain"),
    LIVENESS_LEMMA("liveness lemma"),
    FINAL("final state"),
    TIME_BOUND("time bound");

    private final String displayName;

    ClaimKind(String displayName) {
        this.displayName = displayName;
    }

    /// The kind of the claim with this name.
    public static ClaimKind of(Model model, String claimName) {
        return model.claim(claimName).map(ClaimKind::of).orElse(INVARIANT);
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
        if (claim.is(Timed.class)) {
            return TIME_BOUND;
        }
        if (claim.is(Settles.class) || claim.is(Recurs.class) || claim.is(Chooses.class)) {
            return LIVENESS_LEMMA;
        }
        if (claim.is(Temporal.class)) {
            return TEMPORAL;
        }
        if (claim.is(Constraint.class)) {
            return CONSTRAINT;
        }
        return claim.is(Final.class) ? FINAL : INVARIANT;
    }

    /// Returns the display name.
    public String displayName() {
        return displayName;
    }

    /// Returns whether such a claim is vacuous if a search never evaluates it.
    public boolean isVacuousIfUnevaluated() {
        return switch (this) {
            case INVARIANT, STEP_INVARIANT, REFINEMENT, GOAL -> true;
            case CONSTRAINT, FINAL, TEMPORAL, CHAIN, LIVENESS_LEMMA, TIME_BOUND -> false;
        };
    }

    /// Returns whether this is a liveness claim, or a time bound, which is proved with those.
    public boolean isLiveness() {
        return this == TEMPORAL || this == CHAIN || this == LIVENESS_LEMMA || this == TIME_BOUND;
    }

    /// Returns whether such a claim can be omitted without changing the model's behaviour.
    public boolean canBeOmitted() {
        return this != CONSTRAINT && this != FINAL;
    }
}
