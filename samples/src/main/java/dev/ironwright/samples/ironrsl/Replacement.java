package dev.ironwright.samples.ironrsl;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Local;
import dev.ironwright.samples.ironrsl.RslMessage.Message2b;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Reports a replica's role to operators, and rebuilds a replica that lost its disk. This is an
/// addition to IronFleet's protocol.
public final class Replacement {

    private Replacement() {}

    static boolean isLeader(Replica replica) {
        return replica.proposer().currentState() == Proposer.Phase.PHASE_2;
    }

    static long appliedIndex(Replica replica) {
        return replica.executor().opsComplete();
    }

    static Object appliedState(Replica replica) {
        return replica.executor().app();
    }

    /// A replica suspects its leader only while a request is waiting.
    static boolean defersElection(Replica replica) {
        return replica.election().requestsReceivedThisEpoch().isEmpty()
                && replica.election().requestsReceivedPrevEpochs().isEmpty();
    }

    /// Returns a replica that honours every promise and vote that a survivor may have counted, and
    /// that never leads an earlier ballot again.
    public static Optional<Replica> rebuild(
            Replica initial, Map<HostId, Replica> survivors, Local at) {
        var executor = initial.executor();
        var view = initial.election().currentView();
        var promisedBallot = initial.acceptor().maxBal();
        long truncationPoint = 0;
        for (var survivor : survivors.values()) {
            if (survivor.executor().opsComplete() > executor.opsComplete()) {
                executor = survivor.executor();
            }
            view = Ballot.max(view, survivor.election().currentView());
            promisedBallot = Ballot.max(promisedBallot, survivor.acceptor().maxBal());
            promisedBallot = Ballot.max(promisedBallot, survivor.proposer().maxBallotISent1a());
            truncationPoint = Math.max(truncationPoint, survivor.acceptor().logTruncationPoint());
        }
        if (2 * survivors.size() <= at.role().size() || truncationPoint > executor.opsComplete()) {
            return Optional.empty();
        }
        var acceptor =
                initial.acceptor()
                        .withPromise(promisedBallot)
                        .with(Acceptor::votes, newestVotes(survivors))
                        .truncateLog(truncationPoint);
        var learner = mergedLearner(survivors).forgetOperationsBefore(executor.opsComplete());
        var proposer = idleProposer(initial, promisedBallot, Ballot.max(view, promisedBallot));
        return Optional.of(
                initial.with(Replica::executor, executor)
                        .with(Replica::acceptor, acceptor)
                        .with(Replica::learner, learner)
                        .with(Replica::proposer, proposer));
    }

    /// Returns a replica of a new group, whose initial state is the most advanced of the old group.
    /// A replica replies only after it has executed a request, so that state has every
    /// acknowledged one.
    public static Optional<Replica> resize(
            Replica initial, Map<HostId, Replica> replicas, Local at) {
        var source = replicas.values().iterator().next().executor();
        for (var replica : replicas.values()) {
            if (replica.executor().opsComplete() > source.opsComplete()) {
                source = replica.executor();
            }
        }
        return Optional.of(initial.with(Replica::executor, Executor.initial(source.app())));
    }

    /// Returns the newest vote per log index, from the surviving acceptors and learners.
    private static Map<Long, Vote> newestVotes(Map<HostId, Replica> survivors) {
        var votes = new TreeMap<Long, Vote>();
        for (var survivor : survivors.values()) {
            survivor.acceptor().votes().forEach((opn, vote) -> keepNewerVote(votes, opn, vote));
            for (var slot : survivor.learner().unexecutedLearnerState().entrySet()) {
                var batch = slot.getValue().candidateLearnedValue();
                keepNewerVote(
                        votes, slot.getKey(), new Vote(survivor.learner().maxBallotSeen(), batch));
            }
        }
        return votes;
    }

    private static void keepNewerVote(Map<Long, Vote> votes, long opn, Vote vote) {
        votes.merge(opn, vote, (a, b) -> a.maxValueBal().isBefore(b.maxValueBal()) ? b : a);
    }

    /// Merges the surviving learners' votes for undecided log entries, which are not resent.
    private static Learner mergedLearner(Map<HostId, Replica> survivors) {
        var learner = Learner.initial();
        for (var survivor : survivors.values()) {
            var ballot = survivor.learner().maxBallotSeen();
            if (ballot.isBefore(learner.maxBallotSeen())) continue;
            for (var slot : survivor.learner().unexecutedLearnerState().entrySet()) {
                var vote =
                        new Message2b(
                                ballot, slot.getKey(), slot.getValue().candidateLearnedValue());
                for (var sender : slot.getValue().received2bMessageSenders()) {
                    learner = learner.process2b(sender, vote);
                }
            }
        }
        return learner;
    }

    /// Creates a proposer that is not the leader and will only use ballots above `promisedBallot`.
    private static Proposer idleProposer(Replica initial, Ballot promisedBallot, Ballot view) {
        long seqno =
                promisedBallot.seqno() - (promisedBallot.proposerId() < initial.index() ? 1 : 0);
        var election =
                new Election(
                        view, Set.of(), 0, initial.election().epochLength(), List.of(), List.of());
        return new Proposer(
                Proposer.Phase.NOT_LEADER,
                List.of(),
                new Ballot(Math.max(0, seqno), initial.index()),
                0,
                Map.of(),
                Map.of(),
                Optional.empty(),
                election);
    }
}
