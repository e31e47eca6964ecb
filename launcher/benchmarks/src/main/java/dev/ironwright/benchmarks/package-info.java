/// Benchmarks of search throughput on large models, and of the hardware's random memory reads.
///
/// The script `bench.sh` runs them, and the README next to it has the figures.
@NullMarked
package dev.ironwright.benchmarks;

import org.jspecify.annotations.NullMarked;
