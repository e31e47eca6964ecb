/// Liveness checking: fair-cycle detection, lasso counterexamples and WF1 proof chains. Also
/// explains unreachable goals. The entry point is [LivenessChecker].
@NullMarked
package dev.ironwright.invariants.liveness;

import org.jspecify.annotations.NullMarked;
