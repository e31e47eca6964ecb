package dev.ironwright.samples.singlecopyregister;

import dev.ironwright.protocols.*;
import dev.ironwright.protocols.history.History;
import dev.ironwright.protocols.history.Linearizable;
import dev.ironwright.protocols.history.Register;
import dev.ironwright.protocols.history.Sequential;

import java.util.Optional;

/// An unreplicated register, which is linearizable with one server but not with two.
///
/// Servers do not communicate, so a read from one can miss a completed write to another. Each
/// client writes once and then reads from the next server.
public final class SingleCopyRegister implements Protocol<SingleCopyRegister.Bounds> {

    /// The register's initial value.
    static final char EMPTY = '-';

    /// The number of participants.
    public record Bounds(
            @Default("1") @Range(min = 1, max = 10) int servers,
            @Default("2") @Range(min = 1, max = 10) int clients) {}

    /// A server, which stores the last value written to it.
    public record Server(char value) {}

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

    /// A write request.
    public record Put(int request, char value) implements RegisterMessage {}

    /// A read request.
    public record Get(int request) implements RegisterMessage {}

    /// The response to a write.
    public record PutOk(int request) implements RegisterMessage {}

    /// The response to a read.
    public record GetOk(int request, char value) implements RegisterMessage {}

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
                case Put _, Get _ -> this;
            };
        }
    }

    @Override
    public Setup setup(Bounds bounds) {
        var history = History.of(bounds.clients);
        for (int client = 0; client < bounds.clients; client++) {
            history = history.invoked(client, new Register.Write(valueOf(client)));
        }
        return new Setup()
                .hosts(Server.class, bounds.servers, _ -> Outcome.to(new Server(EMPTY)))
                .hosts(Client.class, bounds.clients, at -> initialClient(bounds, at))
                .over(Network.UNORDERED)
                .ghost(new Observed(history));
    }

    private static char valueOf(int client) {
        return (char) ('A' + client);
    }

    private static HostId serverFor(int number, Local at) {
        var servers = at.hosts(Server.class);
        return servers.get(number % servers.size());
    }

    private static Outcome<Client> initialClient(Bounds bounds, Local at) {
        int number = bounds.servers + at.index();
        return Outcome.to(new Client(number, Optional.of(number)))
                .send(serverFor(number, at), new Put(number, valueOf(at.index())));
    }

    /// A server applies and acknowledges a write.
    public record Write() implements Receive<Server, Put> {
        @Override
        public Outcome<Server> step(Server self, Packet<Put> in, Local at) {
            return to(new Server(in.message().value()))
                    .send(in.source(), new PutOk(in.message().request()));
        }
    }

    /// A server responds to a read.
    public record Answer() implements Receive<Server, Get> {
        @Override
        public Outcome<Server> step(Server self, Packet<Get> in, Local at) {
            return to(self).send(in.source(), new GetOk(in.message().request(), self.value));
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

    /// A read can return a written value.
    public record SomethingIsRead(Packet<GetOk> answer) implements Reachable {
        @Override
        public boolean holds() {
            return answer.message().value() != EMPTY;
        }
    }

    /// All clients are done.
    public record AllDone(At<Client> client) implements Final {
        @Override
        public boolean holds() {
            return client.state().awaited().isEmpty();
        }
    }
}
