/// Runs MicroRaft on Ironwright's network transport, as a performance baseline for generated
/// servers.
@NullMarked
package dev.ironwright.benchmarks.microraft;

import org.jspecify.annotations.NullMarked;
