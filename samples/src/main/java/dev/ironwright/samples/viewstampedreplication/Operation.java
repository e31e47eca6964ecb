package dev.ironwright.samples.viewstampedreplication;

import dev.ironwright.protocols.*;

/// A client operation, whose result is its position in the replicated log.
///
/// @param request the client's request number, from 1
public record Operation(HostId client, int request) {

    @Override
    public String toString() {
        return client + "#" + request;
    }
}
