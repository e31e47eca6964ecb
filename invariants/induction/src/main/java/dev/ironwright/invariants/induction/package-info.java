/// Checks and infers inductive invariants on finite instances. The invariants
/// must hold initially and be preserved by every step from any type-correct state that
/// satisfies them, reachable or not. The entry point is [Induction].
@NullMarked
package dev.ironwright.invariants.induction;

import org.jspecify.annotations.NullMarked;
