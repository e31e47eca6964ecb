package dev.ironwright.invariants.conform;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// One host's step log and the progress of its replay.
final class HostLog {

    final int hostIndex;
    final HostId hostId;
    final StepLogFile logFile;
    final List<Packet<?>> inbox = new ArrayList<>();

    /// The states in which the host may restart after a crash: those since its last send.
    final List<Object> restartStates = new ArrayList<>();

    /// The packet that the current log line receives, if any.
    @Nullable Packet<?> receivedPacket;

    /// @param hostIndex the index of the host in the model
    HostLog(int hostIndex, HostId hostId, StepLogFile logFile) {
        this.hostIndex = hostIndex;
        this.hostId = hostId;
        this.logFile = logFile;
    }

    /// Returns the timestamp of the current log line in milliseconds since the epoch, or 0 if
    /// there is none.
    long timestampMillis() {
        var line = logFile.currentLine();
        return line != null && line.has("time") ? line.get("time").getAsLong() : 0;
    }
}
