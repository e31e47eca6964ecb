package dev.ironwright.invariants.induction;

import dev.ironwright.explorer.Plan;
import dev.ironwright.invariants.induction.budget.InductionLimits;

import java.util.List;

/// The inputs of an induction check.
///
/// @param invariantNames the names of the claims whose conjunction must be inductive
/// @param propertyNames the names of the claims that the invariants must imply
/// @param limits the size and time limits
/// @param searchPlan the options of the search that tests whether counterexamples are reachable
/// @param computesDependencies whether to compute which invariants each one needs
public record InductionRequest(
        List<String> invariantNames,
        List<String> propertyNames,
        InductionLimits limits,
        Plan searchPlan,
        boolean computesDependencies) {
    /// Creates a request for a full report.
    public InductionRequest(
            List<String> invariantNames,
            List<String> propertyNames,
            InductionLimits limits,
            Plan searchPlan) {
        this(invariantNames, propertyNames, limits, searchPlan, true);
    }

    public InductionRequest {
        invariantNames = List.copyOf(invariantNames);
        propertyNames = List.copyOf(propertyNames);
    }
}
