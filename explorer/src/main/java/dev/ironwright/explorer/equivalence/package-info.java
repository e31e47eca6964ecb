/// Decides whether values that are `equals` can be merged into one state, or whether the model
/// can distinguish them, for example by iteration order. Start at [StateEquivalence].
@NullMarked
package dev.ironwright.explorer.equivalence;

import org.jspecify.annotations.NullMarked;
