/// Reconstructs, shortens and simplifies counterexample traces. Start at [PathBuilder].
///
/// A search stores only a predecessor and the index of a transition for each state. That
/// suffices because the tables list a state's transitions in a fixed order.
/// `SimplestTraceFinder` and `TraceShrinker` then look for a better trace. They replay each
/// candidate and require the same `ExecutionEnd`, so the result is always a real execution.
@NullMarked
package dev.ironwright.explorer.internal.trace;

import org.jspecify.annotations.NullMarked;
