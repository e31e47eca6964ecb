package dev.ironwright.protocols;

/// A reachability goal: it must hold in at least one reachable state, for at least one
/// combination of component values. Goals detect models that are safe only because they do
/// nothing.
public non-sealed interface Reachable extends Claim {

    boolean holds();
}
