/// The exhaustive search algorithms (breadth-first, depth-first, iterative deepening and
/// distributed), with their limits, reductions and checkpointing. Start at [Explorer].
///
/// Each `SearchAlgorithm` decides only the order in which a `SearchWorker` expands states, so
/// all of them count states and evaluate claims alike. A `StateReduction` supplies the kind of
/// worker, and with it the key by which states are identified.
///
/// `BreadthFirstSearch` finishes a level before it reports a finding, so its result does not
/// depend on the number of workers. Whatever changes the workers happens while they are paused
/// between chunks: `SuccessorPathSelector` switches their encoding, and `CheckpointSaver`
/// writes a checkpoint. `SearchLimits` records why a search stopped, so that an incomplete one
/// never counts as complete, and `SearchResult` derives the verdict and the traces.
///
/// `CompetingSearches` pauses a breadth-first search between levels to give turns to the
/// searches over sets of states, `HostSetSearch` and `SymbolicSearch`.
@NullMarked
package dev.ironwright.explorer.internal.algorithm;

import org.jspecify.annotations.NullMarked;
