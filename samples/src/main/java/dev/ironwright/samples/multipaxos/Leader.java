package dev.ironwright.samples.multipaxos;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.HostId;

import java.util.Set;

/// The state of a Multi-Paxos leader. Each of its ballots covers all slots.
///
/// @param ballot the current ballot, or 0 before the first
/// @param promised the acceptors that have promised this ballot, during phase 1
/// @param votes the latest votes reported in their promises
/// @param next the next free slot, or 0 during phase 1
public record Leader(int ballot, Set<HostId> promised, Votes votes, int next) {

    static final Leader INITIAL = new Leader(0, Set.of(), Votes.NONE, 0);

    boolean leads() {
        return next > 0;
    }

    Leader startBallot(int newBallot) {
        return new Leader(newBallot, Set.of(), Votes.NONE, 0);
    }

    Leader recordPromise(HostId acceptor, Votes reportedVotes) {
        return new Leader(
                ballot, plus(promised, acceptor), votes.mergeNewestVotes(reportedVotes), 0);
    }

    /// Returns the leader in phase 2, having proposed for all slots before this one.
    Leader withNextSlot(int slot) {
        return new Leader(ballot, Set.of(), Votes.NONE, slot);
    }
}
