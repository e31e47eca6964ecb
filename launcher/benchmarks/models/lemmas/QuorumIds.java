import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;
import java.util.*;

/// Allocators draw unique numbers by raising the counters of a majority.
public final class QuorumIds implements Protocol<QuorumIds.Bounds> {

    record Bounds(@Default("2") @Range(min = 1) int allocators, @Default("3") @Range(min = 1) int counters,
            @Default("2") int last) {}

    record Allocator(int wanted, Set<HostId> acks, Set<Integer> owned) {}

    record Counter(int high) {}

    record Raise(int number) implements Message {}

    record Reply(int number, boolean ok) implements Message {}

    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(Allocator.class, bounds.allocators(), _ -> Outcome.to(new Allocator(1, Set.of(), Set.of())))
                .hosts(Counter.class, bounds.counters(), _ -> Outcome.to(new Counter(0)))
                .mayStop();
    }

    @Triggered(Trigger.TIMEOUT)
    record Draw(Bounds bounds) implements HostAction<Allocator> {
        public Outcome<Allocator> step(Allocator self, Local at) {
            if (self.wanted > bounds.last()) return skip("no numbers remain");
            return to(self).broadcast(at.hosts(Counter.class), new Raise(self.wanted));
        }
    }

    record OnRaise() implements Receive<Counter, Raise> {
        public Outcome<Counter> step(Counter self, Packet<Raise> in, Local at) {
            int number = in.message().number;
            if (number <= self.high) return to(self).send(in.source(), new Reply(self.high, false));
            return to(new Counter(number)).send(in.source(), new Reply(number, true));
        }
    }

    record OnReply(Bounds bounds) implements Receive<Allocator, Reply> {
        public Outcome<Allocator> step(Allocator self, Packet<Reply> in, Local at) {
            var reply = in.message();
            if (reply.number < self.wanted) return skip("is stale");
            if (!reply.ok) return to(new Allocator(reply.number + 1, Set.of(), self.owned));
            var acks = plus(self.acks, in.source());
            if (2 * acks.size() <= bounds.counters()) return to(new Allocator(self.wanted, acks, self.owned));
            return to(new Allocator(self.wanted + 1, Set.of(), plus(self.owned, self.wanted)));
        }
    }

    record Unique(At<Allocator> a, At<Allocator> b) implements Invariant {
        public boolean holds() {
            return a.equals(b) || intersection(a.state().owned, b.state().owned).isEmpty();
        }
    }
}
