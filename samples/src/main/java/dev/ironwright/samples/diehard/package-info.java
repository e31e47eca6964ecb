/// The puzzle of the two jugs.
///
/// Six actions fill, empty and pour. The claim `NotSolved` of [DieHard] fails by design, and
/// its counterexample is the solution.
@NullMarked
package dev.ironwright.samples.diehard;

import org.jspecify.annotations.NullMarked;
