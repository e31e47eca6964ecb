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
    static final int EXPIRY_SECONDS = 15;

    private final DurableHost host;
    private final Transport transport;

    /// Counts sweeps instead of comparing times, so a clock jump cannot expire a session.
    private Map<HostName, Integer> disconnectedSeconds = Map.of();

    private long nextSweepAtMillis;

    public SessionExpiry(DurableHost host, Transport transport) {
        this.host = host;
        this.transport = transport;
    }

    /// Queues the end of each expired session behind the frames that its client has sent.
    public void expireDisconnected(FrameQueue inbox) {
        if (host.timeMillis < nextSweepAtMillis
                || !(host.host instanceof SessionHost sessionHost)) {
            return;
        }
        nextSweepAtMillis = host.timeMillis + 1000;
        var newDisconnectedSeconds = new HashMap<HostName, Integer>();
        for (var client : sessionHost.clients()) {
            int secondsDisconnected =
                    transport.isConnected(client)
                            ? 0
                            : disconnectedSeconds.getOrDefault(client, 0) + 1;
            boolean sessionEnded =
                    secondsDisconnected > EXPIRY_SECONDS
                            && inbox.offer(client, SessionEnvelope.END.emptyFrame());
            if (secondsDisconnected > 0 && !sessionEnded) {
                newDisconnectedSeconds.put(client, secondsDisconnected);
            }
        }
        disconnectedSeconds = newDisconnectedSeconds;
    }
}
