import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;
import java.util.*;

/// An authority distributes, activates and retires keys, so every service accepts every other's signature.
public final class KeyRotation implements Protocol<KeyRotation.Bounds> {

    record Bounds(@Default("2") @Range(min = 1) int services, @Default("2") int rotations) {}

    enum Phase { INSTALL, ACTIVATE, RETIRE }

    record Authority(int key, Phase phase, Set<HostId> done) {}

    record Service(int signing, Set<Integer> trusted) {}

    record Order(int key, Phase phase) implements Message {}

    record Done(int key, Phase phase) implements Message {}

    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(Authority.class, 1, _ -> Outcome.to(new Authority(1, Phase.INSTALL, Set.of())))
                .hosts(Service.class, bounds.services(), _ -> Outcome.to(new Service(0, Set.of(0))))
                .mayStop();
    }

    record Announce(Bounds bounds) implements HostAction<Authority> {
        public Outcome<Authority> step(Authority self, Local at) {
            if (self.key > bounds.rotations()) return skip("has finished");
            return to(self).broadcast(at.hosts(Service.class), new Order(self.key, self.phase));
        }
    }

    record Obey() implements Receive<Service, Order> {
        public Outcome<Service> step(Service self, Packet<Order> in, Local at) {
            int key = in.message().key;
            if (key < self.signing) return skip("is stale");
            var next = switch (in.message().phase) {
                case INSTALL -> new Service(self.signing, plus(self.trusted, key));
                case ACTIVATE -> new Service(key, self.trusted);
                case RETIRE -> new Service(self.signing, minus(self.trusted, key - 1));
            };
            return to(next).send(in.source(), new Done(key, in.message().phase));
        }
    }

    record Collect() implements Receive<Authority, Done> {
        public Outcome<Authority> step(Authority self, Packet<Done> in, Local at) {
            if (in.message().key != self.key || in.message().phase != self.phase) return skip("is stale");
            var done = plus(self.done, in.source());
            if (!done.containsAll(at.hosts(Service.class))) return to(new Authority(self.key, self.phase, done));
            return to(switch (self.phase) {
                case INSTALL -> new Authority(self.key, Phase.ACTIVATE, Set.of());
                case ACTIVATE -> new Authority(self.key, Phase.RETIRE, Set.of());
                case RETIRE -> new Authority(self.key + 1, Phase.INSTALL, Set.of());
            });
        }
    }

    record Accepted(At<Service> signer, At<Service> verifier) implements Invariant {
        public boolean holds() {
            return verifier.state().trusted.contains(signer.state().signing);
        }
    }
}
