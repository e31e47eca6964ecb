/// Benchmarks of search throughput on large models, and of the hardware's random memory reads.
@NullMarked
package dev.ironwright.benchmarks;

import org.jspecify.annotations.NullMarked;
