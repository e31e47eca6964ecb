/// Limits and error excerpts shared by the parsers of traces, logs and scenarios.
@NullMarked
package dev.ironwright.invariants.internal.input;

import org.jspecify.annotations.NullMarked;
