package dev.ironwright.samples.ironrsl;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Opaque;

import java.util.List;

/// A command for the [Application], identified by its client and sequence number.
@Opaque
public record Request(HostId client, long seqno, String request) {

    /// The approximate size of a request without its text.
    private static final long OVERHEAD_BYTES = 64;

    /// Returns the size that counts towards the byte limits. A character counts as one byte.
    long bytes() {
        return OVERHEAD_BYTES + request.length();
    }

    static long totalBytes(List<Request> requests) {
        long total = 0;
        for (var each : requests) {
            total += each.bytes();
        }
        return total;
    }

    /// Returns whether both requests have the same client and sequence number.
    public boolean matches(Request other) {
        return seqno == other.seqno && client.equals(other.client);
    }
}
