/// Lipton reduction: shows that an execution with interleaved sends and receives is equivalent
/// to one in which each host's steps are atomic.
@NullMarked
package dev.ironwright.invariants.reduction;

import org.jspecify.annotations.NullMarked;
