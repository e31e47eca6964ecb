package dev.ironwright.invariants.report;

/// Whether a message is good or bad news; decides its colour.
public enum Mood {
    NEUTRAL,
    WORKING,
    WAITING,
    GOOD,
    CAUTION,
    BAD
}
