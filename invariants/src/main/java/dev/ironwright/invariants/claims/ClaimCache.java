package dev.ironwright.invariants.claims;

/// The claim caches that tests and benchmarks can disable one by one. Disabling a cache must
/// never change a result. `docs/decisions/0053-claim-caches-are-audited.md` describes them.
public enum ClaimCache {
    /// `GroupResultCache`: the results of a group of claims, by the ids of their inputs.
    GROUP_RESULTS,

    /// `PassingPairs`: one bit for each pair of values for which a group holds.
    PASSING_PAIRS,

    /// `HostGroups`: the groups that each transition of a host affects.
    HOST_GROUPS,

    /// `GroupReadTracker`: cache keys that consist of only the fields that claims read.
    READ_TRACKING,

    /// `PacketCheck`: masks of the packets with which claims hold.
    PACKET_MASKS,

    /// `SearchCache`: results that depend only on a claim's searches among the packets.
    PACKET_SEARCHES,

    /// `StepCache`: the transitions that satisfy all step invariants and refinements.
    STEPS,

    /// `CachedAbstraction` and `RefinementTable`: abstract states, and the steps between
    /// them.
    REFINEMENTS
}
