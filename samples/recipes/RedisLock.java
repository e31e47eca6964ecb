import dev.ironwright.protocols.*;

import java.util.List;
import java.util.Map;

/// The manual's lock recipe, run by the code that executes Redis commands in the services.
///
/// The network may deliver a request at any later time, and any number of times. That covers
/// retries, and commands that take effect after their client has timed out.
public final class RedisLock implements Protocol<RedisLock.Bounds> {

    record Bounds(@Default("2") @Range(min = 1) int clients) {}

    enum Phase { CREATING, READING, ACQUIRING, HOLDING, RELEASING, DONE }

    record Store(Map<String, String> values) {}

    /// A client acquires the lock once, with its name as the token.
    ///
    /// @param free the free value that it read last
    /// @param pending the command whose reply it awaits
    record Client(Phase phase, String free, String pending) {}

    record Request(String command) implements Message {}

    /// @param value the string in the reply, or `nil` if it has none
    record Reply(String command, String value) implements Message {}

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(Store.class, 1, _ -> Outcome.to(new Store(Map.of())))
                .hosts(Client.class, bounds.clients(), at -> start(at))
                .mayStop();
    }

    static Outcome<Client> start(Local at) {
        return send(Phase.CREATING, "", "SET lock free NX", at);
    }

    static Outcome<Client> send(Phase phase, String free, String command, Local at) {
        return Outcome.to(new Client(phase, free, command)).broadcast(at.hosts(Store.class), new Request(command));
    }

    record Execute() implements Receive<Store, Request> {
        @Override
        public Outcome<Store> step(Store self, Packet<Request> in, Local at) {
            var command = in.message().command();
            var request = KeyValueTransaction.encode(List.of(List.of(command.split(" "))));
            var result = KeyValueTransaction.parse(request).orElseThrow().execute(self.values);
            var value = result.reply().lines().skip(2).findFirst().orElse("nil");
            return to(new Store(KeyValueTable.with(self.values, result.updates()))).send(in.source(), new Reply(command, value));
        }
    }

    record Continue() implements Receive<Client, Reply> {
        @Override
        public Outcome<Client> step(Client self, Packet<Reply> in, Local at) {
            if (!in.message().command().equals(self.pending)) return skip("is not awaited");
            var value = in.message().value();
            var token = "held-" + at.self();
            if (self.phase == Phase.RELEASING) return to(new Client(Phase.DONE, "", ""));
            if (self.phase == Phase.READING && value.startsWith("free")) {
                return send(Phase.ACQUIRING, value, "SET lock " + token + " IFEQ " + value + " GET", at);
            }
            if (self.phase == Phase.ACQUIRING && (value.equals(self.free) || value.equals(token))) {
                return to(new Client(Phase.HOLDING, "", ""));
            }
            return send(Phase.READING, "", "GET lock", at);
        }
    }

    record Release() implements HostAction<Client> {
        @Override
        public Outcome<Client> step(Client self, Local at) {
            if (self.phase != Phase.HOLDING) return skip("does not hold the lock");
            var command = "SET lock free-" + at.self() + " IFEQ held-" + at.self();
            return send(Phase.RELEASING, "", command, at);
        }
    }

    /// At most one client holds the lock.
    record MutualExclusion(At<Client> a, At<Client> b) implements Invariant {
        @Override
        public boolean holds() {
            return a.id().equals(b.id()) || a.state().phase() != Phase.HOLDING || b.state().phase() != Phase.HOLDING;
        }
    }

    /// The store holds only the token of a client that is going to release it.
    record NeverOrphaned(At<Store> store, At<Client> client) implements Invariant {
        @Override
        public boolean holds() {
            return !store.state().values().containsValue("held-" + client.id())
                    || List.of(Phase.ACQUIRING, Phase.HOLDING, Phase.RELEASING).contains(client.state().phase());
        }
    }

    /// Every client can acquire and release the lock.
    record AllDone(Hosts<Client> clients) implements Reachable {
        @Override
        public boolean holds() {
            return clients.all().stream().allMatch(it -> it.state().phase() == Phase.DONE);
        }
    }
}
