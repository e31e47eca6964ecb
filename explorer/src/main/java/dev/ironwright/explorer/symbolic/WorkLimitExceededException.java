package dev.ironwright.explorer.symbolic;

/// Ends an attempt that has used up the work allotted to it.
final class WorkLimitExceededException extends RuntimeException {}
