package dev.ironwright.samples.ironrsl;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.Proposer.Phase;
import dev.ironwright.samples.ironrsl.RslMessage.*;

/// Reachability goals that show each IronRSL feature is exercised when the bounds allow it.
public interface Goals {

    /// A request is executed and answered.
    @When("hasRequests")
    record RequestIsAnswered(Packet<MessageReply> reply) implements Reachable {
        @Override
        public boolean holds() {
            return true;
        }
    }

    /// A client has received replies to all its requests.
    @When("clientsListen")
    record ClientKnowsAllAnswers(At<Client> client, Bounds bounds) implements Reachable {
        @Override
        public boolean holds() {
            return client.state().answered().size() == bounds.requests();
        }
    }

    /// Two requests are executed as one batch.
    @When("canBatchRequests")
    record BatchOfTwoIsDecided(At<Replica> replica) implements Reachable {
        @Override
        public boolean holds() {
            return replica.state().executor().nextOpToExecute().stream()
                    .anyMatch(next -> next.v().requests().size() == 2);
        }
    }

    /// A leader is delaying a request in order to fill a batch.
    @When("canBatchRequests")
    record BatchTimerRuns(At<Replica> replica) implements Reachable {
        @Override
        public boolean holds() {
            return replica.state().proposer().incompleteBatchTimer().isPresent();
        }
    }

    /// An acceptor has truncated its log to the slot that a quorum has reached.
    @When("canTruncateLog")
    record LogIsTruncatedByCheckpoints(At<Replica> replica, Bounds bounds) implements Reachable {
        @Override
        public boolean holds() {
            var acceptor = replica.state().acceptor();
            return acceptor.logTruncationPoint() > 0
                    && acceptor.votes().isEmpty()
                    && acceptor.nthHighestCheckpoint(bounds.quorum())
                            == acceptor.logTruncationPoint();
        }
    }

    /// After a truncation the leader proposes for a slot that did not fit into the log before.
    @When("canAdvanceLogWindow")
    record WindowMoves(Packet<Message2a> proposal, Bounds bounds) implements Reachable {
        @Override
        public boolean holds() {
            return proposal.message().opn() >= bounds.parameters().maxLogLength();
        }
    }

    /// A leader has queued requests but no free log slot.
    @When("canFillLog")
    record LogIsFull(At<Replica> replica, Bounds bounds) implements Reachable {
        @Override
        public boolean holds() {
            var proposer = replica.state().proposer();
            long begin = replica.state().acceptor().logTruncationPoint();
            return proposer.currentState() == Phase.PHASE_2
                    && proposer.nextOperationNumberToPropose()
                            == begin + bounds.parameters().maxLogLength()
                    && !proposer.requestQueue().isEmpty();
        }
    }

    /// A replica suspects the view, and no quorum does.
    @When("canViewTimeOut")
    record SuspicionWithoutQuorum(At<Replica> replica) implements Reachable {
        @Override
        public boolean holds() {
            return replica.state().election().currentViewSuspectors().size() == 1;
        }
    }

    /// Replica 1 leads, in phase 2.
    @When("canChangeViews")
    record ReplicaOneLeads(At<Replica> replica) implements Reachable {
        @Override
        public boolean holds() {
            return replica.id().index() == 1
                    && replica.state().proposer().currentState() == Phase.PHASE_2;
        }
    }

    /// Two replicas lead at once, each in the view that it knows.
    @When("canChangeViews")
    record TwoLeadersAtOnce(At<Replica> one, At<Replica> other) implements Reachable {
        @Override
        public boolean holds() {
            return one.id().compareTo(other.id()) < 0
                    && one.state().proposer().currentState() == Phase.PHASE_2
                    && other.state().proposer().currentState() == Phase.PHASE_2;
        }
    }

    /// A new leader proposes the same batch for a slot as an earlier leader did.
    @When("canChangeViews")
    record VoteIsCarriedOver(Packet<Message2a> older, Packet<Message2a> newer)
            implements Reachable {
        @Override
        public boolean holds() {
            return older.message().bal().isBefore(newer.message().bal())
                    && older.message().opn() == newer.message().opn()
                    && older.message().val().equals(newer.message().val())
                    && !newer.message().val().requests().isEmpty();
        }
    }

    /// A view change has doubled the view timeout.
    @When("canChangeViews")
    record TimeoutDoubles(At<Replica> replica, Bounds bounds) implements Reachable {
        @Override
        public boolean holds() {
            return replica.state().election().epochLength()
                    == 2 * bounds.parameters().baselineViewTimeoutPeriod();
        }
    }

    /// The view timeout has returned to its baseline after a view change.
    @When("canChangeViews")
    record TimeoutIsReset(At<Replica> replica, Bounds bounds) implements Reachable {
        @Override
        public boolean holds() {
            var election = replica.state().election();
            return election.epochLength() == bounds.parameters().baselineViewTimeoutPeriod()
                    && new Ballot(1, 0).isBefore(election.currentView());
        }
    }

    /// A leader fills a gap in the log with a no-op.
    @When("canLeaveLogGaps")
    record GapIsFilledByNoOp(Packet<Message2a> proposal) implements Reachable {
        @Override
        public boolean holds() {
            return proposal.message().val().requests().isEmpty();
        }
    }

    /// A lagging replica has caught up by state transfer instead of executing requests.
    @When("canTransferState")
    record StateIsTransferred(Packet<AppStateSupply> supply, At<Replica> replica)
            implements Reachable {
        @Override
        public boolean holds() {
            var executor = replica.state().executor();
            return supply.destination().equals(replica.id())
                    && executor.app().equals(supply.message().app())
                    && executor.opsComplete() == supply.message().opn()
                    && executor.replyCache().replies().isEmpty();
        }
    }

    /// A replica replies to a request from its reply cache.
    @When("watchCache")
    record CachedReplyIsSent(Observer observer) implements Reachable {
        @Override
        public boolean holds() {
            return observer.cachedReplySent();
        }
    }

    /// A replica has executed a request whose reply is not in its cache.
    @When("cacheForgets")
    record ReplyIsForgotten(At<Replica> replica, Packet<MessageReply> reply) implements Reachable {
        @Override
        public boolean holds() {
            return reply.source().equals(replica.id())
                    && replica.state().executor().replyCache().replies().isEmpty();
        }
    }

    /// A request is executed twice, which the specification allows.
    @When("canExecuteTwice")
    record RequestIsExecutedTwice(At<Replica> replica, Bounds bounds) implements Reachable {
        @Override
        public boolean holds() {
            return replica.state().executor().app() instanceof Application.Counter(long value)
                    && value > (long) bounds.clients() * bounds.requests();
        }
    }
}
