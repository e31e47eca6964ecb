package dev.ironwright.samples.ironrsl;

import dev.ironwright.protocols.*;
import dev.ironwright.protocols.When;
import dev.ironwright.samples.ironrsl.Proposer.Phase;
import dev.ironwright.samples.ironrsl.RslMessage.*;

/// A replica's handlers for each message type. Together they are action 0 of IronFleet's
/// scheduler.
public interface MessageHandlers {

    /// The index of this action in the scheduler.
    int PROCESS_PACKET = 0;

    /// A replica resends the cached reply to a request that it has already executed.
    record ReplyFromCache(Parameters parameters) implements Receive<Replica, MessageRequest> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<MessageRequest> in, Local at) {
            return parameters.runIfScheduled(PROCESS_PACKET, self, () -> processPacket(self, in));
        }

        private Outcome<Replica> processPacket(Replica self, Packet<MessageRequest> in) {
            var cachedReply = self.executor().cachedReply(in.source(), in.message().seqno());
            if (cachedReply.isEmpty()) return skip("the reply is not cached");
            var retry = new Request(in.source(), in.message().seqno(), in.message().request());
            var reply = self.executor().app().replyToRetry(retry, cachedReply.get());
            return to(self).send(reply.client(), new MessageReply(reply.seqno(), reply.reply()));
        }
    }

    /// A replica records a client request, and queues it if it is the leader.
    record ProcessRequest(Parameters parameters) implements Receive<Replica, MessageRequest> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<MessageRequest> in, Local at) {
            return parameters.runIfScheduled(PROCESS_PACKET, self, () -> processPacket(self, in));
        }

        private Outcome<Replica> processPacket(Replica self, Packet<MessageRequest> in) {
            var message = in.message();
            var request =
                    new Request(
                            in.source(),
                            message.seqno(),
                            parameters.toLoggedRequest(message.request()));
            if (message.request().length() > parameters.maxRequestSize()) {
                return skip("the request is too large");
            }
            if (!self.election().hasRoomFor(request, parameters)) {
                return skip("the request queue is full");
            }
            var before = self.proposer();
            var next = before.processRequest(request, parameters);
            boolean wasQueued = next.requestQueue().size() > before.requestQueue().size();
            if (!wasQueued && next.equals(before)) return skip("already has this request");
            return to(self.with(Replica::proposer, next));
        }
    }

    /// Phase 1b: an acceptor promises a ballot that is higher than any it has promised.
    record Process1a(Parameters parameters) implements Receive<Replica, Message1a> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<Message1a> in, Local at) {
            return parameters.runIfScheduled(
                    PROCESS_PACKET, self, () -> processPacket(self, in, at));
        }

        private Outcome<Replica> processPacket(Replica self, Packet<Message1a> in, Local at) {
            var c = Constants.of(at, parameters);
            var acceptor = self.acceptor();
            var bal = in.message().bal();
            if (!c.isReplica(in.source())) return skip("the sender is not a replica");
            if (!acceptor.maxBal().isBefore(bal)) {
                return skip("has promised this ballot or a newer one");
            }
            long point = acceptor.logTruncationPoint();
            return to(self.with(Replica::acceptor, acceptor.withPromise(bal)))
                    .send(in.source(), new Message1b(bal, point, acceptor.votes()));
        }
    }

    /// A leader records a promise and truncates its log to the sender's truncation point.
    record Process1b(Parameters parameters) implements Receive<Replica, Message1b> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<Message1b> in, Local at) {
            return parameters.runIfScheduled(
                    PROCESS_PACKET, self, () -> processPacket(self, in, at));
        }

        private Outcome<Replica> processPacket(Replica self, Packet<Message1b> in, Local at) {
            var c = Constants.of(at, parameters);
            var proposer = self.proposer();
            var promise = in.message();
            if (!c.isReplica(in.source())) return skip("the sender is not a replica");
            if (!promise.bal().equals(proposer.maxBallotISent1a())) {
                return skip("the ballot is stale");
            }
            if (proposer.currentState() != Phase.PHASE_1) return skip("is not in phase 1");
            if (proposer.received1bPackets().containsKey(in.source())) {
                return skip("already has this promise");
            }
            var acceptor = self.acceptor().truncateLog(promise.logTruncationPoint());
            return to(
                    self.with(Replica::proposer, proposer.process1b(in.source(), promise))
                            .with(Replica::acceptor, acceptor));
        }
    }

    /// A replica requests a state transfer if it is behind the new leader's truncation point.
    @When("heartbeats || scheduler=round_robin")
    record ProcessStartingPhase2(Parameters parameters)
            implements Receive<Replica, StartingPhase2> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<StartingPhase2> in, Local at) {
            return parameters.runIfScheduled(
                    PROCESS_PACKET, self, () -> processPacket(self, in, at));
        }

        private Outcome<Replica> processPacket(Replica self, Packet<StartingPhase2> in, Local at) {
            var c = Constants.of(at, parameters);
            long point = in.message().logTruncationPoint();
            if (!c.isReplica(in.source())) return skip("the sender is not a replica");
            if (point <= self.executor().opsComplete()) return skip("needs no state transfer");
            return to(self).broadcast(c.replicas(), new AppStateRequest(in.message().bal(), point));
        }
    }

    /// Phase 2b: an acceptor votes, unless it has promised not to.
    record Process2a(Parameters parameters) implements Receive<Replica, Message2a> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<Message2a> in, Local at) {
            return parameters.runIfScheduled(
                    PROCESS_PACKET, self, () -> processPacket(self, in, at));
        }

        private Outcome<Replica> processPacket(Replica self, Packet<Message2a> in, Local at) {
            var c = Constants.of(at, parameters);
            var proposal = in.message();
            var vote = new Message2b(proposal.bal(), proposal.opn(), proposal.val());
            if (!c.isReplica(in.source())) return skip("the sender is not a replica");
            if (!self.acceptor().maxBal().isAtMost(proposal.bal())) {
                return skip("has promised a newer ballot");
            }
            if (proposal.opn() > parameters.maxIntegerVal()) {
                return skip("the slot number exceeds the configured maximum");
            }
            var acceptor = self.acceptor().castVote(proposal, parameters.maxLogLength());
            return to(self.with(Replica::acceptor, acceptor)).broadcast(c.replicas(), vote);
        }
    }

    /// A learner records a vote.
    record Process2b(Parameters parameters) implements Receive<Replica, Message2b> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<Message2b> in, Local at) {
            return parameters.runIfScheduled(
                    PROCESS_PACKET, self, () -> processPacket(self, in, at));
        }

        private Outcome<Replica> processPacket(Replica self, Packet<Message2b> in, Local at) {
            var c = Constants.of(at, parameters);
            var learner = self.learner();
            var vote = in.message();
            if (!self.executor().isUndecided(vote.opn())) {
                return skip("the slot is already decided");
            }
            if (!c.isReplica(in.source())) return skip("the sender is not a replica");
            if (vote.bal().isBefore(learner.maxBallotSeen())) return skip("the ballot is stale");
            if (learner.hasVote(in.source(), vote)) return skip("already has this vote");
            return to(self.with(Replica::learner, learner.process2b(in.source(), vote)));
        }
    }

    /// A replica sends its application state if it has reached the requested slot.
    @When("heartbeats")
    record ProcessAppStateRequest(Parameters parameters)
            implements Receive<Replica, AppStateRequest> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<AppStateRequest> in, Local at) {
            return parameters.runIfScheduled(
                    PROCESS_PACKET, self, () -> processPacket(self, in, at));
        }

        private Outcome<Replica> processPacket(Replica self, Packet<AppStateRequest> in, Local at) {
            var c = Constants.of(at, parameters);
            var executor = self.executor();
            var request = in.message();
            if (!c.isReplica(in.source())) return skip("the sender is not a replica");
            if (!executor.maxBalReflected().isAtMost(request.bal())) {
                return skip("has executed an operation from a ballot newer than the request's");
            }
            if (executor.opsComplete() < request.opn()) return skip("is behind the requested slot");
            return to(self).send(
                            in.source(),
                            new AppStateSupply(
                                    executor.maxBalReflected(),
                                    executor.opsComplete(),
                                    executor.app()));
        }
    }

    /// A lagging replica installs a transferred application state.
    @When("heartbeats")
    record ProcessAppStateSupply(Parameters parameters)
            implements Receive<Replica, AppStateSupply> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<AppStateSupply> in, Local at) {
            return parameters.runIfScheduled(
                    PROCESS_PACKET, self, () -> processPacket(self, in, at));
        }

        private Outcome<Replica> processPacket(Replica self, Packet<AppStateSupply> in, Local at) {
            var c = Constants.of(at, parameters);
            if (!c.isReplica(in.source())) return skip("the sender is not a replica");
            if (in.message().opn() <= self.executor().opsComplete()) return skip("is up to date");
            var next = self.installState(in.message());
            if (!parameters.catchesUpQuietly()) return to(next);
            return to(next.withElection(next.election().reflectTransferredState(next.executor())));
        }
    }

    /// A replica records a heartbeat's view, suspicion and execution progress. If it has fallen
    /// behind, it may request the sender's state.
    @When("heartbeats")
    record ProcessHeartbeat(@Now long clock, Parameters parameters)
            implements Receive<Replica, Heartbeat> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<Heartbeat> in, Local at) {
            return parameters.runIfScheduled(
                    PROCESS_PACKET, self, () -> processPacket(self, in, at));
        }

        private Outcome<Replica> processPacket(Replica self, Packet<Heartbeat> in, Local at) {
            var c = Constants.of(at, parameters);
            if (!c.isReplica(in.source())) return skip("the sender is not a replica");
            int sender = in.source().index();
            var next = self.processHeartbeat(sender, in.message(), clock, parameters);
            if (self.needsStateTransfer(
                            in.message(), parameters.catchesUpWithVotes() ? c.quorum() : 1)
                    && parameters.shouldRequestState(sender, c.replicas().size(), clock)) {
                var ballot = Ballot.max(in.message().bal(), self.learner().maxBallotSeen());
                var request = new AppStateRequest(ballot, in.message().opnCkpt());
                // With a short pause, the delays below would suppress all heartbeats.
                boolean isCatchUpPauseShort = parameters.catchUpPause() < 4 * c.replicas().size();
                if (!parameters.catchesUpQuietly() || isCatchUpPauseShort) {
                    return to(next).send(in.source(), request);
                }
                // Queued heartbeats arrive in a burst, and each request costs a copy of the state.
                // Delaying the next heartbeat records this request in the heartbeat timer.
                long heartbeatDueTime = parameters.boundedSum(clock, parameters.heartbeatPeriod());
                if (self.nextHeartbeatTime() <= heartbeatDueTime) {
                    long delayedHeartbeatTime =
                            parameters.boundedSum(heartbeatDueTime, parameters.heartbeatPeriod());
                    return to(next.with(Replica::nextHeartbeatTime, delayedHeartbeatTime))
                            .send(in.source(), request);
                }
            }
            if (next.equals(self)) return skip("the heartbeat changes nothing");
            return to(next);
        }
    }

    /// The scheduler's receive step finds no packet.
    @Triggered(Trigger.AUTOMATIC)
    @When("scheduler=round_robin")
    record ProcessNoPacket(@In("emptyReceives") int packets, Parameters parameters)
            implements HostAction<Replica> {
        @Override
        public Outcome<Replica> step(Replica self, Local at) {
            return parameters.runIfScheduled(
                    PROCESS_PACKET, self, () -> skip("has no packet to process"));
        }
    }
}
