/// Evaluates steps without the transition tables, for the parts of a state whose values rarely
/// repeat. [DirectPolicy] selects those parts, and [DirectSteps] evaluates the steps.
@NullMarked
package dev.ironwright.explorer.direct;

import org.jspecify.annotations.NullMarked;
