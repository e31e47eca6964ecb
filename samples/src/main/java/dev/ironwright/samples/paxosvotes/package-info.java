/// Paxos as Lamport specified it, without hosts for proposers and learners.
///
/// One host leads all ballots, and reads the responses directly from its inbox. Start with the
/// actions `Phase1a` to `Phase2b` in [PaxosVotes].
@NullMarked
package dev.ironwright.samples.paxosvotes;

import org.jspecify.annotations.NullMarked;
