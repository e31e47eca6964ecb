package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.Transport;
import dev.ironwright.runtime.internal.session.SessionEnvelope;
import dev.ironwright.runtime.internal.session.SessionHost;

import java.util.HashMap;
import java.util.Map;

/// Ends the sessions of clients that stay disconnected.
public final class SessionExpiry {

    /// How long a server keeps the session of a disconnected client.
    static final int SECONDS = 15;

    private final DurableHost host;
    private final Transport transport;

    /// Counts sweeps instead of comparing times, so a clock jump cannot expire a session.
    private Map<HostName, Integer> absences = Map.of();

    private long nextSweep;

    public SessionExpiry(DurableHost host, Transport transport) {
        this.host = host;
        this.transport = transport;
    }

    /// Queues the end of each expired session behind the frames that its client has sent.
    public void sweep(FrameQueue inbox) {
        if (host.time < nextSweep || !(host.host instanceof SessionHost sessions)) {
            return;
        }
        nextSweep = host.time + 1000;
        var updatedAbsences = new HashMap<HostName, Integer>();
        for (var client : sessions.clients()) {
            int seconds = transport.isConnected(client) ? 0 : absences.getOrDefault(client, 0) + 1;
            boolean sessionEnded =
                    seconds > SECONDS && inbox.offer(client, SessionEnvelope.END.bytes());
            if (seconds > 0 && !sessionEnded) {
                updatedAbsences.put(client, seconds);
            }
        }
        absences = updatedAbsences;
    }
}
