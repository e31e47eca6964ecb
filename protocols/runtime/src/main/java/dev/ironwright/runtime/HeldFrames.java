package dev.ironwright.runtime;

import java.util.ArrayList;
import java.util.List;

/// Holds outgoing frames until the journal records that they depend on are durable.
final class HeldFrames {

    private final List<Host.Sent> frames = new ArrayList<>();

    void add(HostName to, byte[] frame) {
        frames.add(new Host.Sent(to, frame));
    }

    /// Drops the frames built for a server's previous connection.
    void drop(HostName to) {
        frames.removeIf(frame -> frame.to().equals(to));
    }

    void release(Transport transport) {
        for (var frame : frames) {
            transport.send(frame.to(), frame.message());
        }
        if (!frames.isEmpty()) {
            transport.flush();
        }
        frames.clear();
    }
}
