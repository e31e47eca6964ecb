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

    /// Where the host may begin again after it was killed: nothing that it sent since has left it.
    final List<Object> unsaid = new ArrayList<>();

    /// What the line at which the file is tells of, when that is a packet.
    @Nullable Packet<?> received;

    /// @param host its place in the model
    HostLog(int host, HostId name, StepFile file) {
        this.host = host;
        this.name = name;
        this.file = file;
    }

    /// When the line at which the file is was written, by the host's clock: milliseconds since 1970, or 0.
    long time() {
        var line = file.line();
        return line != null && line.has("time") ? line.get("time").getAsLong() : 0;
    }
}
