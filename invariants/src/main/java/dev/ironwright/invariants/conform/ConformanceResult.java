package dev.ironwright.invariants.conform;

import dev.ironwright.invariants.StateClaims.Violation;

import java.util.List;

/// The result of checking the step logs of a running system against its model.
public sealed interface ConformanceResult {

    /// The coverage of a conformance check.
    ///
    /// @param acceptedStepCount the number of logged steps that the model accepted
    /// @param checkedStateCount the number of states in which invariants were checked
    /// @param timedOutClaimNames the claims that timed out and were skipped from then on
    record CheckCoverage(
            int hostCount,
            long acceptedStepCount,
            long checkedStateCount,
            List<String> timedOutClaimNames) {}

    CheckCoverage coverage();

    /// The model allows every logged step, and no sampled state violates a claim.
    record Conforms(CheckCoverage coverage) implements ConformanceResult {}

    /// A host logged a step that the model does not allow.
    ///
    /// @param logLocation the file and line
    /// @param recentSteps the preceding steps, followed by the rejected step if it could be decoded
    record StepMismatch(
            CheckCoverage coverage, String logLocation, String problem, RecentSteps recentSteps)
            implements ConformanceResult {}

    /// The model allows the logged steps, but they lead to a state that violates a claim.
    record ClaimViolated(
            CheckCoverage coverage,
            String logLocation,
            Violation violation,
            RecentSteps recentSteps)
            implements ConformanceResult {}
}
