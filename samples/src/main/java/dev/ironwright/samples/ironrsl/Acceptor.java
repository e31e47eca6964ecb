package dev.ironwright.samples.ironrsl;

import dev.ironwright.samples.ironrsl.RslMessage.Message2a;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/// The Paxos acceptor of a replica. It discards votes for slots that a quorum has executed.
///
/// @param maxBal the highest ballot promised
/// @param votes the latest vote for each slot in the log
/// @param lastCheckpointedOperation the number of slots each replica is known to have executed
/// @param logTruncationPoint the first slot in the log
public record Acceptor(
        Ballot maxBal,
        Map<Long, Vote> votes,
        List<Long> lastCheckpointedOperation,
        long logTruncationPoint) {

    public Acceptor {
        votes = Persistent.copyOf(votes);
        lastCheckpointedOperation = List.copyOf(lastCheckpointedOperation);
    }

    static Acceptor initial(int replicas) {
        return new Acceptor(new Ballot(0, 0), Map.of(), Collections.nCopies(replicas, 0L), 0);
    }

    /// Phase 1b.
    Acceptor promising(Ballot ballot) {
        return new Acceptor(ballot, votes, lastCheckpointedOperation, logTruncationPoint);
    }

    /// Phase 2b: a vote beyond the end of the log moves the log's beginning.
    Acceptor voting(Message2a proposal, int maxLogLength) {
        long opn = proposal.opn();
        long point = Math.max(logTruncationPoint, opn - maxLogLength + 1);
        var next = Persistent.copyOf(votes);
        if (logTruncationPoint <= opn) {
            next = next.plus(opn, new Vote(proposal.bal(), proposal.val()));
        }
        return new Acceptor(proposal.bal(), next, lastCheckpointedOperation, point)
                .forgettingVotesBefore(point);
    }

    /// Discards the votes for slots before `opn`.
    Acceptor truncateLog(long opn) {
        return opn <= logTruncationPoint ? this : forgettingVotesBefore(opn);
    }

    private Acceptor forgettingVotesBefore(long opn) {
        return new Acceptor(maxBal, Persistent.from(opn, votes), lastCheckpointedOperation, opn);
    }

    /// Records a replica's reported execution progress.
    Acceptor hearingCheckpoint(int replica, long opn) {
        var next = new ArrayList<>(lastCheckpointedOperation);
        next.set(replica, Math.max(next.get(replica), opn));
        return new Acceptor(maxBal, votes, next, logTruncationPoint);
    }

    /// The slot that a quorum is known to have reached.
    long nthHighestCheckpoint(int n) {
        var highestFirst = new ArrayList<>(lastCheckpointedOperation);
        highestFirst.sort(Collections.reverseOrder());
        return highestFirst.get(n - 1);
    }
}
