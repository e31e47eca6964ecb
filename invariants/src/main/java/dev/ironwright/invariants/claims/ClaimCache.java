package dev.ironwright.invariants.claims;

/// The claim caches that tests and benchmarks can disable one by one. Disabling a cache must
/// never change a result. The subpackages state the key and the precondition of each.
public enum ClaimCache {
    /// `ClaimGroupResultCache`: the results of a group of claims, by the ids of their inputs.
    GROUP_RESULTS,

    /// `PassingValuePairCache`: one bit for each pair of values for which a group holds.
    PASSING_PAIRS,

    /// `PassingInputsCache`: the inputs with which all groups that read one part hold.
    PASSING_INPUTS,

    /// `HostClaimGroups`: the groups that each transition of a host affects.
    HOST_GROUPS,

    /// `ClaimGroupReadTracker`: cache keys that consist of only the fields that claims read.
    READ_TRACKING,

    /// `PacketClaimCheck`: masks of the packets with which claims hold.
    PACKET_MASKS,

    /// `PacketQueryCache`: results that depend only on a claim's searches among the packets.
    PACKET_SEARCHES,

    /// `DirectClaimCache`: unchanged or recent inputs with which a claim over a direct slot holds.
    DIRECT_INPUTS,

    /// `StepClaimCache`: the transitions that satisfy all step invariants and refinements.
    STEPS,

    /// `CachedAbstraction` and `RefinementChecker`: abstract states, and the steps between
    /// them.
    REFINEMENTS
}
