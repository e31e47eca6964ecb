/// Evaluates steps without the transition tables, for the parts of a state whose values rarely
/// repeat. [SlotInterningPolicy] selects those parts, and [UncachedStepEvaluator] evaluates the
/// steps.
@NullMarked
package dev.ironwright.explorer.direct;

import org.jspecify.annotations.NullMarked;
