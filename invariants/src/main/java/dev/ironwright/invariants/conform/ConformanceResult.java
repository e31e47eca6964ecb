package dev.ironwright.invariants.conform;

import dev.ironwright.invariants.StateClaims.Violation;

import java.util.List;

/// The result of checking the step logs of a running system against its model.
public sealed interface ConformanceResult {

    /// The coverage of a conformance check.
    ///
    /// @param steps the number of logged steps that the model accepted
    /// @param asked the number of states in which invariants were checked
    /// @param slow the claims that timed out and were skipped from then on
    record Extent(int hosts, long steps, long asked, List<String> slow) {}

    Extent extent();

    /// The model allows every logged step, and no sampled state violates a claim.
    record Agrees(Extent extent) implements ConformanceResult {}

    /// A host logged a step that the model does not allow.
    ///
    /// @param place the file and line
    /// @param way the preceding steps, followed by the rejected step if it could be decoded
    record Differs(Extent extent, String place, String what, RecentSteps way)
            implements ConformanceResult {}

    /// The model allows the logged steps, but they lead to a state that violates a claim.
    record Violated(Extent extent, String place, Violation violation, RecentSteps way)
            implements ConformanceResult {}
}
