package dev.ironwright.samples.raftservice;

import static dev.ironwright.protocols.Values.append;
import static dev.ironwright.protocols.Values.filter;
import static dev.ironwright.protocols.Values.prepend;

import dev.ironwright.protocols.Copyable;
import dev.ironwright.protocols.HostId;
import dev.ironwright.samples.raftservice.RaftMessage.AppendEntries;

import org.pcollections.TreePVector;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/// A Raft log, indexed from 1. A prefix of applied entries may be compacted.
///
/// @param base the index of the last compacted entry, or 0
/// @param baseTerm the term of that entry, or 0
/// @param entries the entries after `base`
/// @param configurations the membership at `base` and after each later change
public record Log(long base, long baseTerm, List<Entry> entries, List<Configuration> configurations)
        implements Copyable<Log> {

    public Log {
        // A longer log shares what it has in common with the one before.
        entries = TreePVector.from(entries);
    }

    static Log initial(Set<HostId> members) {
        return new Log(0, 0, List.of(), List.of(new Configuration(0, members)));
    }

    /// Returns an empty log that starts after a snapshot.
    static Log fromSnapshot(Snapshot snapshot) {
        return new Log(
                snapshot.index(), snapshot.term(), List.of(), List.of(snapshot.configuration()));
    }

    long last() {
        return base + entries.size();
    }

    long lastTerm() {
        return termAt(last());
    }

    /// Returns the term at an index, which must be at least `base`.
    long termAt(long index) {
        return index == base ? baseTerm : entryAt(index).term();
    }

    Entry entryAt(long index) {
        return entries.get((int) (index - base - 1));
    }

    /// Returns the entries after an index, which must be at least `base`.
    List<Entry> entriesAfter(long index) {
        return IntStream.range((int) (index - base), entries.size())
                .mapToObj(entries::get)
                .toList();
    }

    /// Returns the latest configuration, committed or not.
    Configuration configuration() {
        return configurations.getLast();
    }

    Configuration configurationAt(long index) {
        return configurations.reversed().stream()
                .filter(it -> it.index() <= index)
                .findFirst()
                .orElseThrow();
    }

    Log plus(Entry entry) {
        var extendedLog = with(Log::entries, TreePVector.from(entries).plus(entry));
        if (!(entry.content() instanceof Entry.Members change)) return extendedLog;
        var configuration = new Configuration(last() + 1, change.members());
        return extendedLog.with(Log::configurations, append(configurations, configuration));
    }

    /// Removes the entries after an index.
    private Log truncateAfter(long index) {
        return with(Log::entries, entries.stream().limit(index - base).toList())
                .with(Log::configurations, filter(configurations, it -> it.index() <= index));
    }

    /// Compacts the entries up to and including an index.
    Log compactTo(long index) {
        var retainedConfigs =
                prepend(configurationAt(index), filter(configurations, it -> it.index() > index));
        return new Log(index, termAt(index), entriesAfter(index), retainedConfigs);
    }

    /// Raft's consistency check. Compacted entries are committed, so they match the leader's.
    boolean matchesPreviousEntry(AppendEntries append) {
        return append.previous() <= last()
                && (append.previous() < base || termAt(append.previous()) == append.previousTerm());
    }

    /// Returns the highest earlier index that could match the leader's log, given that terms
    /// never decrease.
    long retryIndex(AppendEntries append) {
        long index = Math.min(last(), append.previous() - 1);
        while (index > base && termAt(index) > append.previousTerm()) {
            index--;
        }
        return index;
    }

    /// Appends the leader's entries, truncating the log at the first conflict.
    Log appendEntries(AppendEntries append) {
        var next = this;
        for (long index = Math.max(base, append.previous()) + 1; index <= append.last(); index++) {
            var entry = append.entries().get((int) (index - append.previous() - 1));
            if (index <= next.last() && next.termAt(index) != entry.term()) {
                next = next.truncateAfter(index - 1);
            }
            if (index > next.last()) {
                next = next.plus(entry);
            }
        }
        return next;
    }

    /// Returns whether this log is strictly more up to date than one with the given last entry.
    boolean isNewerThan(long lastIndex, long lastTerm) {
        return lastTerm() > lastTerm || lastTerm() == lastTerm && last() > lastIndex;
    }

    /// Checks the Log Matching property on the entries that neither log has compacted.
    boolean satisfiesLogMatching(Log other) {
        boolean foundEqualTerm = false;
        for (long index = Math.min(last(), other.last());
                index > Math.max(base, other.base);
                index--) {
            foundEqualTerm |= termAt(index) == other.termAt(index);
            if (foundEqualTerm && !entryAt(index).equals(other.entryAt(index))) return false;
        }
        return true;
    }

    /// Returns whether this log contains the other server's committed entries, ignoring
    /// compacted ones.
    boolean hasCommittedEntriesOf(Server other) {
        if (last() < other.commitIndex()) return false;
        for (long index = Math.max(base, other.log().base) + 1;
                index <= other.commitIndex();
                index++) {
            if (!entryAt(index).equals(other.log().entryAt(index))) return false;
        }
        return true;
    }
}
