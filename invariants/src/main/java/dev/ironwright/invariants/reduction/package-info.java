/// Lipton reduction: shows that an execution with interleaved sends and receives is equivalent
/// to one in which each host's steps are atomic.
///
/// `ReductionObligation` checks that each step of an `IoEventLog` receives before it sends.
/// `LiptonReduction` then moves receives right and sends left, and `ReductionReplay` confirms
/// the result in the model.
@NullMarked
package dev.ironwright.invariants.reduction;

import org.jspecify.annotations.NullMarked;
