/// Checks that instructors write to grade a lab's rules on generated inputs.
///
/// A [RuleCheck] uses a [Trial] to draw an input and run the student's action on it. It
/// requires only what safety needs, so that other correct solutions pass.
@NullMarked
package dev.ironwright.protocols.grading;

import org.jspecify.annotations.NullMarked;
