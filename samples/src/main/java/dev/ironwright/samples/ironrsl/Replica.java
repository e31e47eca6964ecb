package dev.ironwright.samples.ironrsl;

import dev.ironwright.protocols.Copyable;
import dev.ironwright.protocols.Local;
import dev.ironwright.samples.ironrsl.RslMessage.AppStateSupply;
import dev.ironwright.samples.ironrsl.RslMessage.Heartbeat;

/// The state of an IronRSL replica: proposer, acceptor, learner, executor and heartbeat timer.
///
/// @param nextActionIndex the round-robin position; always 0 with [Scheduling#FREE]
public record Replica(
        long nextHeartbeatTime,
        Proposer proposer,
        Acceptor acceptor,
        Learner learner,
        Executor executor,
        int nextActionIndex)
        implements Copyable<Replica> {

    static Replica initial(Local at, Parameters parameters) {
        return new Replica(
                0,
                Proposer.initial(at.index(), parameters),
                Acceptor.initial(at.role().size()),
                Learner.initial(),
                Executor.initial(parameters.initialState()),
                0);
    }

    /// Its own index: it leads all ballots that it starts.
    int index() {
        return proposer.maxBallotISent1a().proposerId();
    }

    public Election election() {
        return proposer.electionState();
    }

    Replica withElection(Election next) {
        return with(Replica::proposer, proposer.withElection(next));
    }

    Heartbeat heartbeat(int myIndex) {
        return new Heartbeat(
                election().currentView(),
                election().currentViewSuspectors().contains(myIndex),
                executor.opsComplete());
    }

    Replica processHeartbeat(int sender, Heartbeat heartbeat, long clock, Parameters parameters) {
        return withElection(election().processHeartbeat(sender, heartbeat, clock, parameters))
                .with(Replica::acceptor, acceptor.recordCheckpoint(sender, heartbeat.opnCkpt()));
    }

    /// Returns true if it needs a state transfer: its next slot is truncated and it has fewer
    /// than the given number of votes for it.
    boolean needsStateTransfer(Heartbeat heartbeat, int votes) {
        long next = executor.opsComplete();
        return next < heartbeat.opnCkpt()
                && isBehindTheLog()
                && executor.nextOpToExecute().isEmpty()
                && learner.learnerTupleAt(next)
                        .filter(tuple -> tuple.received2bMessageSenders().size() >= votes)
                        .isEmpty();
    }

    /// Returns true if a quorum has executed a slot that this replica has not.
    public boolean isBehindTheLog() {
        return executor.opsComplete() < acceptor.logTruncationPoint();
    }

    /// Discards the votes and pending requests of an executed batch.
    Replica applyExecutedBatch(Executor.Executed execution) {
        var app = execution.executor().app();
        return with(Replica::executor, execution.executor())
                .with(Replica::proposer, proposer.pruneExecutedSeqnos(app, execution.batch()))
                .withElection(election().reflectExecutedRequestBatch(execution.batch()))
                .with(Replica::learner, learner.forgetDecision(executor.opsComplete()));
    }

    /// Installs a transferred state, and discards the votes for the slots that it covers.
    Replica installState(AppStateSupply supply) {
        return with(Replica::learner, learner.forgetOperationsBefore(supply.opn()))
                .with(Replica::executor, executor.installState(supply));
    }
}
