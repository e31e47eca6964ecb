package dev.ironwright.samples.ironrsl;

import dev.ironwright.protocols.*;
import dev.ironwright.protocols.When;
import dev.ironwright.samples.ironrsl.ClientActions.*;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.RslMessage.*;
import dev.ironwright.samples.ironrsl.SchedulerActions.*;

/// Step constraints that bound the search. They are not part of the protocol.
public interface SearchLimits {

    /// Replicas that have stopped before the start do nothing.
    record StoppedReplicas(Change<Replica> replica, Bounds bounds) implements StepConstraint {
        @Override
        public boolean holds() {
            return !bounds.stopped().contains(replica.id().index());
        }

        @Override
        public String reason() {
            return "has crashed";
        }
    }

    /// Delivers 1a messages only to the replicas listed in `acceptors`.
    record Promising(Change<Replica> replica, Packet<Message1a> packet, Bounds bounds)
            implements StepConstraint {
        @Override
        public boolean holds() {
            return bounds.acceptors().contains(replica.id().index());
        }

        @Override
        public String reason() {
            return "is not an acceptor";
        }
    }

    /// Delivers 2a messages only to the replicas listed in `acceptors`.
    record Voting(Change<Replica> replica, Packet<Message2a> packet, Bounds bounds)
            implements StepConstraint {
        @Override
        public boolean holds() {
            return bounds.acceptors().contains(replica.id().index());
        }

        @Override
        public String reason() {
            return "is not an acceptor";
        }
    }

    /// Delivers votes only to the replicas listed in `learners`.
    record Learning(Change<Replica> replica, Packet<Message2b> packet, Bounds bounds)
            implements StepConstraint {
        @Override
        public boolean holds() {
            return bounds.learners().contains(replica.id().index());
        }

        @Override
        public String reason() {
            return "is not a learner";
        }
    }

    /// Limits proposals to the first `slots` log slots.
    record FewSlots(MaybeNominateValueAndSend2a action, Change<Replica> leader, Bounds bounds)
            implements StepConstraint {
        @Override
        public boolean holds() {
            return !bounds.hasReachedSlotLimit(leader.before());
        }

        @Override
        public String reason() {
            return "has reached the slot limit";
        }
    }

    /// Allows view timeouts only at the replicas listed in `timeouts`.
    record Timeouts(CheckForViewTimeout action, Change<Replica> replica, Bounds bounds)
            implements StepConstraint {
        @Override
        public boolean holds() {
            return bounds.timeouts().contains(replica.id().index());
        }

        @Override
        public String reason() {
            return "its view timeout is disabled";
        }
    }

    /// Limits the number of view changes to `viewChanges`.
    record FewViews(CheckForQuorumOfViewSuspicions action, Change<Replica> replica, Bounds bounds)
            implements StepConstraint {
        @Override
        public boolean holds() {
            return !bounds.isLastExploredView(replica.before().election().currentView());
        }

        @Override
        public String reason() {
            return "has reached the view change limit";
        }
    }

    /// Allows heartbeats only from the replicas listed in `heartbeats`.
    record Heartbeats(MaybeSendHeartbeat action, Change<Replica> replica, Bounds bounds)
            implements StepConstraint {
        @Override
        public boolean holds() {
            return bounds.heartbeats().contains(replica.id().index());
        }

        @Override
        public String reason() {
            return "its heartbeats are disabled";
        }
    }

    /// Prunes heartbeats that carry no new information.
    record IdleHeartbeats(MaybeSendHeartbeat action, Change<Replica> replica, Bounds bounds)
            implements StepConstraint {
        @Override
        public boolean holds() {
            return !bounds.isHeartbeatRedundant(replica.before());
        }

        @Override
        public String reason() {
            return "the heartbeat would change nothing";
        }
    }

    /// Limits the number of requests per client to `requests`.
    record FewRequests(SendRequest action, Change<Client> client, Bounds bounds)
            implements StepConstraint {
        @Override
        public boolean holds() {
            return client.before().seqno() < bounds.requests();
        }

        @Override
        public String reason() {
            return "has no request left";
        }
    }

    /// Delivers replies to clients only if `clientsListen` is set.
    record Listening(ReceiveReply action, Bounds bounds) implements StepConstraint {
        @Override
        public boolean holds() {
            return bounds.clientsListen();
        }

        @Override
        public String reason() {
            return "clients ignore replies";
        }
    }

    /// Advances the round-robin scheduler past an action that the bounds exclude.
    @Triggered(Trigger.AUTOMATIC)
    @When("scheduler=round_robin")
    record PassTurn(@In("skippableActions") int action, Bounds bounds)
            implements HostAction<Replica> {
        @Override
        public Outcome<Replica> step(Replica self, Local at) {
            if (self.nextActionIndex() != action) return skip("another action is scheduled");
            if (!bounds.excludesAction(action, self)) {
                return skip("no search limit disables the scheduled action");
            }
            return to(self.with(Replica::nextActionIndex, (action + 1) % Scheduling.ACTION_COUNT));
        }
    }
}
