package dev.ironwright.samples.ironrsl;

import dev.ironwright.protocols.HostId;

/// The result of a request, identified by its client and sequence number.
public record Reply(HostId client, long seqno, String reply) {}
