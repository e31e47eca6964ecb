package dev.ironwright.samples.ironrsl;

import static dev.ironwright.protocols.Values.replace;

import dev.ironwright.protocols.Copyable;
import dev.ironwright.protocols.Opaque;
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
        long logTruncationPoint)
        implements Copyable<Acceptor> {

    public Acceptor {
        votes = Persistent.copyOf(votes);
    }

    static Acceptor initial(int replicas) {
        return new Acceptor(new Ballot(0, 0), Map.of(), Collections.nCopies(replicas, 0L), 0);
    }

    /// Phase 1b.
    Acceptor withPromise(Ballot ballot) {
        return with(Acceptor::maxBal, ballot);
    }

    /// Phase 2b: a vote beyond the end of the log moves the log's beginning.
    Acceptor castVote(Message2a proposal, int maxLogLength) {
        long opn = proposal.opn();
        long truncationPoint = Math.max(logTruncationPoint, opn - maxLogLength + 1);
        var next = Persistent.copyOf(votes);
        if (logTruncationPoint <= opn) {
            next = next.plus(opn, new Vote(proposal.bal(), proposal.val()));
        }
        return withPromise(proposal.bal())
                .with(Acceptor::votes, next)
                .removeVotesBefore(truncationPoint);
    }

    /// Returns whether the log has room for a batch in slot `opn`. Later slots do not count,
    /// because they cannot be truncated before this one is decided.
    @Opaque
    public boolean hasRoomFor(RequestBatch batch, long opn, Parameters parameters) {
        long limit = parameters.maxLogBytes();
        // The number of slots already bounds small batches, which saves a scan of the log.
        if (limit == 0 || batch.bytes() <= limit / parameters.maxLogLength()) return true;
        // A hash of the slot selects about one scan for each sixteenth of the limit.
        long hash = (opn % Integer.MAX_VALUE * 0x9E3779B9L) & 0xFFFFFFFFL;
        if (batch.bytes() <= (hash * (limit / 16)) >> 32) return true;
        long total = 0;
        for (var vote : votes.entrySet()) {
            if (vote.getKey() < opn) total += vote.getValue().maxVal().bytes();
        }
        return total < limit;
    }

    /// Discards the votes for slots before `opn`.
    Acceptor truncateLog(long opn) {
        return opn <= logTruncationPoint ? this : removeVotesBefore(opn);
    }

    private Acceptor removeVotesBefore(long opn) {
        return with(Acceptor::votes, Persistent.entriesFrom(opn, votes))
                .with(Acceptor::logTruncationPoint, opn);
    }

    /// Records a replica's reported execution progress.
    Acceptor recordCheckpoint(int replica, long opn) {
        if (opn <= lastCheckpointedOperation.get(replica)) return this;
        return with(
                Acceptor::lastCheckpointedOperation,
                replace(lastCheckpointedOperation, replica, opn));
    }

    /// The slot that a quorum is known to have reached.
    @Opaque
    public long nthHighestCheckpoint(int n) {
        var sortedCheckpoints = new ArrayList<>(lastCheckpointedOperation);
        sortedCheckpoints.sort(Collections.reverseOrder());
        return sortedCheckpoints.get(n - 1);
    }
}
