/// Symmetry reduction, which merges states that differ only by a permutation of interchangeable
/// hosts or values. Start at [Symmetry].
@NullMarked
package dev.ironwright.explorer.symmetry;

import org.jspecify.annotations.NullMarked;
