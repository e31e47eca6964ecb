/// Replays the model checker's action evaluations (cells) on generated code, by reflection, and
/// reports mismatches. See [Comparison].
///
/// For each cell, `ValueTranslator` converts the model's state and input to the generated
/// classes, and `GeneratedCodeRunner` calls the action's method. `ChoiceEnumerator` repeats
/// the call for each nondeterministic choice. The resulting `ActionResult`s must be those of
/// the model. This test shares nothing with the proof of the code, and so also tests that
/// proof.
@NullMarked
package dev.ironwright.protocols.generator.cells;

import org.jspecify.annotations.NullMarked;
