/// A write-once register replicated with Paxos.
@NullMarked
package dev.ironwright.samples.registerpaxos;

import org.jspecify.annotations.NullMarked;
