/// Limits and error excerpts shared by the parsers of traces, logs and scenarios.
///
/// `InputText` keeps an arbitrarily long or deeply nested input from exhausting the stack or
/// flooding a message.
@NullMarked
package dev.ironwright.invariants.internal.input;

import org.jspecify.annotations.NullMarked;
