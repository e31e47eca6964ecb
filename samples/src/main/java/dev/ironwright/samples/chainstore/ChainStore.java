package dev.ironwright.samples.chainstore;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;
import dev.ironwright.protocols.history.History;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A key-value store with chain replication, a configuration master and joining spares.
///
/// The head executes each request, every member stores the result, and the tail replies. When a
/// member is silent or a connection breaks, the master starts a new epoch, in which the head's
/// store travels down the new chain ahead of all updates.
///
/// No acknowledged write is lost, because a reply needs every member of its epoch, and a later
/// epoch descends from the store of one of them. That member either had the write when it left the
/// epoch, or keeps it from ever reaching the tail.
@Replicated(Replacement.class)
public final class ChainStore implements Protocol<ChainStore.Bounds>, Claims, Limits, Pictures {

    /// The settings of the protocol.
    ///
    /// @param copies the length of the chain that the master maintains
    public record Parameters(@Default("2") @Running("3") @Range(min = 1) int copies) {}

    /// The bounds of the search.
    ///
    /// @param requests the number of requests of each user
    /// @param packets the most requests, updates and replies in flight
    public record Bounds(
            Parameters parameters,
            @Default("3") @Range(min = 1) int replicas,
            @Default("1") @Range(min = 1) int users,
            @Default("2") @Range(min = 1) int requests,
            @Default("2") @Range(min = 1) int lastEpoch,
            @Default("1") @Range(min = 1) int packets,
            @Default("0") @Range(min = 0) int crashes,
            @Default("0") @Range(min = 0) int partitions,
            @Default("1") @Range(min = 0) int resets,
            @Default("k") List<String> keys,
            @Default("a") List<String> values) {}

    /// The members of an epoch, from the head to the tail.
    public record View(int epoch, List<HostId> chain) {

        /// The view of a replica that has never been a member.
        static final View NONE = new View(0, List.of());

        boolean isHead(HostId host) {
            return !chain.isEmpty() && chain.getFirst().equals(host);
        }

        Optional<HostId> successor(HostId member) {
            int next = chain.indexOf(member) + 1;
            return next < chain.size() ? Optional.of(chain.get(next)) : Optional.empty();
        }
    }

    /// The value of a key.
    ///
    /// @param version the number of writes to the key
    public record Entry(long version, Optional<String> value) {

        static final Entry ABSENT = new Entry(0, Optional.empty());

        /// Returns whether this is the other entry, or has overwritten it.
        boolean covers(Entry other) {
            return version > other.version || equals(other);
        }
    }

    /// The replicated data.
    ///
    /// @param replies the reply to each user's latest request, which a retry gets again
    public record Store(Map<String, Entry> entries, Map<HostId, Reply> replies) {

        static final Store EMPTY = new Store(Map.of(), Map.of());

        Entry get(String key) {
            return entries.getOrDefault(key, Entry.ABSENT);
        }

        Store apply(Update update) {
            // Reading an absent key must not make the store grow.
            boolean isKnown = get(update.key()).equals(update.entry);
            return new Store(
                    isKnown ? entries : put(entries, update.key(), update.entry),
                    put(replies, update.user, update.reply));
        }
    }

    /// The state of a replica.
    ///
    /// @param view the latest view whose store it has
    /// @param serving whether it still takes part in that view
    public record Replica(View view, boolean serving, Store store) implements Copyable<Replica> {}

    /// The state of the master.
    ///
    /// @param joiner the member that has not yet confirmed that it has the store
    /// @param heard the replicas that have sent a ping since the last review
    /// @param broken whether a member has stopped serving in this view
    public record Master(View view, Optional<HostId> joiner, Set<HostId> heard, boolean broken)
            implements Copyable<Master> {

        /// Returns whether a replica is a member that may become the head.
        boolean trusts(HostId replica) {
            return view.chain.contains(replica) && !joiner.equals(Optional.of(replica));
        }
    }

    /// The state of a user.
    ///
    /// @param id the number of its latest request
    public record User(long id, Optional<Request> pending) {}

    /// A request, or a message that it causes.
    public sealed interface Traffic extends Message {}

    /// A request of a user.
    public sealed interface Request extends Traffic {
        long id();

        String key();
    }

    /// Writes a key.
    public record Put(long id, String key, String value) implements Request {}

    /// Reads a key.
    public record Get(long id, String key) implements Request {}

    /// Acknowledges the entry that a request wrote or read.
    public record Reply(long id, String key, Entry entry) implements Traffic {}

    /// Carries a reply down the chain.
    ///
    /// @param entry the head's entry for the key, which is newer than a retry's reply if the key
    ///     has been written since
    public record Update(int epoch, HostId user, Reply reply, Entry entry) implements Traffic {
        String key() {
            return reply.key;
        }
    }

    /// Carries a new view down the chain, with the head's store.
    public record Snapshot(View view, Store store) implements Message {}

    /// Reports to the master that a replica is running.
    public record Ping(int epoch, boolean serving) implements Message {}

    /// Announces the master's view.
    public record NewView(View view) implements Message {}

    @Override
    public Setup setup(Bounds bounds) {
        var parameters = bounds.parameters;
        var first = firstView(HostId.all(Replica.class, bounds.replicas), parameters);
        return new Setup()
                .hosts(Replica.class, bounds.replicas, at -> Outcome.to(newReplica(at, parameters)))
                .hosts(Master.class, 1, at -> Outcome.to(newMaster(at, parameters)))
                .hosts(User.class, bounds.users, _ -> Outcome.to(new User(0, Optional.empty())))
                .clients(User.class, Request.class, Reply.class)
                .over(Network.CONNECTIONS)
                .faults(
                        new Faults()
                                .crashes(Replica.class, bounds.crashes, it -> it)
                                .partitions(bounds.partitions)
                                .resets(bounds.resets))
                .ghost(new Acknowledged(Set.of()))
                .ghost(new Chains(List.of(View.NONE.chain, first.chain)))
                .ghost(new Observed(History.of(bounds.users)))
                .mayStop();
    }

    private static View firstView(List<HostId> replicas, Parameters parameters) {
        return new View(1, replicas.subList(0, Math.min(parameters.copies, replicas.size())));
    }

    private static Replica newReplica(Local at, Parameters parameters) {
        boolean isMember = at.index() < parameters.copies;
        var view = isMember ? firstView(at.role(), parameters) : View.NONE;
        return new Replica(view, isMember, Store.EMPTY);
    }

    private static Master newMaster(Local at, Parameters parameters) {
        var view = firstView(at.hosts(Replica.class), parameters);
        return new Master(view, Optional.empty(), Set.of(), false);
    }

    /// The head executes a request. Reads travel down the chain too, because a replica cannot know
    /// that it has been evicted, and would return an old value.
    public record Execute() implements Receive<Replica, Request> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<Request> in, Local at) {
            if (!self.serving || !self.view.isHead(at.self())) return stay();
            var request = in.message();
            var latest = self.store.replies.get(in.source());
            if (latest != null && request.id() < latest.id) return stay();

            int epoch = self.view.epoch;
            if (latest != null && request.id() == latest.id) {
                var retry = new Update(epoch, in.source(), latest, self.store.get(latest.key));
                return pass(self, retry, at);
            }
            var entry = self.store.get(request.key());
            if (request instanceof Put put) {
                entry = new Entry(entry.version + 1, Optional.of(put.value));
            }
            var reply = new Reply(request.id(), request.key(), entry);
            return pass(self, new Update(epoch, in.source(), reply, entry), at);
        }
    }

    /// A member stores an update. Updates need no numbers, because a connection keeps their order
    /// and reports a gap.
    public record OnUpdate() implements Receive<Replica, Update> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<Update> in, Local at) {
            if (!self.serving || in.message().epoch != self.view.epoch) return stay();
            return pass(self, in.message(), at);
        }
    }

    /// Stores an update and forwards it. The tail replies instead.
    private static Outcome<Replica> pass(Replica self, Update update, Local at) {
        var move = Outcome.to(self.with(Replica::store, self.store.apply(update)));
        var successor = self.view.successor(at.self());
        if (successor.isEmpty()) return move.send(update.user, update.reply);
        return move.send(successor.get(), update);
    }

    /// A member stops serving when its connection to another one breaks, since updates may be lost.
    public record OnReset() implements Receive<Replica, ConnectionReset> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<ConnectionReset> in, Local at) {
            if (!self.view.chain.contains(in.source())) return stay();
            return to(self.with(Replica::serving, false));
        }
    }

    /// The head of a new view starts it. Any other replica waits for a snapshot.
    public record OnNewView() implements Receive<Replica, NewView> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<NewView> in, Local at) {
            var view = in.message().view;
            if (view.epoch <= self.view.epoch) return stay();
            if (!view.isHead(at.self())) return to(self.with(Replica::serving, false));
            return enter(new Snapshot(view, self.store), at);
        }
    }

    /// A member adopts the head's store. A spare joins in the same way.
    public record OnSnapshot() implements Receive<Replica, Snapshot> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<Snapshot> in, Local at) {
            if (in.message().view.epoch <= self.view.epoch) return stay();
            return enter(in.message(), at);
        }
    }

    private static Outcome<Replica> enter(Snapshot snapshot, Local at) {
        var move = Outcome.to(new Replica(snapshot.view, true, snapshot.store));
        var successor = snapshot.view.successor(at.self());
        return successor.isEmpty() ? move : move.send(successor.get(), snapshot);
    }

    /// A replica reports to the master.
    @Triggered(Trigger.PERIODIC)
    public record Heartbeat() implements HostAction<Replica> {
        @Override
        public Outcome<Replica> step(Replica self, Local at) {
            return to(self).send(at.host(Master.class), new Ping(self.view.epoch, self.serving));
        }
    }

    /// The master notes a ping, and repeats its view to a replica that may have missed it.
    public record OnPing() implements Receive<Master, Ping> {
        @Override
        public Outcome<Master> step(Master self, Packet<Ping> in, Local at) {
            var ping = in.message();
            var heard = plus(self.heard, in.source());
            if (ping.epoch < self.view.epoch) {
                var move = to(self.with(Master::heard, heard));
                boolean isConcerned = ping.serving || self.view.isHead(in.source());
                return isConcerned ? move.send(in.source(), new NewView(self.view)) : move;
            }
            var joiner = self.joiner.filter(it -> !it.equals(in.source()));
            return to(new Master(self.view, joiner, heard, self.broken || !ping.serving));
        }
    }

    /// The master evicts the silent members, appends a spare to a short chain, and starts a new
    /// epoch if the chain has changed or is broken.
    @Triggered(Trigger.TIMEOUT)
    public record Review(Parameters parameters) implements HostAction<Master> {
        @Override
        public Outcome<Master> step(Master self, Local at) {
            var unchanged = to(self.with(Master::heard, Set.of()));
            var chain = filter(self.view.chain, self.heard::contains);
            if (chain.isEmpty() || !self.trusts(chain.getFirst())) return unchanged;

            var joiner = self.joiner.filter(self.heard::contains);
            if (joiner.isEmpty() && chain.size() < parameters.copies) {
                joiner =
                        self.heard.stream().filter(it -> !self.view.chain.contains(it)).findFirst();
                if (joiner.isPresent()) chain = append(chain, joiner.get());
            }
            if (!self.broken && chain.equals(self.view.chain)) return unchanged;
            var view = new View(self.view.epoch + 1, chain);
            return to(new Master(view, joiner, Set.of(), false))
                    .send(chain.getFirst(), new NewView(view));
        }
    }

    /// A user sends a write to the replica that it takes for the head.
    public record Write(HostId replica, String key, String value) implements HostAction<User> {
        @Override
        public Outcome<User> step(User self, Local at) {
            if (self.pending.isPresent()) return skip("waits for a reply");
            return submit(replica, new Put(self.id + 1, key, value));
        }
    }

    /// A user sends a read to the replica that it takes for the head.
    public record Read(HostId replica, String key) implements HostAction<User> {
        @Override
        public Outcome<User> step(User self, Local at) {
            if (self.pending.isPresent()) return skip("waits for a reply");
            return submit(replica, new Get(self.id + 1, key));
        }
    }

    private static Outcome<User> submit(HostId replica, Request request) {
        return Outcome.to(new User(request.id(), Optional.of(request))).send(replica, request);
    }

    /// A user repeats its request.
    @Triggered(Trigger.TIMEOUT)
    public record Retry(HostId replica) implements HostAction<User> {
        @Override
        public Outcome<User> step(User self, Local at) {
            if (self.pending.isEmpty()) return skip("has no pending request");
            return to(self).send(replica, self.pending.get());
        }
    }

    /// A user receives a reply.
    public record OnReply() implements Receive<User, Reply> {
        @Override
        public Outcome<User> step(User self, Packet<Reply> in, Local at) {
            if (in.message().id != self.id) return stay();
            return to(new User(self.id, Optional.empty()));
        }
    }
}
