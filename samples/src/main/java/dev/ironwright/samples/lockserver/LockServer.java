package dev.ironwright.samples.lockserver;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.LeadsTo;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Range;
import dev.ironwright.protocols.Reachable;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.When;

/// A server grants one lock to its clients, over a network that delivers each packet once.
///
/// `MutualExclusion` is true but not inductive: `infer lock-server` finds the missing lemmas.
public final class LockServer implements Protocol<LockServer.Bounds> {

    ///
    /// The bounds of the search.
    ///
    /// @param fair whether to assume fairness, and check liveness
    public record Bounds(
            @Default("3") @Range(min = 1, max = 20) int clients, @Default("false") boolean fair) {}

    /// The server, which is free while it has the lock itself.
    public record Server(boolean free) {}

    /// The stage of a client.
    public enum Stage {
        IDLE,
        WAITING,
        HOLDING
    }

    public record Client(Stage stage) {}

    /// A client asks for the lock.
    public record Request() implements Message {}

    /// The server hands the lock to a client.
    public record Grant() implements Message {}

    /// A client returns the lock.
    public record Release() implements Message {}

    @Override
    public Setup setup(Bounds bounds) {
        var setup =
                new Setup()
                        .hosts(Server.class, 1, _ -> Outcome.to(new Server(true)))
                        .hosts(
                                Client.class,
                                bounds.clients(),
                                _ -> Outcome.to(new Client(Stage.IDLE)))
                        .over(Network.UNORDERED)
                        .symmetric(Client.class);
        return bounds.fair() ? setup.weaklyFair(Leave.class).fairDelivery() : setup;
    }

    /// An idle client requests the lock.
    public record Ask() implements HostAction<Client> {
        @Override
        public Outcome<Client> step(Client self, Local at) {
            if (self.stage != Stage.IDLE) return skip("has already requested the lock");
            return to(new Client(Stage.WAITING)).send(at.host(Server.class), new Request());
        }
    }

    /// The server grants a request. Requests wait in the network while the lock is taken.
    public record Serve() implements Receive<Server, Request> {
        @Override
        public Outcome<Server> step(Server self, Packet<Request> in, Local at) {
            if (!self.free) return skip("the lock is taken");
            return to(new Server(false)).send(in.source(), new Grant());
        }
    }

    /// A client receives the lock.
    public record Enter() implements Receive<Client, Grant> {
        @Override
        public Outcome<Client> step(Client self, Packet<Grant> in, Local at) {
            return to(new Client(Stage.HOLDING));
        }
    }

    /// The holder returns the lock.
    public record Leave() implements HostAction<Client> {
        @Override
        public Outcome<Client> step(Client self, Local at) {
            if (self.stage != Stage.HOLDING) return skip("does not hold the lock");
            return to(new Client(Stage.IDLE)).send(at.host(Server.class), new Release());
        }
    }

    /// The server takes the lock back.
    public record Reclaim() implements Receive<Server, Release> {
        @Override
        public Outcome<Server> step(Server self, Packet<Release> in, Local at) {
            return to(new Server(true));
        }
    }

    /// Two clients never hold the lock at once.
    public record MutualExclusion(At<Client> one, At<Client> other) implements Invariant {
        @Override
        public boolean holds() {
            return one.id().equals(other.id())
                    || one.state().stage() != Stage.HOLDING
                    || other.state().stage() != Stage.HOLDING;
        }
    }

    /// A client can get the lock.
    public record LockIsHeld(At<Client> client) implements Reachable {
        @Override
        public boolean holds() {
            return client.state().stage() == Stage.HOLDING;
        }
    }

    /// A client that waits gets the lock.
    @When("fair")
    public record NoStarvation(At<Client> client) implements LeadsTo {
        @Override
        public boolean from() {
            return client.state().stage() == Stage.WAITING;
        }

        @Override
        public boolean to() {
            return client.state().stage() == Stage.HOLDING;
        }
    }
}
