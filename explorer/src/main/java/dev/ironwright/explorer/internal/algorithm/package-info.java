/// The exhaustive search algorithms (breadth-first, depth-first, iterative deepening and
/// distributed), with their limits, reductions and checkpointing. Start at [Explorer].
@NullMarked
package dev.ironwright.explorer.internal.algorithm;

import org.jspecify.annotations.NullMarked;
