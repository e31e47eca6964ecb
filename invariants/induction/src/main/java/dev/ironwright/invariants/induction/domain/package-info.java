/// Enumerates the type-correct states of a bounded model, reachable or not. See [StateSpace].
@NullMarked
package dev.ironwright.invariants.induction.domain;

import org.jspecify.annotations.NullMarked;
