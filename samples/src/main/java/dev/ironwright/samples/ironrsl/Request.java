package dev.ironwright.samples.ironrsl;

import dev.ironwright.protocols.HostId;

/// A command for the [Application], identified by its client and sequence number.
public record Request(HostId client, long seqno, String request) {

    /// True of two requests of one client with one number.
    boolean matches(Request other) {
        return seqno == other.seqno && client.equals(other.client);
    }
}
