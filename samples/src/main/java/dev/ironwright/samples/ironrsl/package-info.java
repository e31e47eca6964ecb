/// A model of IronRSL, IronFleet's Multi-Paxos replicated state machine library.
///
/// Replicas agree on batches of requests and execute them in order. This is a complete service
/// rather than a teaching sample, so read `multi-paxos` first. Then start with [Replica],
/// `MessageHandlers` and `SchedulerActions`. `README.md` describes the other files, and the
/// subpackage `lemmas` has the proofs.
@NullMarked
package dev.ironwright.samples.ironrsl;

import org.jspecify.annotations.NullMarked;
