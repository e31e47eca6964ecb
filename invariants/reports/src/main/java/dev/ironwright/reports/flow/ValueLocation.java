package dev.ironwright.reports.flow;

/// A value in one state of a trace.
public record ValueLocation(int stateIndex, ValuePath path) {}
