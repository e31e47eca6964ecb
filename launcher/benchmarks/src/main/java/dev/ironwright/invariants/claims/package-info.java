/// Benchmarks of invariant evaluation that need access to package-private members.
@NullMarked
package dev.ironwright.invariants.claims;

import org.jspecify.annotations.NullMarked;
