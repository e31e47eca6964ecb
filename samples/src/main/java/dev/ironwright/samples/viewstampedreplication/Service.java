package dev.ironwright.samples.viewstampedreplication;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.viewstampedreplication.ReplicationMessage.*;

/// The retransmissions and heartbeats that servers need (section 4.1 of "Viewstamped Replication
/// Revisited"). Only the variant `service` has them: the model's network repeats packets itself.
interface Service {

    /// The primary repeats its latest Prepare until that commits, and then its commit number.
    @Triggered(Trigger.PERIODIC)
    record SendHeartbeat(Bounds bounds) implements HostAction<Replica> {
        @Override
        public Outcome<Replica> step(Replica self, Local at) {
            if (!bounds.isPrimary(self, at.self())) {
                return skip("is not a primary in normal status");
            }
            int last = self.opNumber();
            if (self.commit() == last) {
                return to(self).broadcast(at.peers(), new Commit(self.view(), last));
            }
            var prepare = new Prepare(self.view(), self.operation(last), last, self.commit());
            return to(self).broadcast(at.peers(), prepare);
        }
    }

    /// A backup that has caught up hears from its primary, which restarts its timeout.
    record ReceiveHeartbeat() implements Receive<Replica, Commit> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<Commit> in, Local at) {
            if (!self.isNormal()) return skip("is not in normal status");
            if (in.message().view() != self.view()) return skip("is in another view");
            if (in.message().commit() > self.commit()) return skip("has operations to execute");
            return to(self);
        }
    }

    /// The primary replies again to a request that it has executed.
    record ResendReply(Bounds bounds) implements Receive<Replica, Request> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<Request> in, Local at) {
            if (!bounds.isPrimary(self, at.self())) {
                return skip("is not a primary in normal status");
            }
            var operation = in.message().operation();
            int opNumber = self.log().lastIndexOf(operation) + 1;
            if (opNumber == 0 || opNumber > self.commit()) {
                return skip("has not executed this request");
            }
            return to(self).send(operation.client(), new Reply(self.view(), operation, opNumber));
        }
    }

    /// Identifies the primary for health checks and embedded nodes.
    interface Primary {
        static boolean isLeader(Replica replica, Local at) {
            return replica.isNormal() && replica.view() % at.role().size() == at.index();
        }

        static long term(Replica replica) {
            return replica.view();
        }

        static long appliedIndex(Replica replica) {
            return replica.executed();
        }
    }
}
