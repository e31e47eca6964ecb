package dev.ironwright.protocols;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// A claim made of named conjuncts; see [Conjunction] and [StepConjunction].
///
/// Reports name the conjuncts that fail, and those that are vacuous because their premise never
/// holds.
public interface InParts {

    /// Returns the conjuncts, all of which must hold.
    List<Part> parts();

    /// Creates a conjunct.
    default Part part(String name, boolean condition) {
        return part(name, () -> condition);
    }

    /// Creates a conjunct that is evaluated only if all earlier ones hold.
    default Part part(String name, BooleanSupplier condition) {
        return new Part(name, Optional.empty(), condition);
    }

    /// Creates an implication. The conclusion is evaluated only if the premise is true.
    default Part implies(String name, boolean premise, BooleanSupplier conclusion) {
        return new Part(name, Optional.of(() -> premise), conclusion);
    }
}
