package dev.ironwright.protocols;

/// A liveness claim that a condition eventually becomes true and stays true (`<>[]P` in TLA+).
public non-sealed interface EventuallyAlways extends Temporal {

    boolean holds();
}
