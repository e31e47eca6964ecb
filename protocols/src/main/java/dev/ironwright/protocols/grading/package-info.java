/// Checks that instructors write to grade a lab's rules on generated inputs.
@NullMarked
package dev.ironwright.protocols.grading;

import org.jspecify.annotations.NullMarked;
