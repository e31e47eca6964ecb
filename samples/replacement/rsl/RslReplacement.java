import dev.ironwright.protocols.*;
import dev.ironwright.samples.ironrsl.*;
import dev.ironwright.samples.ironrsl.IronRsl.Bounds;
import dev.ironwright.samples.ironrsl.RslMessage.*;

import java.util.*;

/// IronRSL, in which a replica loses its disk and `cluster replace` rebuilds it.
///
/// Replicas 0 and 1 compete for one slot with different requests.
public final class RslReplacement
        implements Protocol<Bounds>, SchedulerActions, MessageHandlers, ClientActions, SearchLimits {

    /// The operator's command: the states of the paused replicas, until it has replaced one.
    record Operator(Map<HostId, Replica> paused, boolean done) {}

    /// Detects the delivery of a packet that the lost replica sent before its replacement.
    record Fence(Set<HostId> replaced, Set<Packet<?>> sentSince, boolean breached)
            implements Ghost<Fence> {
        @Override
        public Fence after(HostStep step) {
            if (step.action() instanceof ReplaceDisk) {
                return new Fence(Set.of(step.host()), Set.of(), false);
            }
            var sent = new HashSet<>(sentSince);
            if (replaced.contains(step.host())) sent.addAll(step.sent());
            var stale =
                    step.received()
                            .filter(it -> replaced.contains(it.source()) && !sentSince.contains(it));
            return new Fence(replaced, Set.copyOf(sent), stale.isPresent());
        }
    }

    @Override
    public Setup setup(Bounds bounds) {
        return new IronRsl()
                .setup(bounds)
                .withoutGhost()
                .ghost(new Fence(Set.of(), Set.of(), false))
                .shared(new Operator(Map.of(), false));
    }

    record Pause() implements HostSharedAction<Replica, Operator> {
        @Override
        public Outcome<Replica> step(Replica self, Operator operator, Local at) {
            var paused = new TreeMap<>(operator.paused());
            if (operator.done() || paused.size() == at.peers().size()) return skip("is not needed");
            if (paused.ceilingKey(at.self()) != null || at.index() > paused.size() + 1) {
                return skip("replicas pause in order");
            }
            paused.put(at.self(), self);
            return to(self).write(new Operator(Map.copyOf(paused), false));
        }
    }

    record ReplaceDisk(Bounds bounds) implements HostSharedAction<Replica, Operator> {
        @Override
        public Outcome<Replica> step(Replica self, Operator operator, Local at) {
            if (!operator.paused().keySet().containsAll(at.peers())) return skip("peers still run");
            var start = new IronRsl().setup(bounds).roles().getFirst().start().apply(at);
            var empty = (Replica) ((Outcome.Move<?>) start).next();
            var next = Replacement.rebuild(empty, operator.paused(), at);
            if (next.isEmpty()) return skip("too few replicas survive");
            return to(next.get()).write(new Operator(Map.of(), true));
        }
    }

    /// Replica 1 may enter its view at any time. This stands for timeouts and suspicions.
    record EnterSecondView(Parameters parameters) implements HostAction<Replica> {
        @Override
        public Outcome<Replica> step(Replica self, Local at) {
            var pending = self.proposer().electionState().requestsReceivedThisEpoch();
            if (at.index() != 1 || pending.isEmpty()) return skip("has nothing to propose");
            Heartbeat news = new Heartbeat(new Ballot(1, 1), false, 0);
            return new ProcessHeartbeat(99, parameters)
                    .step(self, new Packet<>(at.self(), at.self(), news), at);
        }
    }

    record PausedReplicasWait(Operator operator, At<Replica> it) implements Constraint {
        @Override
        public boolean holds() {
            return operator.paused().getOrDefault(it.id(), it.state()).equals(it.state());
        }
    }

    record LostReplicaIsFenced(Fence fence) implements Constraint {
        @Override
        public boolean holds() {
            return !fence.breached();
        }
    }

    record OneRequestPerLeader(Packet<MessageRequest> request) implements StepConstraint {
        @Override
        public boolean holds() {
            return request.message().seqno() == request.destination().index() + 1;
        }
    }

    /// A leader receives its request before other packets, and no more promises than a quorum.
    record FewOrders(Change<Replica> replica, Packet<RslMessage> received)
            implements StepConstraint {
        @Override
        public boolean holds() {
            var next = replica.after();
            var election = next.proposer().electionState();
            return next.proposer().received1bPackets().size() <= 2
                    && (replica.id().index() == 2
                            || next.executor().opsComplete() > 0
                            || !election.requestsReceivedThisEpoch().isEmpty()
                            || !election.requestsReceivedPrevEpochs().isEmpty());
        }
    }

    /// Replicas 0 and 2 promise the first ballot. All three may vote in it.
    record FirstQuorum(Packet<Message1a> prepare) implements StepConstraint {
        @Override
        public boolean holds() {
            return prepare.source().index() != 0 || prepare.destination().index() != 1;
        }
    }

    /// The second view and the replacement begin after the first proposal has been sent.
    record FirstProposalComesFirst(Operator operator, Hosts<Replica> all) implements Constraint {
        @Override
        public boolean holds() {
            var proposers = all.states().map(Replica::proposer).toList();
            return operator.done()
                    || proposers.get(0).nextOperationNumberToPropose() > 0
                    || (operator.paused().isEmpty()
                            && proposers.get(1).electionState().currentView().proposerId() == 0);
        }
    }

    /// The second ballot's proposal decides the claims, so votes for it are not explored.
    record VotesInFirstBallot(Packet<Message2a> proposal) implements StepConstraint {
        @Override
        public boolean holds() {
            return proposal.source().index() == 0;
        }
    }

    /// Once a request is acknowledged, every proposal for its slot contains it.
    record AcknowledgedRequestSurvives(Packet<MessageReply> reply, Packet<Message2a> proposal)
            implements Invariant {
        @Override
        public boolean holds() {
            return proposal.message().val().requests().stream()
                    .anyMatch(request -> request.seqno() == reply.message().seqno());
        }
    }

    /// A replica cannot start a ballot in which it has already proposed.
    record BallotsAreNotReused(At<Replica> leader, Packet<Message2a> proposal) implements Invariant {
        @Override
        public boolean holds() {
            var started = leader.state().proposer().maxBallotISent1a();
            return !proposal.source().equals(leader.id())
                    || proposal.message().bal().compareTo(started) <= 0;
        }
    }

    record ReplacementReportsVote(Fence fence, Packet<Message1b> promise) implements Reachable {
        @Override
        public boolean holds() {
            return fence.sentSince().contains(promise) && !promise.message().votes().isEmpty();
        }
    }

    record MayStop() implements Final {
        @Override
        public boolean holds() {
            return true;
        }
    }
}
