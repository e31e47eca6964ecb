package dev.ironwright.protocols;

/// A liveness claim that a condition is true in at least one state of every fair behaviour
/// (`<>P` in TLA+). That state may be the initial one, and the condition may become false again.
public non-sealed interface Eventually extends Temporal {

    boolean holds();
}
