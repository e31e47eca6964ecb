/// Builds the transition relation for induction by running the model's actions on all
/// type-correct inputs. See [TransitionSet].
@NullMarked
package dev.ironwright.invariants.induction.moves;

import org.jspecify.annotations.NullMarked;
