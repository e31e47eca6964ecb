package dev.ironwright.samples.viewstampedreplication;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.viewstampedreplication.ReplicationMessage.*;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// View changes (section 4.2 of "Viewstamped Replication Revisited"): the next primary takes
/// over with the most recent log.
public interface ViewChanges {

    /// A replica times out waiting for the primary or a new view, and starts a view change.
    @Triggered(Trigger.TIMEOUT)
    record SuspectPrimary(Bounds bounds) implements HostAction<Replica> {
        @Override
        public Outcome<Replica> step(Replica self, Local at) {
            if (self.isRecovering()) return skip("is recovering");
            if (bounds.isPrimary(self, at.self())) return skip("is the primary itself");
            if (self.view() == bounds.lastView()) return skip("has reached the view number limit");
            int next = self.view() + 1;
            return to(self.startViewChange(next)).broadcast(at.peers(), new StartViewChange(next));
        }
    }

    /// A replica joins a view change to a later view.
    record JoinViewChange() implements Receive<Replica, ToNewView> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<ToNewView> in, Local at) {
            int next = in.message().view();
            if (self.isRecovering()) return skip("is recovering");
            if (next <= self.view()) return skip("is in this view or a later one");
            return to(self.startViewChange(next)).broadcast(at.peers(), new StartViewChange(next));
        }
    }

    /// Once f others support the view change, a replica sends its log to the new primary.
    record SendDoViewChange(Bounds bounds) implements ReadInbox<Replica, StartViewChange> {
        @Override
        public Outcome<Replica> step(Replica self, Inbox<StartViewChange> in, Local at) {
            if (self.status() != Status.VIEW_CHANGE) return skip("is not changing views");
            var others = in.sources(start -> start.view() == self.view());
            if (others.size() < bounds.f()) return skip("too few StartViewChange messages");
            return to(self).send(
                            bounds.primary(self.view()),
                            new DoViewChange(
                                    self.view(), self.log(), self.lastNormal(), self.commit()));
        }
    }

    /// The new primary starts its view with the most recent of f+1 logs, and replies to the
    /// clients of newly executed operations.
    record BeginView(Bounds bounds) implements ReadInbox<Replica, DoViewChange> {
        @Override
        public Outcome<Replica> step(Replica self, Inbox<DoViewChange> in, Local at) {
            if (self.status() != Status.VIEW_CHANGE) return skip("is not changing views");
            if (!bounds.primary(self.view()).equals(at.self())) {
                return skip("is not the new primary");
            }
            var doViewChanges =
                    in.stream().filter(it -> it.message().view() == self.view()).toList();
            var nextStates =
                    doViewChanges.stream()
                            .flatMap(it -> statesWith(self, it, doViewChanges))
                            .distinct()
                            .toList();
            if (nextStates.isEmpty()) return skip("too few DoViewChange messages");
            // This only orders the next states. It neither adds nor removes one.
            var order = QuorumOrder.states(self, Set.copyOf(doViewChanges), bounds.f() + 1);
            return oneOf(
                    Stream.concat(order.stream().filter(nextStates::contains), nextStates.stream())
                            .distinct()
                            .map(next -> announceView(self, next, at))
                            .toList());
        }

        /// Two members of a quorum determine its result, because they can supply the most
        /// recent log and the highest commit number. Returns the results for the pairs that
        /// include `one`.
        private Stream<Replica> statesWith(
                Replica self, Packet<DoViewChange> one, List<Packet<DoViewChange>> all) {
            return all.stream()
                    .filter(other -> !other.source().equals(one.source()))
                    .flatMap(
                            other -> stateFrom(self, one.message(), other.message(), all).stream());
        }

        /// Returns the new state, if f+1 replicas have no more recent log and no higher
        /// commit number than these two.
        private Optional<Replica> stateFrom(
                Replica self,
                DoViewChange one,
                DoViewChange other,
                List<Packet<DoViewChange>> all) {
            var recency =
                    Comparator.comparingInt(DoViewChange::lastNormal)
                            .thenComparingInt(it -> it.log().size());
            var latest = recency.compare(one, other) >= 0 ? one : other;
            int commit = Math.max(one.commit(), other.commit());
            var quorum =
                    all.stream()
                            .filter(it -> recency.compare(it.message(), latest) <= 0)
                            .filter(it -> it.message().commit() <= commit)
                            .map(Packet::source)
                            .distinct();
            if (quorum.count() <= bounds.f()) return Optional.empty();
            return Optional.of(self.enterView(self.view(), latest.log(), commit));
        }

        private static Outcome.Move<Replica> announceView(Replica self, Replica next, Local at) {
            var start = new StartView(next.view(), next.log(), next.commit());
            var move = Outcome.to(next).broadcast(at.peers(), start);
            for (int opNumber = self.commit() + 1; opNumber <= next.executed(); opNumber++) {
                var operation = next.operation(opNumber);
                move = move.send(operation.client(), new Reply(next.view(), operation, opNumber));
            }
            return move;
        }
    }

    /// A replica installs the log of a new view and acknowledges its operations.
    record ReceiveStartView() implements Receive<Replica, StartView> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<StartView> in, Local at) {
            var start = in.message();
            if (self.isRecovering()) return skip("is recovering");
            if (start.view() < self.view()) return skip("the view is stale");
            if (start.view() == self.lastNormal()) return skip("has already started this view");
            var move = to(self.enterView(start.view(), start.log(), start.commit()));
            if (start.commit() == start.log().size()) return move;
            return move.send(in.source(), new PrepareOk(start.view(), start.log().size()));
        }
    }
}
