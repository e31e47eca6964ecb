package dev.ironwright.samples.abdregister;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;
import dev.ironwright.protocols.history.History;
import dev.ironwright.protocols.history.Linearizable;
import dev.ironwright.protocols.history.Register;
import dev.ironwright.protocols.history.Sequential;

import java.util.Collections;
import java.util.List;
import java.util.Set;

/// The ABD protocol of Attiya, Bar-Noy and Dolev: an atomic register built on majority quorums.
///
/// A client queries a majority and selects the highest timestamp. A writer then stores a higher
/// timestamp at a majority. A reader writes its result back to a majority before returning;
/// otherwise a later read could return an older value. Each client performs one operation, and
/// values are identified by their timestamps.
public final class AbdRegister implements Protocol<AbdRegister.Bounds> {

    private static final String UNWRITTEN = "unwritten";

    /// The bounds of the search.
    ///
    /// @param writeBack whether readers write their result back before returning
    /// @param recordsHistory whether to check linearizability, which adds many states
    public record Bounds(
            @Default("3") @Range(min = 1, max = 7) int replicas,
            @Default("1") @Range(min = 1, max = 5) int writers,
            @Default("1") @Range(min = 0, max = 5) int readers,
            @Default("true") boolean writeBack,
            @Default("false") boolean recordsHistory) {

        /// The kinds of store request that replicas accept.
        public List<Purpose> purposes() {
            return writeBack ? List.of(Purpose.WRITE, Purpose.WRITE_BACK) : List.of(Purpose.WRITE);
        }

        /// Every smallest majority of the replicas.
        public List<List<HostId>> quorums() {
            var majorities =
                    filter(
                            subsets(HostId.all(Replica.class, replicas)),
                            subset -> subset.size() == replicas / 2 + 1);
            return map(majorities, List::copyOf);
        }
    }

    /// A version of the register, ordered by number and then by writer.
    public record Timestamp(int number, int writer) implements Comparable<Timestamp> {

        static final Timestamp INITIAL = new Timestamp(0, 0);

        @Override
        public int compareTo(Timestamp other) {
            return number != other.number
                    ? Integer.compare(number, other.number)
                    : Integer.compare(writer, other.writer);
        }

        /// The value written with this timestamp. Each writer writes one value.
        String value() {
            return number == 0 ? UNWRITTEN : valueOf(writer);
        }

        Timestamp max(Timestamp other) {
            return compareTo(other) < 0 ? other : this;
        }

        @Override
        public String toString() {
            return number + "." + writer;
        }
    }

    /// The kind of client. A hasty reader skips the write-back phase.
    public enum Kind {
        WRITER,
        READER,
        HASTY_READER
    }

    /// The reason for a store: a write, or a write-back by any client. If both apply, two
    /// transitions are counted, as TLC does for a disjunction.
    public enum Purpose {
        WRITE,
        WRITE_BACK
    }

    /// The phase of a client's operation.
    public enum Phase {
        IDLE,
        QUERY,
        PUT,
        DONE
    }

    /// A client that performs one read or write.
    ///
    /// @param stamp the timestamp written or read, set in the second phase
    public record Client(Kind kind, Phase phase, Timestamp stamp) implements Copyable<Client> {}

    /// A replica, which keeps the highest timestamp that it has received.
    ///
    /// @param queried the clients whose query it has answered
    /// @param stored the clients whose store request it has acknowledged
    public record Replica(Timestamp stamp, Set<HostId> queried, Set<HostId> stored)
            implements Copyable<Replica> {}

    /// The messages of the protocol.
    public sealed interface RegisterMessage extends Message {}

    /// Requests a replica's current timestamp.
    public record Query() implements RegisterMessage {}

    /// A replica's response to a query.
    public record Answer(Timestamp stamp) implements RegisterMessage {}

    /// Requests that a replica store a timestamp, unless its own is higher.
    public record Put(Kind by, Timestamp stamp) implements RegisterMessage {}

    /// Acknowledges a store request.
    public record Stored() implements RegisterMessage {}

    /// Marks the completion of an operation. A client sends it to itself.
    public record Returned(Timestamp stamp) implements RegisterMessage {}

    /// Ghost variables that record the real-time order of operations.
    ///
    /// @param newest the highest timestamp that an operation has returned
    /// @param lower the value of `newest` when each client started
    public record RealTime(Timestamp newest, List<Timestamp> lower, Seen seen)
            implements Ghost<RealTime> {

        @Override
        public boolean sees(HostStep step) {
            return step.action() instanceof Start
                    || step.sent().stream().anyMatch(out -> out.message() instanceof Returned);
        }

        @Override
        public RealTime after(HostStep step) {
            int client = step.host().index();
            if (step.action() instanceof Start) {
                return new RealTime(
                        newest, replace(lower, client, newest), seen.recordInvocation(client));
            }
            return step.sent().stream()
                    .map(Packet::message)
                    .filter(Returned.class::isInstance)
                    .map(sent -> recordReturn(client, ((Returned) sent).stamp()))
                    .findFirst()
                    .orElse(this);
        }

        private RealTime recordReturn(int client, Timestamp stamp) {
            return new RealTime(stamp.max(newest), lower, seen.recordReturn(client, stamp));
        }
    }

    /// The history of client operations; empty if recording is disabled.
    ///
    /// @param writers the number of writers, which have the lowest client indexes
    public record Seen(int writers, History history) {

        Seen recordInvocation(int client) {
            if (history.clients().isEmpty()) return this;
            return new Seen(
                    writers,
                    history.invoked(
                            client,
                            client < writers
                                    ? new Register.Write(valueOf(client))
                                    : new Register.Read()));
        }

        Seen recordReturn(int client, Timestamp stamp) {
            if (history.clients().isEmpty()) return this;
            Object result = client < writers ? Sequential.Done.DONE : stamp.value();
            return new Seen(writers, history.returned(client, result));
        }
    }

    @Override
    public Setup setup(Bounds bounds) {
        int clients = bounds.writers() + bounds.readers();
        var replica = new Replica(Timestamp.INITIAL, Set.of(), Set.of());
        return new Setup()
                .hosts(Replica.class, bounds.replicas(), _ -> Outcome.to(replica))
                .hosts(Client.class, clients, at -> Outcome.to(idleClient(at.index(), bounds)))
                .ghost(initialGhost(clients, bounds))
                .over(Network.UNORDERED_DUPLICATING);
    }

    private static RealTime initialGhost(int clients, Bounds bounds) {
        return new RealTime(
                Timestamp.INITIAL,
                Collections.nCopies(clients, Timestamp.INITIAL),
                new Seen(bounds.writers(), History.of(bounds.recordsHistory() ? clients : 0)));
    }

    private static String valueOf(int writer) {
        return "value" + writer;
    }

    private static Client idleClient(int client, Bounds bounds) {
        var readerKind = bounds.writeBack() ? Kind.READER : Kind.HASTY_READER;
        var kind = client < bounds.writers() ? Kind.WRITER : readerKind;
        return new Client(kind, Phase.IDLE, Timestamp.INITIAL);
    }

    /// A client starts its operation by querying all replicas.
    public record Start() implements HostAction<Client> {
        @Override
        public Outcome<Client> step(Client self, Local at) {
            if (self.phase != Phase.IDLE) return skip("has already started");
            return to(self.with(Client::phase, Phase.QUERY))
                    .broadcast(at.hosts(Replica.class), new Query());
        }
    }

    /// A replica answers a client's query, once.
    public record AnswerQuery() implements Receive<Replica, Query> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<Query> in, Local at) {
            if (self.queried.contains(in.source())) {
                return skip("has already replied to this client");
            }
            return to(self.with(Replica::queried, plus(self.queried, in.source())))
                    .send(in.source(), new Answer(self.stamp));
        }
    }

    /// After a quorum responds, a reader selects the highest timestamp and a writer a higher
    /// one.
    public record ChooseStamp(List<HostId> quorum) implements ReadInbox<Client, Answer> {
        @Override
        public Outcome<Client> step(Client self, Inbox<Answer> in, Local at) {
            if (self.phase != Phase.QUERY) return skip("is not in the query phase");
            if (!in.sources(_ -> true).containsAll(quorum)) {
                return skip("a quorum member has not replied");
            }
            var newest = maxStampInQuorum(in);
            if (self.kind == Kind.HASTY_READER) {
                return to(new Client(self.kind, Phase.DONE, newest))
                        .send(at.self(), new Returned(newest));
            }
            int number = newest.number() + 1;
            var stamp = self.kind == Kind.WRITER ? new Timestamp(number, at.index()) : newest;
            return to(new Client(self.kind, Phase.PUT, stamp))
                    .broadcast(at.hosts(Replica.class), new Put(self.kind, stamp));
        }

        private Timestamp maxStampInQuorum(Inbox<Answer> in) {
            return in.stream()
                    .filter(answer -> quorum.contains(answer.source()))
                    .map(answer -> answer.message().stamp())
                    .reduce(Timestamp.INITIAL, Timestamp::max);
        }
    }

    /// A replica stores a timestamp unless its own is higher, and acknowledges it once.
    public record Store(Purpose purpose) implements Receive<Replica, Put> {
        @Override
        public Outcome<Replica> step(Replica self, Packet<Put> in, Local at) {
            var clientKind = in.message().by();
            if (purpose == Purpose.WRITE && clientKind != Kind.WRITER) {
                return skip("the Put message is not from a writer");
            }
            if (self.stored.contains(in.source())) return skip("has already stored this value");
            var maxStamp = self.stamp.max(in.message().stamp());
            return to(new Replica(maxStamp, self.queried, plus(self.stored, in.source())))
                    .send(in.source(), new Stored());
        }
    }

    /// An operation returns after a majority has acknowledged its store request.
    public record Finish() implements ReadInbox<Client, Stored> {
        @Override
        public Outcome<Client> step(Client self, Inbox<Stored> in, Local at) {
            if (self.phase != Phase.PUT) return skip("is not in the store phase");
            int majority = at.hosts(Replica.class).size() / 2 + 1;
            if (in.size() < majority) return skip("no majority has stored the value");
            return to(self.with(Client::phase, Phase.DONE))
                    .send(at.self(), new Returned(self.stamp));
        }
    }

    /// No operation returns an older timestamp than one that completed before it started.
    public record Atomic(Packet<Returned> returned, RealTime time) implements Invariant {
        @Override
        public boolean holds() {
            var maxStampAtInvocation = time.lower().get(returned.source().index());
            return returned.message().stamp().compareTo(maxStampAtInvocation) >= 0;
        }
    }

    /// The history of operations is linearizable with respect to a single register.
    @When("recordsHistory")
    public record ActsAsOneRegister(RealTime time) implements Linearizable {
        @Override
        public History history() {
            return time.seen().history();
        }

        @Override
        public Register specification() {
            return new Register(UNWRITTEN);
        }
    }

    /// No two writers write with the same timestamp.
    public record UniqueStamps(At<Client> one, At<Client> other) implements Invariant {
        @Override
        public boolean holds() {
            return one.id().equals(other.id())
                    || !hasChosenWriteStamp(one.state())
                    || !hasChosenWriteStamp(other.state())
                    || !one.state().stamp().equals(other.state().stamp());
        }

        private static boolean hasChosenWriteStamp(Client client) {
            return client.kind() == Kind.WRITER && client.phase().compareTo(Phase.PUT) >= 0;
        }
    }

    /// A reader, if there is one, returns something that was written.
    public record ReadsWhatWasWritten(At<Client> reader, Bounds bounds) implements Reachable {
        @Override
        public boolean holds() {
            var hasFinishedRead =
                    reader.state().kind() != Kind.WRITER && reader.state().phase() == Phase.DONE;
            return bounds.readers() == 0 || hasFinishedRead && reader.state().stamp().number() > 0;
        }
    }

    /// Every client is done.
    public record AllDone(At<Client> client) implements Final {
        @Override
        public boolean holds() {
            return client.state().phase() == Phase.DONE;
        }
    }
}
