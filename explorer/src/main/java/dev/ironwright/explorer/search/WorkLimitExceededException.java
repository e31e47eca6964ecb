package dev.ironwright.explorer.search;

/// Ends an attempt that has used up the work allotted to it.
public final class WorkLimitExceededException extends RuntimeException {}
