/// Conformance checking (trace validation): replays the step logs of running hosts in the
/// model. The entry point is [StepLogs].
@NullMarked
package dev.ironwright.invariants.conform;

import org.jspecify.annotations.NullMarked;
