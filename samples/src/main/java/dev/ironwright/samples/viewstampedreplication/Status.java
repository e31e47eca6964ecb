package dev.ironwright.samples.viewstampedreplication;

/// The sub-protocol that a replica is running: normal operation, view change or recovery.
public enum Status {
    NORMAL,
    VIEW_CHANGE,
    RECOVERING
}
