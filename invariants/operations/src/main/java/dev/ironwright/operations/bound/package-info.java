/// Suggests constraints that make an unbounded model finite.
@NullMarked
package dev.ironwright.operations.bound;

import org.jspecify.annotations.NullMarked;
