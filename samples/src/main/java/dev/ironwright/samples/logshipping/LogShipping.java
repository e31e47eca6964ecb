package dev.ironwright.samples.logshipping;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.List;

/// Primary-backup log replication over a connection that may break.
///
/// The connection delivers in order, but a break silently loses the packets in flight. Entries
/// therefore carry their log index: the backup appends only the next entry, and requests
/// retransmission when it detects a gap.
public final class LogShipping implements Protocol<LogShipping.Bounds> {

    /// The bounds of the search.
    ///
    /// @param entries how long the log may become
    /// @param values how many different entries there are
    /// @param partitions how often the connection breaks
    public record Bounds(
            @Default("3") @Range(min = 1, max = 5) int entries,
            @Default("2") @Range(min = 1, max = 5) int values,
            @Default("1") @Range(min = 0, max = 3) int partitions) {

        /// The values that can be written.
        public List<Integer> data() {
            return range(1, values);
        }
    }

    /// The primary, which accepts writes.
    public record Primary(List<Integer> log) {}

    /// The backup, which replicates the primary's log.
    public record Backup(List<Integer> log) {}

    /// A log entry and its index.
    public record Entry(int place, int value) implements Message {}

    /// Requests retransmission of the entry at the given index.
    public record Missing(int place) implements Message {}

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(Primary.class, 1, at -> Outcome.to(new Primary(List.of())))
                .hosts(Backup.class, 1, at -> Outcome.to(new Backup(List.of())))
                .faults(new Faults().partitions(bounds.partitions))
                .over(Network.ORDERED);
    }

    /// The primary appends a value to its log and sends it to the backup once.
    public record Write(@In("data") int value, Bounds bounds) implements HostAction<Primary> {
        @Override
        public Outcome<Primary> step(Primary self, Local at) {
            if (self.log.size() == bounds.entries) return skip("the log is full");
            return to(new Primary(append(self.log, value)))
                    .send(at.host(Backup.class), new Entry(self.log.size(), value));
        }
    }

    /// The backup appends the next entry, or requests retransmission if it detects a gap.
    public record Take() implements Receive<Backup, Entry> {
        @Override
        public Outcome<Backup> step(Backup self, Packet<Entry> in, Local at) {
            int next = self.log.size();
            var entry = in.message();
            if (entry.place() < next) return stay();
            if (entry.place() > next) return to(self).send(in.source(), new Missing(next));
            return to(new Backup(append(self.log, entry.value())));
        }
    }

    /// The primary sends the next entry that the backup misses.
    public record SendAgain() implements Receive<Primary, Missing> {
        @Override
        public Outcome<Primary> step(Primary self, Packet<Missing> in, Local at) {
            int index = in.message().place();
            return to(self).send(in.source(), new Entry(index, self.log.get(index)));
        }
    }

    /// The backup's log is a prefix of the primary's.
    public record BackupAgrees(At<Primary> primary, At<Backup> backup) implements Invariant {
        @Override
        public boolean holds() {
            var log = backup.state().log();
            var primaryLog = primary.state().log();
            return log.size() <= primaryLog.size() && primaryLog.subList(0, log.size()).equals(log);
        }
    }

    /// The backup can have the whole log.
    public record AllArrives(At<Backup> backup, Bounds bounds) implements Reachable {
        @Override
        public boolean holds() {
            return backup.state().log().size() == bounds.entries;
        }
    }

    /// Replication may stop early, because the loss of the last entry goes undetected.
    public record MayEnd() implements Final {
        @Override
        public boolean holds() {
            return true;
        }
    }
}
