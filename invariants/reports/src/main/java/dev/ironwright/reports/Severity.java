package dev.ironwright.reports;

/// The severity or status of a message, which determines its colour and icon.
public enum Severity {
    NEUTRAL,
    WORKING,
    WAITING,
    GOOD,
    CAUTION,
    BAD
}
