/// A protocol as a symbolic transition system, with its claims and their proof obligations.
@NullMarked
package dev.ironwright.prover.system;

import org.jspecify.annotations.NullMarked;
