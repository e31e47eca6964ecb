/// The missionaries and cannibals puzzle.
///
/// One action crosses the river. The claim `NotSolved` of [Missionaries] fails by design, and
/// its counterexample is the solution.
@NullMarked
package dev.ironwright.samples.missionaries;

import org.jspecify.annotations.NullMarked;
