/// Single-decree Paxos.
///
/// Hosts agree on one value, although some may stop and packets may be lost. Start with
/// [Paxos], which has the actions and explains why they are safe. `PaxosClaims` has the
/// claims, `ConsensusSpec` the specification, and `PaxosLemmas` the proof.
@NullMarked
package dev.ironwright.samples.paxos;

import org.jspecify.annotations.NullMarked;
