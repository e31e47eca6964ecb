package dev.ironwright.samples.raftservice;

/// Limits a server's applied entries, uncommitted entries and pending reads to
/// [Parameters#bufferBytes] each. A character counts as one byte.
///
/// The stored state has no running totals. The log is measured periodically and after each
/// large entry, so it can grow by the limit in between.
final class SizeLimits {

    /// The number of entries between measurements. A large entry exceeds `limit / PERIOD`.
    private static final int ENTRIES_PER_SIZE_CHECK = 1024;

    /// The approximate size of an item without its text.
    private static final int ITEM_OVERHEAD_BYTES = 64;

    private SizeLimits() {}

    /// Returns whether the leader must commit entries before it accepts another write.
    static boolean isLogFull(Server self, Parameters parameters) {
        long bytes = 0;
        for (long index = self.commitIndex() + 1; index <= self.log().last(); index++) {
            bytes += sizeInBytes(self.log().entryAt(index));
        }
        return !parameters.legacy() && bytes >= parameters.bufferBytes();
    }

    /// Returns whether the leader must serve pending reads before it accepts another.
    static boolean isReadQueueFull(Server self, Parameters parameters) {
        long bytes = 0;
        for (var read : self.leader().reads()) {
            bytes += ITEM_OVERHEAD_BYTES + read.key().length();
        }
        return !parameters.legacy() && bytes >= parameters.bufferBytes();
    }

    /// Compacts the log to half of the limit if it exceeds the limit.
    ///
    /// @param before the commit index before this step
    static Server compactIfOversized(Server self, long before, Parameters parameters) {
        var log = self.log();
        boolean isSizeCheckDue =
                self.commitIndex() / ENTRIES_PER_SIZE_CHECK > before / ENTRIES_PER_SIZE_CHECK;
        for (long index = before + 1; index <= self.commitIndex(); index++) {
            isSizeCheckDue |=
                    sizeInBytes(log.entryAt(index))
                            > parameters.bufferBytes() / ENTRIES_PER_SIZE_CHECK;
        }
        if (!isSizeCheckDue || parameters.legacy()) return self;
        long bytes = 0;
        for (var entry : log.entries()) {
            bytes += sizeInBytes(entry);
        }
        if (bytes <= parameters.bufferBytes()) return self;
        long index = log.base();
        long last = lastCompactableIndex(self);
        while (index < last && bytes > parameters.bufferBytes() / 2) {
            index++;
            bytes -= sizeInBytes(log.entryAt(index));
        }
        return self.with(Server::log, log.compactTo(index));
    }

    /// A leader keeps unsent entries, which would otherwise cost a snapshot. It sends without
    /// waiting for acknowledgements, so a follower that is down does not delay compaction.
    private static long lastCompactableIndex(Server self) {
        long index = self.commitIndex();
        if (self.part() instanceof Part.Leader leader) {
            for (var progress : leader.others().values()) {
                index = Math.min(index, progress.next() - 1);
            }
        }
        return index;
    }

    private static long sizeInBytes(Entry entry) {
        return entry.content() instanceof Entry.Execute execute
                ? ITEM_OVERHEAD_BYTES + execute.text().length()
                : ITEM_OVERHEAD_BYTES;
    }
}
