import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;
import java.util.*;

/// A recoverer seals a majority of stores and adopts the longest log, which has every committed entry.
public final class SealedLog implements Protocol<SealedLog.Bounds> {

    record Bounds(@Default("3") @Range(min = 1) int stores, @Default("2") int length,
            @Default("a,b") List<String> values) {}

    record Writer(List<String> log, int committed, Map<HostId, Integer> stored) {}

    record Store(List<String> log, boolean closed) {}

    record Recoverer(List<String> log, Set<HostId> heard, boolean done) {}

    record Add(int index, String value) implements Message {}

    record Added(int length) implements Message {}

    record Sealed(List<String> log) implements Message {}

    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(Writer.class, 1, _ -> Outcome.to(new Writer(List.of(), 0, Map.of())))
                .hosts(Store.class, bounds.stores(), _ -> Outcome.to(new Store(List.of(), false)))
                .hosts(Recoverer.class, 1, _ -> Outcome.to(new Recoverer(List.of(), Set.of(), false)))
                .mayStop();
    }

    record Write(String value, Bounds bounds) implements HostAction<Writer> {
        public Outcome<Writer> step(Writer self, Local at) {
            if (self.log.size() >= bounds.length()) return skip("is full");
            return to(new Writer(append(self.log, value), self.committed, self.stored))
                    .broadcast(at.hosts(Store.class), new Add(self.log.size(), value));
        }
    }

    record OnAdd() implements Receive<Store, Add> {
        public Outcome<Store> step(Store self, Packet<Add> in, Local at) {
            if (self.closed || in.message().index != self.log.size()) return skip("cannot append");
            var log = append(self.log, in.message().value);
            return to(new Store(log, false)).send(in.source(), new Added(log.size()));
        }
    }

    record OnAdded(Bounds bounds) implements Receive<Writer, Added> {
        public Outcome<Writer> step(Writer self, Packet<Added> in, Local at) {
            int n = in.message().length;
            if (n <= self.stored.getOrDefault(in.source(), 0)) return skip("is stale");
            var stored = put(self.stored, in.source(), n);
            long copies = at.hosts(Store.class).stream().filter(it -> stored.getOrDefault(it, 0) >= n).count();
            int committed = 2 * copies > bounds.stores() ? Math.max(n, self.committed) : self.committed;
            return to(new Writer(self.log, committed, stored));
        }
    }

    record Seal() implements HostAction<Store> {
        public Outcome<Store> step(Store self, Local at) {
            return to(new Store(self.log, true)).send(at.host(Recoverer.class), new Sealed(self.log));
        }
    }

    record OnSealed(Bounds bounds) implements Receive<Recoverer, Sealed> {
        public Outcome<Recoverer> step(Recoverer self, Packet<Sealed> in, Local at) {
            if (self.done) return skip("has recovered");
            var heard = plus(self.heard, in.source());
            var log = in.message().log.size() > self.log.size() ? in.message().log : self.log;
            return to(new Recoverer(log, heard, 2 * heard.size() > bounds.stores()));
        }
    }

    record NothingLost(At<Writer> writer, At<Recoverer> recoverer) implements Invariant {
        public boolean holds() {
            int n = writer.state().committed;
            var log = recoverer.state().log;
            return !recoverer.state().done
                    || n <= log.size() && log.subList(0, n).equals(writer.state().log.subList(0, n));
        }
    }
}
