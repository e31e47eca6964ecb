package dev.ironwright.samples.raft;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.HostId;

import java.util.List;
import java.util.Optional;

/// The log of a Raft server, indexed from 1.
public record Log(List<Entry> entries) {

    /// A client command. Each server has one client, which always submits the same command.
    public enum Command {
        RED,
        GREEN,
        BLUE,
        YELLOW,
        WHITE;

        /// Returns the command that this server's client submits.
        static Command of(HostId server) {
            return values()[server.index() % values().length];
        }
    }

    /// A command, and the term of the leader that put it into its log.
    public record Entry(int term, Command command) {}

    static final Log EMPTY = new Log(List.of());

    public int size() {
        return entries.size();
    }

    /// Returns the term of the entry at an index, or 0 for index 0.
    public int termAt(int index) {
        return index == 0 ? 0 : entries.get(index - 1).term();
    }

    public int lastTerm() {
        return termAt(size());
    }

    /// Returns true if the log has this term at the index.
    public boolean hasEntryAt(int index, int term) {
        return index <= size() && termAt(index) == term;
    }

    /// Returns true if the log has this entry at the index.
    public boolean hasEntryAt(int index, Entry entry) {
        return index <= size() && entries.get(index - 1).equals(entry);
    }

    /// Returns the entry after an index.
    Optional<Entry> entryAfter(int index) {
        return entries.stream().skip(index).findFirst();
    }

    Log plus(Entry entry) {
        return new Log(append(entries, entry));
    }

    /// Returns the prefix that ends at an index.
    Log prefixUpTo(int index) {
        return new Log(List.copyOf(entries.subList(0, index)));
    }

    /// Returns true if both logs have the same prefix up to an index.
    boolean hasSamePrefix(Log other, int index) {
        return index <= size() && prefixUpTo(index).equals(other.prefixUpTo(index));
    }
}
