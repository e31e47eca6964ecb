package dev.ironwright.samples.viewstampedreplication;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.viewstampedreplication.ReplicationMessage.*;

/// Normal operation (section 4.1 of "Viewstamped Replication Revisited"): the primary orders
/// requests, and executes each once a quorum has logged it.
public interface NormalOperation {

    /// A client has its reply and makes its next request.
    @Triggered(Trigger.MANUAL)
    record AskNext(Bounds bounds) implements Receive<Client, Reply> {
        @Override
        public Outcome<Client> step(Client self, Packet<Reply> in, Local at) {
            if (in.message().operation().request() != self.request()) {
                return skip("is not waiting for this reply");
            }
            if (self.request() == bounds.requests()) return skip("has sent all its requests");
            int next = self.request() + 1;
            return to(new Client(next))
                    .broadcast(
                            at.hosts(Replica.class), new Request(new Operation(at.self(), next)));
        }
    }

    /// The primary appends a request that is not in its client table, and broadcasts Prepare.
    record ReceiveRequest(Bounds bounds) implements Receive<Replica, Request> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<Request> in, Local at) {
            var operation = in.message().operation();
            if (!bounds.isPrimary(self, at.self())) {
                return skip("is not a primary in normal status");
            }
            if (self.isInClientTable(operation)) {
                return skip("has seen this request, or a later one");
            }
            var next = self.appendToLog(operation);
            return to(next).broadcast(
                            at.peers(),
                            new Prepare(self.view(), operation, next.opNumber(), self.commit()));
        }
    }

    /// A backup appends and acknowledges the next operation, or acknowledges a duplicate again.
    record ReceivePrepare() implements Receive<Replica, Prepare> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<Prepare> in, Local at) {
            var prepare = in.message();
            if (!self.isNormal()) return skip("is not in normal status");
            if (prepare.view() != self.view()) return skip("is in another view");
            if (prepare.requiredOpNumber() > self.opNumber()) {
                return skip("is missing earlier operations");
            }
            if (prepare.opNumber() <= self.opNumber()) {
                return to(self).send(in.source(), new PrepareOk(self.view(), self.opNumber()));
            }
            return to(self.appendToLog(prepare.operation()).commitUpTo(prepare.commit()))
                    .send(in.source(), new PrepareOk(self.view(), prepare.opNumber()));
        }
    }

    /// The primary executes the next operation once f backups have it, and replies. It sends
    /// Commit immediately instead of piggybacking it on the next Prepare.
    record CommitNext(Bounds bounds) implements ReadInbox<Replica, PrepareOk> {
        @Override
        public Outcome<Replica> step(Replica self, Inbox<PrepareOk> in, Local at) {
            if (!bounds.isPrimary(self, at.self())) {
                return skip("is not a primary in normal status");
            }
            if (self.commit() == self.opNumber()) return skip("has executed its whole log");
            int next = self.commit() + 1;
            var backups =
                    in.sources(prepareOk ->
                            prepareOk.view() == self.view() && prepareOk.opNumber() >= next);
            if (backups.size() < bounds.f()) return skip("too few backups have the operation");
            var operation = self.operation(next);
            return to(self.commitUpTo(next))
                    .broadcast(at.peers(), new Commit(self.view(), next))
                    .send(operation.client(), new Reply(self.view(), operation, next));
        }
    }

    /// A backup executes the operations up to the primary's commit number.
    record ReceiveCommit() implements Receive<Replica, Commit> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<Commit> in, Local at) {
            var commit = in.message();
            if (!self.isNormal()) return skip("is not in normal status");
            if (commit.view() != self.view()) return skip("is in another view");
            if (commit.commit() <= self.commit()) return skip("has executed this operation");
            if (commit.requiredOpNumber() > self.opNumber()) {
                return skip("is missing some committed operations");
            }
            return to(self.commitUpTo(commit.commit()));
        }
    }
}
