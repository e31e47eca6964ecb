import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;
import java.util.*;

/// A store deletes the versions below every reader's reported watermark, so open snapshots survive.
public final class SnapshotVacuum implements Protocol<SnapshotVacuum.Bounds> {

    record Bounds(@Default("2") @Range(min = 1) int readers, @Default("2") int versions) {}

    record Store(int latest, int oldest, Map<HostId, Integer> marks) {}

    record Reader(int known, Optional<Integer> snapshot) {}

    record Published(int version) implements Message {}

    record Mark(int version) implements Message {}

    public Setup setup(Bounds bounds) {
        var marks = mapOf(HostId.all(Reader.class, bounds.readers()), _ -> 0);
        return new Setup()
                .hosts(Store.class, 1, _ -> Outcome.to(new Store(0, 0, marks)))
                .hosts(Reader.class, bounds.readers(), _ -> Outcome.to(new Reader(0, Optional.empty())))
                .mayStop();
    }

    record Publish(Bounds bounds) implements HostAction<Store> {
        public Outcome<Store> step(Store self, Local at) {
            if (self.latest >= bounds.versions()) return skip("is the last version");
            return to(new Store(self.latest + 1, self.oldest, self.marks))
                    .broadcast(at.hosts(Reader.class), new Published(self.latest + 1));
        }
    }

    record Learn() implements Receive<Reader, Published> {
        public Outcome<Reader> step(Reader self, Packet<Published> in, Local at) {
            return to(new Reader(Math.max(self.known, in.message().version), self.snapshot));
        }
    }

    record OpenOrClose() implements HostAction<Reader> {
        public Outcome<Reader> step(Reader self, Local at) {
            return to(new Reader(self.known, self.snapshot.isEmpty() ? Optional.of(self.known) : Optional.empty()));
        }
    }

    record Report() implements HostAction<Reader> {
        public Outcome<Reader> step(Reader self, Local at) {
            return to(self).send(at.host(Store.class), new Mark(self.snapshot.orElse(self.known)));
        }
    }

    record Vacuum() implements Receive<Store, Mark> {
        public Outcome<Store> step(Store self, Packet<Mark> in, Local at) {
            if (in.message().version <= self.marks.get(in.source())) return skip("is stale");
            var marks = put(self.marks, in.source(), in.message().version);
            return to(new Store(self.latest, Collections.min(marks.values()), marks));
        }
    }

    record SnapshotExists(At<Store> store, At<Reader> reader) implements Invariant {
        public boolean holds() {
            var open = reader.state().snapshot;
            return open.isEmpty() || store.state().oldest <= open.get() && open.get() <= store.state().latest;
        }
    }
}
