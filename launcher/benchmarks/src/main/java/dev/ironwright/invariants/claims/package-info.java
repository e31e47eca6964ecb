/// Benchmarks of invariant evaluation.
@NullMarked
package dev.ironwright.invariants.claims;

import org.jspecify.annotations.NullMarked;
