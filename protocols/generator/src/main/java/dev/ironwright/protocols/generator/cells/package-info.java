/// Replays the model checker's action evaluations (cells) on generated code, by reflection, and
/// reports mismatches. See [Comparison].
@NullMarked
package dev.ironwright.protocols.generator.cells;

import org.jspecify.annotations.NullMarked;
