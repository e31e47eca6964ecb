/// State-space advice: what to do next about too many states, in order of gain. Start at
/// [dev.ironwright.invariants.advice.SizeReport].
@NullMarked
package dev.ironwright.invariants.advice;

import org.jspecify.annotations.NullMarked;
