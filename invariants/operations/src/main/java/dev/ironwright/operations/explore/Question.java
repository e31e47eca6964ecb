package dev.ironwright.operations.explore;

import dev.ironwright.invariants.scenario.Assertion;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.reports.ClaimKind;

import java.util.List;

/// Something that may happen after a state. [Questions] reads it from text.
public sealed interface Question {
    /// A state satisfies a goal.
    record Goal(String name) implements Question {}

    /// A state or a step violates a safety claim.
    record Violation(String name) implements Question {}

    /// A state or a step violates any safety claim.
    record AnyViolation() implements Question {}

    /// A state satisfies a condition.
    record Condition(Assertion.StateAssertion assertion) implements Question {}

    /// Returns the clause that completes "Can it happen that".
    default String text() {
        return switch (this) {
            case Goal(var name) -> "the goal " + name + " is met";
            case Violation(var name) -> name + " is violated";
            case AnyViolation _ -> "a claim is violated";
            case Condition(var assertion) -> assertion.toString();
        };
    }

    /// Returns the names of the model's goals and claims that decide the question.
    default List<String> claimNames(Model model) {
        return model.claims().stream()
                .filter(claim ->
                        switch (this) {
                            case Goal(var name) -> claim.name().equals(name);
                            case Violation(var name) -> claim.name().equals(name);
                            case AnyViolation _ -> isSafety(claim);
                            case Condition _ -> false;
                        })
                .map(ClaimType::name)
                .toList();
    }

    /// Returns true if a finite execution can violate the claim.
    static boolean isSafety(ClaimType claim) {
        return switch (ClaimKind.of(claim)) {
            case INVARIANT, STEP_INVARIANT, REFINEMENT -> true;
            case GOAL, CONSTRAINT, FINAL, TEMPORAL, CHAIN, LIVENESS_LEMMA, TIME_BOUND -> false;
        };
    }
}
