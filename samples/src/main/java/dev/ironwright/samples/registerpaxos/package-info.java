/// A write-once register replicated with Paxos.
///
/// Servers run Paxos to decide the first write, and the clients' history is checked for
/// linearizability. Read the sample `paxos` first, and then the claim `OneCopy` in
/// [RegisterPaxos].
@NullMarked
package dev.ironwright.samples.registerpaxos;

import org.jspecify.annotations.NullMarked;
