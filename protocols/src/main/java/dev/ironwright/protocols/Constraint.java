package dev.ironwright.protocols;

/// A state constraint that bounds the search. A state in which it is false for any combination
/// of component values is pruned: it is neither counted nor expanded.
public non-sealed interface Constraint extends Claim {

    boolean holds();
}
