package dev.ironwright.samples.multipaxos;

import dev.ironwright.protocols.Message;
import dev.ironwright.samples.multipaxos.Votes.Command;

/// The messages of Multi-Paxos.
public sealed interface PaxosMessage extends Message {

    /// Phase 1a: requests a promise, for all slots, to reject lower ballots.
    record Prepare(int ballot) implements PaxosMessage {}

    /// Phase 1b: a promise, with the acceptor's last vote in each slot.
    record Promise(int ballot, Votes votes) implements PaxosMessage {}

    /// Phase 2a: proposes a command for a slot.
    record Accept(int ballot, int slot, Command command) implements PaxosMessage {}

    /// Phase 2b: a vote for a command in a slot.
    record Accepted(int ballot, int slot, Command command) implements PaxosMessage {}
}
