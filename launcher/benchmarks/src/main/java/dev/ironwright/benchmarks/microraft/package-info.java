/// Runs MicroRaft on Ironwright's network transport, as a performance baseline for generated
/// servers.
///
/// `MicroRaftServer` replicates a `DeduplicatingCounter`, which answers retries as IronRSL
/// does, so that the two systems do the same work.
@NullMarked
package dev.ironwright.benchmarks.microraft;

import org.jspecify.annotations.NullMarked;
