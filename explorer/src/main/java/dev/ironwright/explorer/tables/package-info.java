/// The transition tables, which cache the result of each action for each distinct input, so
/// that the search rarely runs model code.
///
/// A global state is a vector of interned ids for the host states, shared and ghost variables,
/// and network channels. Start at [Tables].
@NullMarked
package dev.ironwright.explorer.tables;

import org.jspecify.annotations.NullMarked;
