package dev.ironwright.invariants.liveness;

/// Whether some fair behaviour satisfies the assumptions of a liveness claim and triggers the
/// claim. If none does, the claim holds vacuously.
public enum AssumptionWitness {
    /// The claim has no assumptions.
    NOT_NEEDED,
    /// There is such a behaviour, even if a bound truncates others. A counterexample is one.
    FOUND,
    /// There is none within the bounds, and a warning names the assumptions.
    NONE,
    /// A limit or a truncating bound left the question open.
    UNKNOWN
}
