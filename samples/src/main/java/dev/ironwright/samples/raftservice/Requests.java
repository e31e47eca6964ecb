package dev.ironwright.samples.raftservice;

import static dev.ironwright.protocols.Values.difference;
import static dev.ironwright.protocols.Values.minus;
import static dev.ironwright.protocols.Values.plus;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.raftservice.RaftMessage.Reply;
import dev.ironwright.samples.raftservice.RaftMessage.Request;

import java.util.Optional;
import java.util.Set;

/// The actions that send, handle and complete client requests in Raft.
public interface Requests {

    /// Returns the new membership if the command is a valid change.
    private static Optional<Set<HostId>> membersAfter(
            Set<HostId> members, Command command, Local at) {
        return switch (command) {
            case Command.Add(int server) when server < at.role().size() ->
                    Optional.of(plus(members, at.role().get(server)));
            case Command.Remove(int server) when server < at.role().size() ->
                    Optional.of(minus(members, at.role().get(server))).filter(it -> !it.isEmpty());
            default -> Optional.empty();
        };
    }

    /// The leader handles a client request, deduplicating retries. Other servers leave it
    /// queued.
    record ReceiveRequest(Parameters parameters) implements Receive<Server, Request> {
        @Override
        public Outcome<Server> step(Server self, Packet<Request> in, Local at) {
            var request = in.message();
            if (!self.leads()) return skip("is not the leader");
            if (self.hasSeenRequest(in.source(), request.number())) return handleRetry(self, in);
            var command = Command.of(request.command());
            if (command instanceof Command.Get(var key) && command.equals(Command.ofRead(key))) {
                return startRead(self, in, key, at);
            }
            if (command.isEncodedRead()) {
                return startRead(self, in, request.command(), at);
            }
            var members = membersAfter(self.log().configuration().members(), command, at);
            if (members.isPresent()) return changeMembership(self, in, members.get(), at);
            if (SizeLimits.isLogFull(self, parameters)) return skip("too many uncommitted entries");
            var quota =
                    new KeyValueQuota(parameters.maxStoreBytes(), parameters.quotaCountsBytes());
            var text = quota.attachTo(request.command());
            return Leading.append(
                    self, new Entry.Execute(in.source(), request.number(), text), at, parameters);
        }

        /// Handles a retry: repeats the stored reply if the request has already been applied.
        private Outcome<Server> handleRetry(Server self, Packet<Request> in) {
            return self.store()
                    .cachedReply(in.source(), in.message().number())
                    .<Outcome<Server>>map(reply -> to(self).send(in.source(), reply))
                    .orElseGet(this::stay);
        }

        /// Starts a read. It is not logged, but waits until a majority confirms the leader.
        private Outcome<Server> startRead(Server self, Packet<Request> in, String key, Local at) {
            long number = in.message().number();
            // Only a legacy leader without peers has pending reads that it has served.
            if (self.leader().others().isEmpty()
                    && self.knowsWhatIsCommitted()
                    && self.leader().hasPendingRead(in.source(), number)) {
                var value = Command.ofRead(key).execute(self.store().values()).result();
                return to(self).send(in.source(), new Reply(number, value));
            }
            if (self.leader().hasPendingRead(in.source(), number)) return stay();
            if (SizeLimits.isReadQueueFull(self, parameters)) return skip("too many pending reads");
            var leader = self.leader().addRead(in.source(), number, key);
            return Leading.advanceCommitIndex(self.with(Server::part, leader), at, parameters);
        }

        /// Adds or removes one server. The leader must first commit an entry in its own term.
        private Outcome<Server> changeMembership(
                Server self, Packet<Request> in, Set<HostId> members, Local at) {
            var latestConfig = self.log().configuration();
            if (latestConfig.index() > self.commitIndex()) {
                return skip("the last membership change is not committed");
            }
            if (!self.knowsWhatIsCommitted()) return skip("has committed nothing in its term");
            var addedServers = difference(members, latestConfig.members());
            if (!self.leader()
                    .hasCaughtUp(addedServers, self.commitIndex() - parameters.batchSize())) {
                return skip("the new server has not caught up");
            }
            return Leading.append(
                    self,
                    new Entry.Members(in.source(), in.message().number(), members),
                    at,
                    parameters);
        }
    }

    /// A client broadcasts its next request, because it does not know the leader.
    record Ask(Bounds bounds) implements HostAction<Client> {
        @Override
        public Outcome<Client> step(Client self, Local at) {
            if (self.waits()) return skip("is waiting for a reply");
            var requests = bounds.requests(at.index());
            if (self.number() == requests.size()) return skip("has sent all its requests");
            return to(new Client(self.number() + 1, true))
                    .broadcast(
                            at.hosts(Server.class),
                            new Request(self.number() + 1, requests.get((int) self.number())));
        }
    }

    /// A client receives the reply to its pending request.
    record HearReply() implements Receive<Client, Reply> {
        @Override
        public Outcome<Client> step(Client self, Packet<Reply> in, Local at) {
            if (!self.waits() || in.message().number() != self.number()) return stay();
            return to(new Client(self.number(), false));
        }
    }
}
