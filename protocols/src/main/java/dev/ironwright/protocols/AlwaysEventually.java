package dev.ironwright.protocols;

/// A liveness claim that a condition is true infinitely often (`[]<>P` in TLA+).
public non-sealed interface AlwaysEventually extends Temporal {

    boolean holds();
}
