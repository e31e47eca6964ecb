package dev.ironwright.invariants.induction.inference;

import dev.ironwright.explorer.Plan;
import dev.ironwright.invariants.induction.budget.InductionLimits;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Predicate;

/// The inputs of an inference.
///
/// @param properties the names of the invariants to make inductive
/// @param plan the options of the search for violations
/// @param imported tests whether the protocol's source file imports a type of the modelling API
public record InferenceRequest(
        List<String> properties, InductionLimits limits, Plan plan, Predicate<Class<?>> imported) {

    public InferenceRequest {
        properties = List.copyOf(new LinkedHashSet<>(properties));
    }
}
