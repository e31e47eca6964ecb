/// The core of the search: a [SearchWorker] expands states, and a [Monitor] checks claims on them.
/// [SuccessorGenerator] computes the successors of a single state. The search algorithms built
/// on these classes are in `dev.ironwright.explorer.internal.algorithm`.
@NullMarked
package dev.ironwright.explorer.search;

import org.jspecify.annotations.NullMarked;
