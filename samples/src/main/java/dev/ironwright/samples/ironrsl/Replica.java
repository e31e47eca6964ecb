package dev.ironwright.samples.ironrsl;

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
        int nextActionIndex) {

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

    Election election() {
        return proposer.electionState();
    }

    Replica with(Proposer next) {
        return new Replica(nextHeartbeatTime, next, acceptor, learner, executor, nextActionIndex);
    }

    Replica with(Election next) {
        return with(proposer.with(next));
    }

    Replica with(Acceptor next) {
        return new Replica(nextHeartbeatTime, proposer, next, learner, executor, nextActionIndex);
    }

    Replica with(Learner next) {
        return new Replica(nextHeartbeatTime, proposer, acceptor, next, executor, nextActionIndex);
    }

    Replica with(Executor next) {
        return new Replica(nextHeartbeatTime, proposer, acceptor, learner, next, nextActionIndex);
    }

    Replica nextHeartbeatAt(long time) {
        return new Replica(time, proposer, acceptor, learner, executor, nextActionIndex);
    }

    Replica atAction(int index) {
        return new Replica(nextHeartbeatTime, proposer, acceptor, learner, executor, index);
    }

    Heartbeat heartbeat(int myIndex) {
        return new Heartbeat(
                election().currentView(),
                election().currentViewSuspectors().contains(myIndex),
                executor.opsComplete());
    }

    Replica hearingHeartbeat(int sender, Heartbeat heartbeat, long clock, Parameters parameters) {
        return with(election().processHeartbeat(sender, heartbeat, clock, parameters))
                .with(acceptor.hearingCheckpoint(sender, heartbeat.opnCkpt()));
    }

    /// Returns true if it needs a state transfer: its next slot is truncated and it has fewer
    /// than the given number of votes for it.
    boolean misses(Heartbeat heartbeat, int votes) {
        long next = executor.opsComplete();
        return next < heartbeat.opnCkpt()
                && next < acceptor.logTruncationPoint()
                && executor.nextOpToExecute().isEmpty()
                && learner.tuple(next)
                        .filter(tuple -> tuple.received2bMessageSenders().size() >= votes)
                        .isEmpty();
    }

    /// A batch was executed: its slot and its requests need no more attention.
    Replica having(Executor.Executed executed) {
        var app = executed.executor().app();
        return with(executed.executor())
                .with(proposer.leavingTo(app, executed.batch()))
                .with(election().reflectExecutedRequestBatch(executed.batch()))
                .with(learner.forgetDecision(executor.opsComplete()));
    }

    /// Another replica's state makes the votes for the slots before superfluous.
    Replica adopting(AppStateSupply supply) {
        return with(learner.forgetOperationsBefore(supply.opn())).with(executor.adopting(supply));
    }
}
