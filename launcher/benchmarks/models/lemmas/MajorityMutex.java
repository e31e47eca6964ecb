import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;
import java.util.*;

/// Clients lock a majority of arbiters, and release them or give up, in numbered attempts.
public final class MajorityMutex implements Protocol<MajorityMutex.Bounds> {

    record Bounds(@Default("2") @Range(min = 1) int contenders, @Default("3") @Range(min = 1) int arbiters,
            @Default("2") @Range(min = 1) int attempts) {}

    record Contender(int attempt, Set<HostId> grants, boolean inside) {}

    record Arbiter(Optional<HostId> holder, int attempt) {}

    record Acquire(int attempt) implements Message {}

    record Grant(int attempt) implements Message {}

    record Release(int attempt) implements Message {}

    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(Contender.class, bounds.contenders(), _ -> Outcome.to(new Contender(1, Set.of(), false)))
                .hosts(Arbiter.class, bounds.arbiters(), _ -> Outcome.to(new Arbiter(Optional.empty(), 0)))
                .mayStop();
    }

    @Triggered(Trigger.TIMEOUT)
    record Request() implements HostAction<Contender> {
        public Outcome<Contender> step(Contender self, Local at) {
            if (self.inside) return skip("has the lock");
            return to(self).broadcast(at.hosts(Arbiter.class), new Acquire(self.attempt));
        }
    }

    record OnAcquire() implements Receive<Arbiter, Acquire> {
        public Outcome<Arbiter> step(Arbiter self, Packet<Acquire> in, Local at) {
            if (self.holder.isPresent()) return skip("is taken");
            int attempt = in.message().attempt;
            return to(new Arbiter(Optional.of(in.source()), attempt)).send(in.source(), new Grant(attempt));
        }
    }

    record OnGrant(Bounds bounds) implements Receive<Contender, Grant> {
        public Outcome<Contender> step(Contender self, Packet<Grant> in, Local at) {
            if (in.message().attempt != self.attempt) return skip("is stale");
            var grants = plus(self.grants, in.source());
            return to(new Contender(self.attempt, grants, 2 * grants.size() > bounds.arbiters()));
        }
    }

    @Triggered(Trigger.TIMEOUT)
    record Leave(Bounds bounds) implements HostAction<Contender> {
        public Outcome<Contender> step(Contender self, Local at) {
            if (self.attempt >= bounds.attempts()) return skip("is the last attempt");
            return to(new Contender(self.attempt + 1, Set.of(), false))
                    .broadcast(at.hosts(Arbiter.class), new Release(self.attempt));
        }
    }

    record OnRelease() implements Receive<Arbiter, Release> {
        public Outcome<Arbiter> step(Arbiter self, Packet<Release> in, Local at) {
            if (!self.holder.equals(Optional.of(in.source()))) return skip("is not from the holder");
            if (in.message().attempt != self.attempt) return skip("is for another attempt");
            return to(new Arbiter(Optional.empty(), 0));
        }
    }

    record Exclusion(At<Contender> a, At<Contender> b) implements Invariant {
        public boolean holds() {
            return a.equals(b) || !(a.state().inside && b.state().inside);
        }
    }
}
