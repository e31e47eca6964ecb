package dev.ironwright.runtime.internal.session;

import dev.ironwright.runtime.ClientSession;
import dev.ironwright.runtime.ClusterConfiguration;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.RequestFailedException;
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
    private static final int LOG2_REQUESTS_PER_MILLI = 12;

    private final HostCode hostCode;
    private final ClusterConfiguration configuration;
    private final ServerConnections connections;
    private final Runnable onSessionAvailable;

    /// Indexed by session number; null once the session has ended.
    private final List<@Nullable RequestTracker> trackers = new ArrayList<>();

    /// The most recently used session, which is last, is the most likely to know the leader.
    private final Deque<RequestTracker> idleTrackers = new ArrayDeque<>();

    /// A server retains a session, with its replies, for as long as this pool is connected,
    /// unless it receives the session's end.
    private final List<SessionEnd> unsentEnds = new ArrayList<>();

    private record SessionEnd(HostName session, HostName server) {}

    private @Nullable ClientSession abandonedSession;

    /// The server that failed the last request, until a session replaces that request's.
    private @Nullable HostName lastFailingServer;

    private final LeaderHint leaderHint = new LeaderHint();
    private int openSessionCount;

    /// Added to the clock's request numbers after a server has rejected them as too old.
    private long requestNumberOffset;

    /// @param onSessionAvailable called when another request may be able to start
    public SessionPool(
            HostCode hostCode,
            ClusterConfiguration configuration,
            ServerConnections connections,
            Runnable onSessionAvailable) {
        this.hostCode = hostCode;
        this.configuration = configuration;
        this.connections = connections;
        this.onSessionAvailable = onSessionAvailable;
    }

    public ServerConnections connections() {
        return connections;
    }

    public int inFlightCount() {
        return openSessionCount - idleTrackers.size();
    }

    /// Returns whether requests can start: a server is connected, and no better one is expected.
    public boolean isReady() {
        return connections.isAnyConnected()
                && !(trackers.isEmpty() && leaderHint.isExpected(System.nanoTime()));
    }

    public boolean isExhausted() {
        return idleTrackers.isEmpty() && trackers.size() == connections.sessions();
    }

    /// Starts a request. The pool must not be exhausted.
    public void startRequest(PendingRequest pendingRequest) {
        var tracker = idleTrackers.isEmpty() ? openSession() : idleTrackers.removeLast();
        if (hostCode.boundsSessions()) {
            // An idle session may have been evicted. A recent number is admitted again.
            tracker.raiseRequestNumbers(firstRequestNumber(), 1000L << LOG2_REQUESTS_PER_MILLI);
        }
        if (!tracker.startRequest(pendingRequest, System.nanoTime())) {
            idleTrackers.add(tracker);
        }
    }

    private long firstRequestNumber() {
        return (System.currentTimeMillis() << LOG2_REQUESTS_PER_MILLI) + requestNumberOffset;
    }

    private RequestTracker openSession() {
        var sessionName = connections.session(trackers.size());
        var session =
                ClientSession.open(
                        hostCode, sessionName, connections.servers(), configuration.parameters());
        session.startAfter(firstRequestNumber());
        leaderHint.leader().ifPresent(session::prefer);
        if (abandonedSession != null) {
            session.replace(abandonedSession);
            abandonedSession = null;
        }
        if (lastFailingServer != null) {
            session.prefer(lastFailingServer);
            lastFailingServer = null;
        }
        var tracker =
                new RequestTracker(
                        session,
                        message -> connections.send(sessionName, message.to(), message.message()));
        trackers.add(tracker);
        openSessionCount++;
        return tracker;
    }

    /// Returns the request trackers of all open sessions. The list is a copy, because a
    /// request's callback may open more sessions while the caller iterates.
    private List<RequestTracker> openTrackers() {
        return trackers.stream().filter(Objects::nonNull).toList();
    }

    public Optional<HostName> leader() {
        return openTrackers().stream()
                .flatMap(openTracker -> openTracker.leader().stream())
                .findFirst();
    }

    /// Retransmits late requests and ends the sessions of abandoned ones.
    public void tick(long nowNanos) {
        unsentEnds.removeIf(this::send);
        for (var tracker : openTrackers()) {
            if (tracker.isRequestAbandoned()) {
                abandonedSession = tracker.session();
                endSession(tracker);
            } else {
                tracker.retransmitIfOverdue(nowNanos);
            }
        }
    }

    private void endSession(RequestTracker tracker) {
        int sessionIndex = trackers.indexOf(tracker);
        trackers.set(sessionIndex, null);
        idleTrackers.remove(tracker);
        openSessionCount--;
        if (hostCode.expiresSessions()) {
            for (var server : tracker.contactedServers()) {
                var end = new SessionEnd(connections.session(sessionIndex), server);
                if (!send(end)) {
                    unsentEnds.add(end);
                }
            }
        }
    }

    private boolean send(SessionEnd end) {
        return connections.send(end.session(), end.server(), SessionEnvelope.END.emptyFrame());
    }

    /// After a lost connection, a session may expire, which would fail its next request, and
    /// its routes may lead to a server that is down.
    private boolean isUnusable(RequestTracker tracker) {
        return tracker.hasLostConnection() && hostCode.expiresSessions();
    }

    public void close() {
        var endedTrackers = openTrackers();
        endedTrackers.forEach(this::endSession);
        endedTrackers.forEach(openTracker ->
                openTracker.failRequest(
                        new IllegalStateException(
                                "the client is closed, and the request may still take effect")));
        connections.retire();
    }

    @Override
    public void greeted(HostName server, boolean isLeader) {
        leaderHint.onGreeting(server, isLeader, System.nanoTime());
    }

    @Override
    public void connected(HostName server) {
        openTrackers().forEach(tracker -> tracker.onConnected(server));
        onSessionAvailable.run();
    }

    @Override
    public void disconnected(HostName server) {
        leaderHint.onDisconnected(server);
        long nowNanos = System.nanoTime();
        openTrackers().forEach(tracker -> tracker.onDisconnected(server, nowNanos));
        idleTrackers.stream().filter(this::isUnusable).toList().forEach(this::endSession);
    }

    @Override
    public void moved(List<HostName> servers) {
        leaderHint.set(servers.getFirst());
        abandonedSession = null;
        lastFailingServer = null;
        long nowNanos = System.nanoTime();
        openTrackers().forEach(tracker -> tracker.onMoved(servers, nowNanos));
    }

    @Override
    public boolean received(HostName server, HostName session, byte[] message) {
        int sessionIndex = connections.number(session);
        var tracker = sessionIndex < trackers.size() ? trackers.get(sessionIndex) : null;
        if (tracker == null) {
            // Late replies must not silence a server that other sessions depend on.
            return sessionIndex < trackers.size();
        }
        try {
            return deliverReply(tracker, server, message);
        } catch (SessionExpiredException e) {
            requestNumberOffset += Math.max(0, e.floor() - firstRequestNumber());
            fail(tracker, e);
        } catch (RequestFailedException | UnknownReplyException e) {
            lastFailingServer = server;
            fail(tracker, e);
        }
        return true;
    }

    /// Also ends the session, because a model's client sends no request before its reply.
    private void fail(RequestTracker tracker, RuntimeException cause) {
        endSession(tracker);
        tracker.failRequest(cause);
        onSessionAvailable.run();
    }

    private boolean deliverReply(RequestTracker tracker, HostName server, byte[] message) {
        var completionTask = tracker.receive(server, message, System.nanoTime());
        if (completionTask != null) {
            tracker.leader().ifPresent(leaderHint::set);
            if (isUnusable(tracker)) {
                endSession(tracker);
            } else {
                idleTrackers.add(tracker);
            }
            onSessionAvailable.run();
            completionTask.run();
        }
        return (completionTask != null && !tracker.isReplyRedundant(server))
                || !tracker.completesOnFirstReply();
    }
}
