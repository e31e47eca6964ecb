package dev.ironwright.samples.ironrsl;

import static dev.ironwright.protocols.Values.map;

import dev.ironwright.protocols.*;
import dev.ironwright.protocols.When;
import dev.ironwright.samples.ironrsl.Proposer.Phase;
import dev.ironwright.samples.ironrsl.RslMessage.*;

import java.util.ArrayList;
import java.util.Optional;

/// A replica's actions that need no packet, numbered 1 to 9 as in IronFleet's scheduler. Action
/// 0 is in [MessageHandlers].
public interface SchedulerActions {

    int ENTER_NEW_VIEW = 1;
    int ENTER_PHASE_2 = 2;
    int NOMINATE = 3;
    int TRUNCATE_LOG = 4;
    int DECIDE = 5;
    int EXECUTE = 6;
    int VIEW_TIMEOUT = 7;
    int VIEW_SUSPICIONS = 8;
    int HEARTBEAT = 9;

    /// Action 1: the leader of a new view starts its ballot.
    @Triggered(Trigger.AUTOMATIC)
    record MaybeEnterNewViewAndSend1a(Parameters parameters) implements HostAction<Replica> {
        @Override
        public Outcome<Replica> step(Replica self, Local at) {
            return parameters.runIfScheduled(ENTER_NEW_VIEW, self, () -> stepIfEnabled(self, at));
        }

        private Outcome<Replica> stepIfEnabled(Replica self, Local at) {
            var c = Constants.of(at, parameters);
            var proposer = self.proposer();
            var view = self.election().currentView();
            if (!c.isLeaderOf(view)) return skip("does not lead the view");
            if (!proposer.maxBallotISent1a().isBefore(view)) return skip("has already sent 1a");
            return to(self.with(Replica::proposer, proposer.enterNewView()))
                    .broadcast(c.replicas(), new Message1a(view));
        }
    }

    /// Action 2: a quorum has promised, and the leader starts to propose.
    @Triggered(Trigger.AUTOMATIC)
    record MaybeEnterPhase2(Parameters parameters) implements HostAction<Replica> {
        @Override
        public Outcome<Replica> step(Replica self, Local at) {
            return parameters.runIfScheduled(ENTER_PHASE_2, self, () -> stepIfEnabled(self, at));
        }

        private Outcome<Replica> stepIfEnabled(Replica self, Local at) {
            var c = Constants.of(at, parameters);
            var proposer = self.proposer();
            if (proposer.currentState() != Phase.PHASE_1) return skip("is not in phase 1");
            if (!proposer.hasQuorumOf1bs(c)) return skip("no quorum has promised");
            long truncationPoint = self.acceptor().logTruncationPoint();
            return to(self.with(Replica::proposer, proposer.enterPhase2(truncationPoint)))
                    .broadcast(
                            c.replicas(),
                            new StartingPhase2(proposer.maxBallotISent1a(), truncationPoint));
        }
    }

    /// Action 3: the leader proposes for the next slot. It uses the batch reported in the
    /// promises, if any. Otherwise it proposes a new batch once that is full, has timed out or
    /// must fill a gap.
    @Triggered(Trigger.AUTOMATIC)
    record MaybeNominateValueAndSend2a(@Now long clock, Parameters parameters)
            implements HostAction<Replica> {
        @Override
        public Outcome<Replica> step(Replica self, Local at) {
            return parameters.runIfScheduled(NOMINATE, self, () -> stepIfEnabled(self, at));
        }

        private Outcome<Replica> stepIfEnabled(Replica self, Local at) {
            var c = Constants.of(at, parameters);
            var proposer = self.proposer();
            long opn = proposer.nextOperationNumberToPropose();
            if (proposer.currentState() != Phase.PHASE_2) return skip("is not in phase 2");
            if (!self.election().currentView().equals(proposer.maxBallotISent1a())) {
                return skip("its ballot is not the current view");
            }
            if (!proposer.hasQuorumOf1bs(c)) return skip("no quorum has promised");
            if (!proposer.isAfterLogTruncationPoint()) return skip("the slot was truncated");
            long end =
                    parameters.boundedSum(
                            self.acceptor().logTruncationPoint(), parameters.maxLogLength());
            if (opn >= end) return skip("the log is full");
            if (opn >= parameters.maxIntegerVal()) return skip("has reached the maximum slot");
            return nominate(self, c);
        }

        private Outcome<Replica> nominate(Replica self, Constants c) {
            var proposer = self.proposer();
            var reportedBatch = proposer.existingProposal();
            if (reportedBatch.isPresent())
                return propose(self, proposer.advancingSlot(), reportedBatch.get(), c);
            if (proposer.existVotesAfterNextSlot() || proposer.isBatchDue(clock, parameters)) {
                var batch = proposer.nextBatch(parameters).limitToBytes(parameters.maxBatchBytes());
                if (!self.acceptor()
                        .hasRoomFor(batch, proposer.nextOperationNumberToPropose(), parameters)) {
                    return skip("the log has reached its byte limit");
                }
                return propose(self, proposer.nominateNewValue(batch, clock, parameters), batch, c);
            }
            if (!proposer.needsTimer()) return skip("no request batch is ready");
            return to(self.with(Replica::proposer, proposer.startBatchTimer(clock, parameters)));
        }

        private Outcome<Replica> propose(
                Replica self, Proposer next, RequestBatch batch, Constants c) {
            long opn = self.proposer().nextOperationNumberToPropose();
            return to(self.with(Replica::proposer, next))
                    .broadcast(c.replicas(), new Message2a(next.maxBallotISent1a(), opn, batch));
        }
    }

    /// Action 4: a replica truncates its log to the slot that a quorum is known to have
    /// reached.
    @Triggered(Trigger.AUTOMATIC)
    @When("heartbeats || scheduler=round_robin")
    record TruncateLogBasedOnCheckpoints(Parameters parameters) implements HostAction<Replica> {
        @Override
        public Outcome<Replica> step(Replica self, Local at) {
            return parameters.runIfScheduled(TRUNCATE_LOG, self, () -> stepIfEnabled(self, at));
        }

        private Outcome<Replica> stepIfEnabled(Replica self, Local at) {
            var c = Constants.of(at, parameters);
            long opn = self.acceptor().nthHighestCheckpoint(c.quorum());
            if (opn <= self.acceptor().logTruncationPoint()) return skip("nothing to truncate");
            var learner =
                    self.learner()
                            .evictSlotsOverByteLimit(opn, parameters.maxLearnerBacklogBytes());
            return to(
                    self.with(Replica::acceptor, self.acceptor().truncateLog(opn))
                            .with(Replica::learner, learner));
        }
    }

    /// Action 5: a quorum has voted for a batch in the next slot, which is hereby decided.
    @Triggered(Trigger.AUTOMATIC)
    record MaybeMakeDecision(Parameters parameters) implements HostAction<Replica> {
        @Override
        public Outcome<Replica> step(Replica self, Local at) {
            return parameters.runIfScheduled(DECIDE, self, () -> stepIfEnabled(self, at));
        }

        private Outcome<Replica> stepIfEnabled(Replica self, Local at) {
            var c = Constants.of(at, parameters);
            var executor = self.executor();
            if (executor.nextOpToExecute().isPresent()) return skip("the slot is already decided");
            var tuple = self.learner().learnerTupleAt(executor.opsComplete());
            if (tuple.isEmpty()) return skip("has no vote for the next slot");
            int votes = tuple.get().received2bMessageSenders().size();
            if (votes < c.quorum()) return skip("no quorum has voted");
            var batch = tuple.get().candidateLearnedValue();
            var nextExecutor = executor.recordDecision(batch, self.learner().maxBallotSeen());
            return to(self.with(Replica::executor, nextExecutor));
        }
    }

    /// Action 6: a decided batch is executed and its requests are answered.
    @Triggered(Trigger.AUTOMATIC)
    record MaybeExecute(Parameters parameters) implements HostAction<Replica> {
        @Override
        public Outcome<Replica> step(Replica self, Local at) {
            return parameters.runIfScheduled(EXECUTE, self, () -> stepIfEnabled(self));
        }

        private Outcome<Replica> stepIfEnabled(Replica self) {
            var next = self.executor().nextOpToExecute();
            if (next.isEmpty()) return skip("the next slot is not decided");
            if (self.executor().opsComplete() >= parameters.maxIntegerVal()) {
                return skip("has reached the maximum slot");
            }
            var execution = self.executor().execute(next.get());
            var caches =
                    parameters.possibleReplyCaches(
                            self.executor().replyCache(), execution.replies());
            return oneOf(
                    map(
                            caches,
                            cache ->
                                    sendReplies(
                                            self.applyExecutedBatch(execution), cache, execution)));
        }

        private Outcome.Move<Replica> sendReplies(
                Replica next, ReplyCache cache, Executor.Executed execution) {
            var replySends = new ArrayList<Outcome.Send>();
            for (var reply : execution.replies()) {
                var replyMessage = new MessageReply(reply.seqno(), reply.reply());
                replySends.add(new Outcome.Send(reply.client(), replyMessage));
            }
            var executor = next.executor().with(Executor::replyCache, cache);
            return new Outcome.Move<>(
                    next.with(Replica::executor, executor), replySends, Optional.empty());
        }
    }

    /// Action 7: on a view timeout, a replica suspects the leader if a request is overdue, and
    /// restarts the timer.
    @Triggered(Trigger.TIMEOUT)
    @When("timeouts")
    record CheckForViewTimeout(@Now long clock, Parameters parameters)
            implements HostAction<Replica> {
        @Override
        public Outcome<Replica> step(Replica self, Local at) {
            return parameters.runIfScheduled(VIEW_TIMEOUT, self, () -> stepIfEnabled(self, at));
        }

        private Outcome<Replica> stepIfEnabled(Replica self, Local at) {
            var election = self.election();
            if (clock < election.epochEndTime()) return skip("the view has not timed out");
            if (parameters.restsWhenIdle() && election.pendingRequests().isEmpty()) {
                return skip("no request is pending");
            }
            if (parameters.catchesUp() && parameters.catchesUpQuietly() && self.isBehindTheLog()) {
                // The transfer may need a new view, and the view change may need this replica.
                boolean isViewSuspected = !election.currentViewSuspectors().isEmpty();
                if (!isViewSuspected || !parameters.joinsSuspicion()) {
                    return skip("needs a state transfer first");
                }
            }
            return election.requestsReceivedPrevEpochs().isEmpty()
                    ? to(self.withElection(election.resetEpoch(clock, parameters)))
                    : to(
                            self.withElection(
                                    election.suspectCurrentView(at.index(), clock, parameters)));
        }
    }

    /// Action 8: a quorum suspects the view, and the replica enters the next one.
    @Triggered(Trigger.AUTOMATIC)
    @When("viewChanges")
    record CheckForQuorumOfViewSuspicions(@Now long clock, Parameters parameters)
            implements HostAction<Replica> {
        @Override
        public Outcome<Replica> step(Replica self, Local at) {
            return parameters.runIfScheduled(VIEW_SUSPICIONS, self, () -> stepIfEnabled(self, at));
        }

        private Outcome<Replica> stepIfEnabled(Replica self, Local at) {
            var c = Constants.of(at, parameters);
            var election = self.election();
            if (election.currentViewSuspectors().size() < c.quorum()) {
                return skip("no quorum suspects the view");
            }
            if (election.currentView().seqno() >= parameters.maxIntegerVal()) {
                return skip("has reached the maximum view");
            }
            return to(
                    self.withElection(
                            election.enterNextView(c.replicas().size(), clock, parameters)));
        }
    }

    /// Action 9: a replica broadcasts a heartbeat.
    @Triggered(Trigger.AUTOMATIC)
    @When("heartbeats")
    record MaybeSendHeartbeat(@Now @In("heartbeatTimes") long clock, Parameters parameters)
            implements HostAction<Replica> {
        @Override
        public Outcome<Replica> step(Replica self, Local at) {
            return parameters.runIfScheduled(HEARTBEAT, self, () -> stepIfEnabled(self, at));
        }

        private Outcome<Replica> stepIfEnabled(Replica self, Local at) {
            var c = Constants.of(at, parameters);
            if (clock < self.nextHeartbeatTime()) return skip("no heartbeat is due");
            long next = parameters.boundedSum(clock, parameters.heartbeatPeriod());
            return to(self.with(Replica::nextHeartbeatTime, next))
                    .broadcast(c.replicas(), self.heartbeat(at.index()));
        }
    }
}
