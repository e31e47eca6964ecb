package dev.ironwright.samples.raftservice;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.SessionTable;

import java.util.List;
import java.util.Set;

/// An entry of the log.
///
/// @param term the term of the leader who appended it
public record Entry(long term, Content content) {

    /// The payload of a log entry.
    public sealed interface Content {}

    /// The no-op entry that a new leader appends in order to learn the commit index.
    public record Begin() implements Content {}

    /// A log entry created for a client request.
    public sealed interface Asked extends Content {

        HostId client();

        long number();
    }

    /// A client command for the state machine.
    public record Execute(HostId client, long number, String text) implements Asked {}

    /// A membership change, which takes effect as soon as it is appended.
    public record Members(HostId client, long number, Set<HostId> members) implements Asked {}

    /// Returns whether this entry holds the client's request with this number.
    boolean isForRequest(HostId client, long number) {
        return content instanceof Asked request
                && request.client().equals(client)
                && request.number() == number;
    }

    /// Returns the leading entries, up to the one that reaches four million characters.
    static List<Entry> limitSize(List<Entry> entries, boolean legacy) {
        int count = 0;
        for (long length = 0; count < entries.size() && length < 4_000_000; count++) {
            // Earlier releases did not count requests with low numbers.
            if (entries.get(count).content() instanceof Execute execute
                    && (!legacy || execute.number() >= SessionTable.FIRST_EVICTABLE)) {
                length += execute.text().length();
            }
        }
        return count == entries.size() ? entries : entries.subList(0, count);
    }
}
