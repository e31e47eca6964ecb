package dev.ironwright.invariants.induction.inference;

import dev.ironwright.explorer.Plan;
import dev.ironwright.invariants.induction.budget.InductionLimits;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Predicate;

/// The inputs of an inference.
///
/// @param propertyNames the names of the invariants to make inductive
/// @param searchPlan the options of the search for violations
/// @param isImported tests whether the protocol's source file imports a type of the modelling API
public record InferenceRequest(
        List<String> propertyNames,
        InductionLimits limits,
        Plan searchPlan,
        Predicate<Class<?>> isImported) {

    public InferenceRequest {
        propertyNames = List.copyOf(new LinkedHashSet<>(propertyNames));
    }
}
