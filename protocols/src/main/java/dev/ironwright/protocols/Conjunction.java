package dev.ironwright.protocols;

/// An [Invariant] made of named conjuncts, so that a violation identifies the one that failed.
public interface Conjunction extends Invariant, InParts {

    @Override
    default boolean holds() {
        return parts().stream().allMatch(Part::holds);
    }
}
