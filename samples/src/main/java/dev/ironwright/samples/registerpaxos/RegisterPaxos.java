package dev.ironwright.samples.registerpaxos;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;
import dev.ironwright.protocols.history.History;
import dev.ironwright.protocols.history.Linearizable;
import dev.ironwright.protocols.history.Register;
import dev.ironwright.protocols.history.Sequential;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A write-once register replicated with Paxos and checked for linearizability.
///
/// A server that receives a write runs both Paxos phases, proposing the client's value unless a
/// previously accepted value is reported. It then announces the decision to the other servers
/// and the client. Only servers that know the decision serve reads. Each client writes once and
/// then reads from the next server. The model is ported from Stateright.
public final class RegisterPaxos implements Protocol<RegisterPaxos.Bounds> {

    /// The register's initial value.
    static final char EMPTY = '-';

    /// The number of participants.
    public record Bounds(
            @Default("3") @Range(min = 2, max = 9) int servers,
            @Default("2") @Range(min = 1, max = 9) int clients) {}

    /// A Paxos ballot, ordered by round and then by proposer.
    public record Ballot(int round, HostId proposer) implements Comparable<Ballot> {

        @Override
        public int compareTo(Ballot other) {
            return round != other.round
                    ? Integer.compare(round, other.round)
                    : proposer.compareTo(other.proposer);
        }
    }

    /// A proposed value and the client request that submitted it.
    public record Proposal(int request, HostId client, char value) {}

    /// A proposal that was accepted in a ballot.
    public record Vote(Ballot ballot, Proposal proposal) {}

    /// A proposer's state for its ballot.
    ///
    /// @param proposal its own proposal, or one adopted from an earlier ballot
    /// @param prepared the servers that have promised, with their last votes
    /// @param acceptors the servers that have accepted the proposal
    public record Attempt(
            Proposal proposal, Map<HostId, Optional<Vote>> prepared, Set<HostId> acceptors)
            implements Copyable<Attempt> {

        /// Returns the proposal of the highest reported ballot, or otherwise this server's own.
        Proposal safe() {
            return prepared.values().stream()
                    .flatMap(Optional::stream)
                    .max(Comparator.comparing(Vote::ballot))
                    .map(Vote::proposal)
                    .orElse(proposal);
        }
    }

    /// A replica, which acts as proposer, acceptor and learner.
    ///
    /// @param ballot the highest ballot that it has seen
    /// @param attempt its own ballot; it starts at most one
    /// @param accepted its last vote, or the decision once known
    public record Server(
            Ballot ballot, Optional<Attempt> attempt, Optional<Vote> accepted, boolean decided)
            implements Copyable<Server> {}

    /// A client that writes once and then reads.
    ///
    /// @param number its index among all hosts, which selects the servers that it contacts
    /// @param awaited the pending request; empty when the client is done
    public record Client(int number, Optional<Integer> awaited) {

        boolean awaitsReplyTo(int request) {
            return awaited.equals(Optional.of(request));
        }
    }

    /// The messages of the protocol.
    public sealed interface RegisterMessage extends Message {}

    /// A message between a client and a server.
    public sealed interface ClientMessage extends RegisterMessage {}

    /// A message between servers.
    public sealed interface ServerMessage extends RegisterMessage {}

    /// A write request.
    public record Put(int request, char value) implements ClientMessage {}

    /// A read request.
    public record Get(int request) implements ClientMessage {}

    /// The response to a write.
    public record PutOk(int request) implements ClientMessage {}

    /// The response to a read.
    public record GetOk(int request, char value) implements ClientMessage {}

    /// Phase 1a: requests a promise to reject lower ballots.
    public record Prepare(Ballot ballot) implements ServerMessage {}

    /// Phase 1b: a promise, with the server's last vote.
    public record Prepared(Ballot ballot, Optional<Vote> accepted) implements ServerMessage {}

    /// Phase 2a: proposes a value.
    public record Accept(Vote vote) implements ServerMessage {}

    /// Phase 2b: accepts the proposal of a ballot.
    public record Accepted(Ballot ballot) implements ServerMessage {}

    /// Announces the proposal that a majority has accepted.
    public record Decided(Vote vote) implements ServerMessage {}

    /// A ghost variable with the history of client operations.
    public record Observed(History history) implements Ghost<Observed> {

        @Override
        public boolean sees(HostStep step) {
            return step.received()
                    .filter(in -> in.message() instanceof PutOk || in.message() instanceof GetOk)
                    .isPresent();
        }

        @Override
        public Observed after(HostStep step) {
            int client = step.host().index();
            return step.received()
                    .map(packet -> recordReply(client, (RegisterMessage) packet.message()))
                    .orElse(this);
        }

        private Observed recordReply(int client, RegisterMessage message) {
            return switch (message) {
                case PutOk _ ->
                        new Observed(
                                history.returned(client, Sequential.Done.DONE)
                                        .invoked(client, new Register.Read()));
                case GetOk(int _, char value) -> new Observed(history.returned(client, value));
                case Put _, Get _, ServerMessage _ -> this;
            };
        }
    }

    @Override
    public Setup setup(Bounds bounds) {
        var history = History.of(bounds.clients);
        for (int client = 0; client < bounds.clients; client++) {
            history = history.invoked(client, new Register.Write(valueWrittenBy(client)));
        }
        return new Setup()
                .hosts(Server.class, bounds.servers, at -> Outcome.to(initialServer(at)))
                .hosts(Client.class, bounds.clients, at -> startClient(bounds, at))
                .over(Network.UNORDERED)
                .ghost(new Observed(history));
    }

    private static Server initialServer(Local at) {
        var ballot = new Ballot(0, at.hosts(Server.class).getFirst());
        return new Server(ballot, Optional.empty(), Optional.empty(), false);
    }

    private static Outcome<Client> startClient(Bounds bounds, Local at) {
        int hostIndex = bounds.servers + at.index();
        return Outcome.to(new Client(hostIndex, Optional.of(hostIndex)))
                .send(serverFor(hostIndex, at), new Put(hostIndex, valueWrittenBy(at.index())));
    }

    private static char valueWrittenBy(int client) {
        return (char) ('A' + client);
    }

    private static HostId serverFor(int hostIndex, Local at) {
        var servers = at.hosts(Server.class);
        return servers.get(hostIndex % servers.size());
    }

    private static boolean isSmallestMajority(int servers, Local at) {
        return servers == at.role().size() / 2 + 1;
    }

    /// A server starts its only ballot when it receives a write request.
    public record Propose() implements Receive<Server, Put> {
        @Override
        public Outcome<Server> step(Server self, Packet<Put> in, Local at) {
            if (self.decided) return skip("already knows the decision");
            if (self.attempt.isPresent()) return skip("has already started a ballot");
            var put = in.message();
            var ballot = new Ballot(self.ballot.round() + 1, at.self());
            var attempt =
                    new Attempt(
                            new Proposal(put.request(), in.source(), put.value()),
                            Map.of(at.self(), self.accepted),
                            Set.of());
            return to(new Server(ballot, Optional.of(attempt), self.accepted, false))
                    .broadcast(at.peers(), new Prepare(ballot));
        }
    }

    /// A server promises a ballot that is higher than any it has seen.
    public record TakePart() implements Receive<Server, Prepare> {
        @Override
        public Outcome<Server> step(Server self, Packet<Prepare> in, Local at) {
            var ballot = in.message().ballot();
            if (self.decided) return skip("already knows the decision");
            if (self.ballot.compareTo(ballot) >= 0) {
                return skip("has already seen this ballot or a higher one");
            }
            return to(self.with(Server::ballot, ballot))
                    .send(in.source(), new Prepared(ballot, self.accepted));
        }
    }

    /// After a majority has promised, the proposer selects a safe value and starts phase 2.
    public record Choose() implements Receive<Server, Prepared> {
        @Override
        public Outcome<Server> step(Server self, Packet<Prepared> in, Local at) {
            if (self.decided) return skip("already knows the decision");
            if (!self.ballot.equals(in.message().ballot())) return skip("the ballot is stale");
            var attempt = self.attempt.orElseThrow();
            attempt =
                    attempt.with(
                            Attempt::prepared,
                            put(attempt.prepared, in.source(), in.message().accepted()));
            if (!isSmallestMajority(attempt.prepared().size(), at)) {
                return to(self.with(Server::attempt, Optional.of(attempt)));
            }
            var phase2Attempt =
                    new Attempt(
                            attempt.safe(), attempt.prepared, plus(attempt.acceptors, at.self()));
            var vote = new Vote(self.ballot, phase2Attempt.proposal());
            return to(new Server(self.ballot, Optional.of(phase2Attempt), Optional.of(vote), false))
                    .broadcast(at.peers(), new Accept(vote));
        }
    }

    /// A server accepts a proposal unless it has seen a higher ballot.
    public record Vouch() implements Receive<Server, Accept> {
        @Override
        public Outcome<Server> step(Server self, Packet<Accept> in, Local at) {
            var vote = in.message().vote();
            if (self.decided) return skip("already knows the decision");
            if (self.ballot.compareTo(vote.ballot()) > 0) return skip("has seen a higher ballot");
            return to(new Server(vote.ballot(), self.attempt, Optional.of(vote), false))
                    .send(in.source(), new Accepted(vote.ballot()));
        }
    }

    /// When a majority has accepted, the proposal is decided and the client is told.
    public record Decide() implements Receive<Server, Accepted> {
        @Override
        public Outcome<Server> step(Server self, Packet<Accepted> in, Local at) {
            if (self.decided) return skip("already knows the decision");
            if (!self.ballot.equals(in.message().ballot())) return skip("the ballot is stale");
            var attempt = self.attempt.orElseThrow();
            attempt = attempt.with(Attempt::acceptors, plus(attempt.acceptors, in.source()));
            if (!isSmallestMajority(attempt.acceptors().size(), at)) {
                return to(self.with(Server::attempt, Optional.of(attempt)));
            }
            var proposal = attempt.proposal();
            return to(new Server(self.ballot, Optional.of(attempt), self.accepted, true))
                    .broadcast(at.peers(), new Decided(new Vote(self.ballot, proposal)))
                    .send(proposal.client(), new PutOk(proposal.request()));
        }
    }

    /// A server learns the decision.
    public record Learn() implements Receive<Server, Decided> {
        @Override
        public Outcome<Server> step(Server self, Packet<Decided> in, Local at) {
            var vote = in.message().vote();
            if (self.decided) return skip("already knows the decision");
            return to(new Server(vote.ballot(), self.attempt, Optional.of(vote), true));
        }
    }

    /// A server that knows the decision responds to a read.
    public record Answer() implements Receive<Server, Get> {
        @Override
        public Outcome<Server> step(Server self, Packet<Get> in, Local at) {
            if (!self.decided) return skip("does not know the decision");
            var value = self.accepted.orElseThrow().proposal().value();
            return to(self).send(in.source(), new GetOk(in.message().request(), value));
        }
    }

    /// After its write completes, a client sends a read to the next server.
    public record Ask() implements Receive<Client, PutOk> {
        @Override
        public Outcome<Client> step(Client self, Packet<PutOk> in, Local at) {
            if (!self.awaitsReplyTo(in.message().request())) {
                return skip("is not awaiting this reply");
            }
            int request = 2 * self.number;
            return to(new Client(self.number, Optional.of(request)))
                    .send(serverFor(self.number + 1, at), new Get(request));
        }
    }

    /// The client has read, and is done.
    public record Finish() implements Receive<Client, GetOk> {
        @Override
        public Outcome<Client> step(Client self, Packet<GetOk> in, Local at) {
            if (!self.awaitsReplyTo(in.message().request())) {
                return skip("is not awaiting this reply");
            }
            return to(new Client(self.number, Optional.empty()));
        }
    }

    /// The history of operations is linearizable with respect to a single register.
    public record OneCopy(Observed observed) implements Linearizable {
        @Override
        public History history() {
            return observed.history;
        }

        @Override
        public Register specification() {
            return new Register(EMPTY);
        }
    }

    /// All servers that have decided agree on the proposal.
    public record Agreement(At<Server> one, At<Server> other) implements Invariant {
        @Override
        public boolean holds() {
            return !one.state().decided()
                    || !other.state().decided()
                    || one.state()
                            .accepted()
                            .map(Vote::proposal)
                            .equals(other.state().accepted().map(Vote::proposal));
        }
    }

    /// A value is chosen.
    public record ValueIsChosen(Packet<GetOk> answer) implements Reachable {
        @Override
        public boolean holds() {
            return answer.message().value() != EMPTY;
        }
    }

    /// Disables deadlock detection: a preempted proposer does not retry, so its client may
    /// block.
    public record MayStop() implements Final {
        @Override
        public boolean holds() {
            return true;
        }
    }
}
