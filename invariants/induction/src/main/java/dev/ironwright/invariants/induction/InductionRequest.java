package dev.ironwright.invariants.induction;

import dev.ironwright.explorer.Plan;
import dev.ironwright.invariants.induction.budget.InductionLimits;

import java.util.List;

/// The inputs of an induction check.
///
/// @param invariants the names of the claims whose conjunction must be inductive
/// @param properties the names of the claims that the invariants must imply
/// @param limits the size and time limits
/// @param plan the options of the search that tests whether counterexamples are reachable
/// @param dependencies whether to compute which invariants each one needs
public record InductionRequest(
        List<String> invariants,
        List<String> properties,
        InductionLimits limits,
        Plan plan,
        boolean dependencies) {
    /// Creates a request for a full report.
    public InductionRequest(
            List<String> invariants, List<String> properties, InductionLimits limits, Plan plan) {
        this(invariants, properties, limits, plan, true);
    }

    public InductionRequest {
        invariants = List.copyOf(invariants);
        properties = List.copyOf(properties);
    }
}
