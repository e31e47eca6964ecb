/// Checks claims incrementally, and caches their results by the ids of the values that they
/// read.
///
/// [CachedClaimChecker] is the entry point for one claim or a conjunction, and [StepClaimCache] for
/// transitions.
///
/// A `ClaimGroup` has the claims that quantify over the same parts of the state. After a step,
/// only the groups that read a changed slot are checked, and only on the tuples with a changed
/// value. That is sound only if the claims held in the predecessor, so the names of the checks
/// state their preconditions.
///
/// | cache | key | valid because |
/// |---|---|---|
/// | `ClaimGroupResultCache` | a changed value and the other parts | claims are pure |
/// | `PassingValuePairCache` | a group's two parts | all tuples of the pair held |
/// | `PassingInputsCache` | the parts of several groups | all those groups held |
/// | `HostClaimGroups` | a host's transition | this checker saw the predecessor |
/// | `StepClaimCache` | a transition and what else is read | stuttering steps held too |
///
/// If a group misses often, `GroupCachePolicy` keys it by only the fields that its claims
/// read. A claim that reads the same values takes the same path. `ClaimGroupReadTracker`
/// records the reads on instrumented copies, while the original claims supply the results. The
/// set of fields only grows, which discards the cached results, and any failure restores whole
/// values.
@NullMarked
package dev.ironwright.invariants.claims.cache;

import org.jspecify.annotations.NullMarked;
