import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;
import java.util.*;

/// A writer appends to journals, and commits an entry once a majority has stored it.
public final class QuorumJournal implements Protocol<QuorumJournal.Bounds> {

    record Bounds(@Default("3") @Range(min = 1) int journals, @Default("2") int length,
            @Default("a,b") List<String> values) {}

    record Writer(List<String> log, int committed, Set<HostId> acks) {}

    record Journal(List<String> log) {}

    record Store(int index, String value) implements Message {}

    record Stored(int length) implements Message {}

    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(Writer.class, 1, _ -> Outcome.to(new Writer(List.of(), 0, Set.of())))
                .hosts(Journal.class, bounds.journals(), _ -> Outcome.to(new Journal(List.of())))
                .mayStop();
    }

    record Write(String value, Bounds bounds) implements HostAction<Writer> {
        public Outcome<Writer> step(Writer self, Local at) {
            if (self.log.size() >= bounds.length()) return skip("is full");
            return to(new Writer(append(self.log, value), self.committed, self.acks))
                    .broadcast(at.hosts(Journal.class), new Store(self.log.size(), value));
        }
    }

    record OnStore() implements Receive<Journal, Store> {
        public Outcome<Journal> step(Journal self, Packet<Store> in, Local at) {
            if (in.message().index != self.log.size()) return skip("is not next");
            var log = append(self.log, in.message().value);
            return to(new Journal(log)).send(in.source(), new Stored(log.size()));
        }
    }

    record OnStored(Bounds bounds) implements Receive<Writer, Stored> {
        public Outcome<Writer> step(Writer self, Packet<Stored> in, Local at) {
            if (in.message().length <= self.committed) return skip("is committed");
            var acks = plus(self.acks, in.source());
            if (2 * acks.size() > bounds.journals()) return to(new Writer(self.log, self.committed + 1, Set.of()));
            return to(new Writer(self.log, self.committed, acks));
        }
    }

    record Durable(At<Writer> writer, Hosts<Journal> journals, Bounds bounds) implements Invariant {
        public boolean holds() {
            int n = writer.state().committed;
            var prefix = writer.state().log.subList(0, n);
            long copies = journals.stream()
                    .filter(it -> it.state().log.size() >= n && it.state().log.subList(0, n).equals(prefix))
                    .count();
            return 2 * copies > bounds.journals();
        }
    }
}
