package dev.ironwright.samples.raftservice;

/// Limits a server's applied entries, uncommitted entries and pending reads to
/// [Parameters#bufferBytes] each. A character counts as one byte.
///
/// The stored state has no running totals. The log is measured periodically and after each
/// large entry, so it can grow by the limit in between.
final class SizeLimits {

    /// The number of entries between measurements. A large entry exceeds `limit / PERIOD`.
    private static final int PERIOD = 1024;

    /// The approximate size of an item without its text.
    private static final int OVERHEAD = 64;

    private SizeLimits() {}

    /// Returns whether the leader must commit entries before it accepts another write.
    static boolean isLogFull(Server self, Parameters parameters) {
        long bytes = 0;
        for (long index = self.commitIndex() + 1; index <= self.log().last(); index++) {
            bytes += size(self.log().at(index));
        }
        return !parameters.legacy() && bytes >= parameters.bufferBytes();
    }

    /// Returns whether the leader must serve pending reads before it accepts another.
    static boolean areReadsFull(Server self, Parameters parameters) {
        long bytes = 0;
        for (var read : self.leader().reads()) {
            bytes += OVERHEAD + read.key().length();
        }
        return !parameters.legacy() && bytes >= parameters.bufferBytes();
    }

    /// Compacts the log to half of the limit if it exceeds the limit.
    ///
    /// @param before the commit index before this step
    static Server compacting(Server self, long before, Parameters parameters) {
        var log = self.log();
        boolean isDue = self.commitIndex() / PERIOD > before / PERIOD;
        for (long index = before + 1; index <= self.commitIndex(); index++) {
            isDue |= size(log.at(index)) > parameters.bufferBytes() / PERIOD;
        }
        if (!isDue || parameters.legacy()) return self;
        long bytes = 0;
        for (var entry : log.entries()) {
            bytes += size(entry);
        }
        if (bytes <= parameters.bufferBytes()) return self;
        long index = log.base();
        long last = lastCompactable(self);
        while (index < last && bytes > parameters.bufferBytes() / 2) {
            index++;
            bytes -= size(log.at(index));
        }
        return self.with(Server::log, log.compactTo(index));
    }

    /// A leader keeps unsent entries, which would otherwise cost a snapshot. It sends without
    /// waiting for acknowledgements, so a follower that is down does not delay compaction.
    private static long lastCompactable(Server self) {
        long index = self.commitIndex();
        if (self.part() instanceof Part.Leader leader) {
            for (var progress : leader.others().values()) {
                index = Math.min(index, progress.next() - 1);
            }
        }
        return index;
    }

    private static long size(Entry entry) {
        return entry.content() instanceof Entry.Execute execute
                ? OVERHEAD + execute.text().length()
                : OVERHEAD;
    }
}
