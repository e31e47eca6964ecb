package dev.ironwright.samples.ironrsl;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Opaque;
import dev.ironwright.protocols.SessionTable;

/// The result of a request, identified by its client and sequence number.
@Opaque
public record Reply(HostId client, long seqno, String reply) {

    /// Returns the placeholder that records this request as executed, without its result.
    public Reply discarded() {
        return new Reply(client, seqno, SessionTable.discardedReply(seqno));
    }

    public boolean isDiscarded() {
        return seqno >= SessionTable.FIRST_DISCARDABLE && equals(discarded());
    }
}
