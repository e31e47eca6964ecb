/// Client operation histories, sequential specifications and linearizability checking.
///
/// A model records a [History] in a ghost variable, and claims that it is [Linearizable] with
/// respect to a [Sequential] specification, such as a [Register] or a [KeyValueMap]. A history
/// is a value that omits what clients cannot observe, so equivalent executions share a state.
@NullMarked
package dev.ironwright.protocols.history;

import org.jspecify.annotations.NullMarked;
