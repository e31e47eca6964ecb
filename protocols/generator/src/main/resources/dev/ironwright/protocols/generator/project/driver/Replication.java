package protocol;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.Collections;
import java.util.List;
import java.util.Map;

/// A primary appends requests to its log, and commits an entry once every backup has stored it.
public final class Replication implements Protocol<Replication.Bounds> {

    /// The size of the model to check. Each kind of fault occurs at most `faults` times.
    public record Bounds(
            @Default("2") @Range(min = 1, max = 5) int backups,
            @Default("a,b") List<String> requests,
            @Default("1") @Range(min = 0, max = 3) int faults) {}

    public record Primary(List<String> log, int committed, Map<HostId, Integer> stored) {}

    public record Backup(List<String> log) {}

    public record Store(int index, String request) implements Message {}

    public record Stored(int length) implements Message {}

    @Override
    public Setup setup(Bounds bounds) {
        var stored = mapOf(HostId.all(Backup.class, bounds.backups), _ -> 0);
        return new Setup()
                .hosts(Primary.class, 1, _ -> Outcome.to(new Primary(List.of(), 0, stored)))
                .hosts(Backup.class, bounds.backups, _ -> Outcome.to(new Backup(List.of())))
                .over(Network.UNORDERED)
                .faults(
                        new Faults()
                                // A backup's whole log survives a crash.
                                .crashes(Backup.class, bounds.faults, backup -> backup)
                                .drops(bounds.faults)
                                .duplicates(bounds.faults))
                .mayStop();
    }

    /// The primary accepts a request and sends it to the backups.
    public record Submit(String request) implements HostAction<Primary> {
        @Override
        public Outcome<Primary> step(Primary self, Local at) {
            if (self.log.contains(request)) return skip("has this request");
            return to(new Primary(append(self.log, request), self.committed, self.stored))
                    .broadcast(at.hosts(Backup.class), new Store(self.log.size(), request));
        }
    }

    /// A backup stores the next entry. It discards other entries with `stay`, because `skip`
    /// would mean that they are never delivered, and so never tested.
    public record OnStore() implements Receive<Backup, Store> {
        @Override
        public Outcome<Backup> step(Backup self, Packet<Store> in, Local at) {
            if (in.message().index != self.log.size()) return stay();
            var log = append(self.log, in.message().request);
            return to(new Backup(log)).send(in.source(), new Stored(log.size()));
        }
    }

    /// The primary records an acknowledgement, unless it is stale.
    public record OnStored() implements Receive<Primary, Stored> {
        @Override
        public Outcome<Primary> step(Primary self, Packet<Stored> in, Local at) {
            if (in.message().length <= self.stored.get(in.source())) return stay();
            var stored = put(self.stored, in.source(), in.message().length);
            return to(new Primary(self.log, Collections.min(stored.values()), stored));
        }
    }

    /// Every backup has the committed entries.
    record CommittedIsStored(At<Primary> primary, At<Backup> backup) implements Invariant {
        @Override
        public boolean holds() {
            var committed = primary.state().log.subList(0, primary.state().committed);
            var log = backup.state().log;
            return committed.size() <= log.size()
                    && committed.equals(log.subList(0, committed.size()));
        }
    }
}
