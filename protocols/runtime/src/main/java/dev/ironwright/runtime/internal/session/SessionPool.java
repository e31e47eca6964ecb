package dev.ironwright.runtime.internal.session;

import dev.ironwright.runtime.ClientSession;
import dev.ironwright.runtime.ClusterConfiguration;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.ServerConnections;
import dev.ironwright.runtime.SessionExpiredException;
import dev.ironwright.runtime.internal.session.RequestTracker.PendingRequest;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// The sessions of a client that share one range of names and one connection to each server.
///
/// A name is never reused: a model's client sends no request while another is outstanding.
public final class SessionPool implements ServerConnections.Listener {

    /// The base-2 logarithm of the request numbers that a session may use per millisecond.
    private static final int NUMBERS_PER_MILLI_BITS = 12;

    private final HostCode code;
    private final ClusterConfiguration configuration;
    private final ServerConnections connections;
    private final Runnable onAvailable;

    /// Indexed by session number; null once the session has ended.
    private final List<@Nullable RequestTracker> trackers = new ArrayList<>();

    /// The most recently used session, which is last, is the most likely to know the leader.
    private final Deque<RequestTracker> idleTrackers = new ArrayDeque<>();

    private @Nullable ClientSession abandonedSession;
    private int openSessions;

    /// Added to the clock's request numbers after a server has rejected them as too old.
    private long numberOffset;

    /// @param onAvailable called when another request may be able to start
    public SessionPool(
            HostCode code,
            ClusterConfiguration configuration,
            ServerConnections connections,
            Runnable onAvailable) {
        this.code = code;
        this.configuration = configuration;
        this.connections = connections;
        this.onAvailable = onAvailable;
    }

    public ServerConnections connections() {
        return connections;
    }

    public int inFlight() {
        return openSessions - idleTrackers.size();
    }

    public boolean isExhausted() {
        return idleTrackers.isEmpty() && trackers.size() == connections.sessions();
    }

    /// Starts a request. The pool must not be exhausted.
    public void startRequest(PendingRequest pendingRequest) {
        var tracker = idleTrackers.isEmpty() ? openSession() : idleTrackers.removeLast();
        if (code.boundsSessions()) {
            // An idle session may have been evicted. A recent number is admitted again.
            tracker.renumber(firstNumber(), 1000L << NUMBERS_PER_MILLI_BITS);
        }
        if (!tracker.start(pendingRequest, System.nanoTime())) {
            idleTrackers.add(tracker);
        }
    }

    private long firstNumber() {
        return (System.currentTimeMillis() << NUMBERS_PER_MILLI_BITS) + numberOffset;
    }

    private RequestTracker openSession() {
        var name = connections.session(trackers.size());
        var session =
                ClientSession.open(code, name, configuration.servers(), configuration.parameters());
        session.startAfter(firstNumber());
        if (abandonedSession != null) {
            session.replace(abandonedSession);
            abandonedSession = null;
        }
        var tracker =
                new RequestTracker(
                        session, sent -> connections.send(name, sent.to(), sent.message()));
        trackers.add(tracker);
        openSessions++;
        return tracker;
    }

    /// Returns the request trackers of all open sessions. The list is a copy, because a
    /// request's callback may open more sessions while the caller iterates.
    private List<RequestTracker> openTrackers() {
        return trackers.stream().filter(Objects::nonNull).toList();
    }

    public Optional<HostName> leader() {
        return openTrackers().stream().flatMap(each -> each.leader().stream()).findFirst();
    }

    /// Retransmits late requests and ends the sessions of abandoned ones.
    public void tick(long now) {
        for (var tracker : openTrackers()) {
            if (tracker.isAbandoned()) {
                abandonedSession = tracker.session();
                end(tracker);
            } else {
                tracker.tick(now);
            }
        }
    }

    private void end(RequestTracker tracker) {
        int number = trackers.indexOf(tracker);
        trackers.set(number, null);
        idleTrackers.remove(tracker);
        openSessions--;
        if (code.expiresSessions()) {
            for (var server : tracker.contacted()) {
                connections.send(connections.session(number), server, SessionEnvelope.END.bytes());
            }
        }
    }

    public void close() {
        var endedTrackers = openTrackers();
        endedTrackers.forEach(this::end);
        endedTrackers.forEach(each -> each.fail(new IllegalStateException("the client is closed")));
        connections.retire();
    }

    @Override
    public void connected(HostName server) {
        if (code.expiresSessions()) {
            // Idle sessions with this server may have expired, which would fail their next
            // requests.
            idleTrackers.stream()
                    .filter(each -> each.contacted().contains(server))
                    .toList()
                    .forEach(this::end);
        }
        openTrackers().forEach(tracker -> tracker.connected(server));
        onAvailable.run();
    }

    @Override
    public void disconnected(HostName server) {
        long now = System.nanoTime();
        openTrackers().forEach(tracker -> tracker.disconnected(server, now));
    }

    @Override
    public boolean received(HostName server, HostName session, byte[] message) {
        int number = connections.number(session);
        var tracker = number < trackers.size() ? trackers.get(number) : null;
        if (tracker == null) {
            // Late replies must not silence a server that other sessions depend on.
            return number < trackers.size();
        }
        try {
            return deliver(tracker, server, message);
        } catch (SessionExpiredException e) {
            numberOffset += Math.max(0, e.floor() - firstNumber());
            end(tracker);
            tracker.fail(e);
            onAvailable.run();
            return true;
        }
    }

    private boolean deliver(RequestTracker tracker, HostName server, byte[] message) {
        var completion = tracker.receive(server, message);
        if (completion != null) {
            idleTrackers.add(tracker);
            onAvailable.run();
            completion.run();
        }
        return (completion != null && !tracker.isRedundant(server)) || !tracker.takesFirstAnswer();
    }
}
