package dev.ironwright.samples.viewstampedreplication;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.viewstampedreplication.ReplicationMessage.*;

import java.util.Comparator;
import java.util.List;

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

    /// The new primary starts its view once it has the logs of f+1 replicas. Any such quorum may
    /// be the first to arrive, so the action has an outcome for each.
    record BeginView(Bounds bounds) implements ReadInbox<Replica, DoViewChange> {
        @Override
        public Outcome<Replica> step(Replica self, Inbox<DoViewChange> in, Local at) {
            if (self.status() != Status.VIEW_CHANGE) return skip("is not changing views");
            if (!bounds.primary(self.view()).equals(at.self())) {
                return skip("is not the new primary");
            }
            var received = in.stream().filter(it -> it.message().view() == self.view()).toList();
            var quorums = Quorums.among(received, bounds.f() + 1);
            if (quorums.isEmpty()) return skip("too few DoViewChange messages");
            return oneOf(
                    quorums.stream()
                            .map(quorum -> takeOver(self, quorum))
                            .distinct()
                            .map(next -> announceView(self, next, at))
                            .toList());
        }

        /// Adopts the quorum's most recent log and its highest commit number. That log has every
        /// committed operation: f+1 replicas have prepared each, and one of them is in the quorum.
        private static Replica takeOver(Replica self, List<DoViewChange> quorum) {
            var latest = quorum.stream().max(byRecency()).orElseThrow();
            int commit = quorum.stream().mapToInt(DoViewChange::commit).max().orElseThrow();
            return self.enterView(self.view(), latest.log(), commit);
        }

        /// Sends the log to the backups, and replies to the clients of newly executed operations.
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

    /// A log from a later view is more recent. Within a view, a longer log is more recent.
    static Comparator<DoViewChange> byRecency() {
        return Comparator.comparingInt(DoViewChange::lastNormal)
                .thenComparingInt(it -> it.log().size());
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
