package dev.ironwright.runtime.simulation;

import dev.ironwright.runtime.HostName;

/// A completed request in a simulated client's history, for linearizability checking.
///
/// @param asked the logical time of the invocation
/// @param answered the logical time of the response
@SuppressWarnings("ArrayRecordComponent")
public record Operation(
        HostName client, byte[] request, byte[] answer, long asked, long answered) {}
