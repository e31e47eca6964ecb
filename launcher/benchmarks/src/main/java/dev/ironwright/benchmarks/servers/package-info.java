/// Benchmarks of generated servers against Redis, etcd and MicroRaft.
@NullMarked
package dev.ironwright.benchmarks.servers;

import org.jspecify.annotations.NullMarked;
