/// Reconstructs, shortens and simplifies counterexample traces. Start at [PathBuilder].
@NullMarked
package dev.ironwright.explorer.internal.trace;

import org.jspecify.annotations.NullMarked;
