package dev.ironwright.protocols;

/// A [StepInvariant] made of named conjuncts, so that a violation identifies the one that
/// failed.
public interface StepConjunction extends StepInvariant, InParts {

    @Override
    default boolean holds() {
        return parts().stream().allMatch(Part::holds);
    }
}
