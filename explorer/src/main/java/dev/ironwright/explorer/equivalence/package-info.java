/// Decides whether two equal values are the same state. Start with `StateEquivalence`.
@NullMarked
package dev.ironwright.explorer.equivalence;

import org.jspecify.annotations.NullMarked;
