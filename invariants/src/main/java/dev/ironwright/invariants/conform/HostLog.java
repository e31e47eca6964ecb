package dev.ironwright.invariants.conform;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// One host's step log and the progress of its replay.
final class HostLog {

    final int host;
    final HostId name;
    final StepFile file;
    final List<Packet<?>> inbox = new ArrayList<>();

    /// The states in which the host may restart after a crash: those since its last send.
    final List<Object> restartStates = new ArrayList<>();

    /// The packet that the current log line receives, if any.
    @Nullable Packet<?> received;

    /// @param host the index of the host in the model
    HostLog(int host, HostId name, StepFile file) {
        this.host = host;
        this.name = name;
        this.file = file;
    }

    /// Returns the timestamp of the current log line in milliseconds since the epoch, or 0 if
    /// there is none.
    long time() {
        var line = file.line();
        return line != null && line.has("time") ? line.get("time").getAsLong() : 0;
    }
}
