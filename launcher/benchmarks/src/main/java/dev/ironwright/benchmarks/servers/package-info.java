/// Benchmarks of generated servers against Redis, etcd and MicroRaft.
///
/// `ServerSpeed` and `StoreComparison` are programs that run each system in turn, and print a
/// table in Markdown. `BuildComparison` alternates between two builds of Ironwright.
@NullMarked
package dev.ironwright.benchmarks.servers;

import org.jspecify.annotations.NullMarked;
