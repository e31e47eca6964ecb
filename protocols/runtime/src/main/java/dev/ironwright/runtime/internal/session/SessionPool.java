package dev.ironwright.runtime.internal.session;

import dev.ironwright.runtime.ClientSession;
import dev.ironwright.runtime.ClusterConfiguration;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.ServerConnections;
import dev.ironwright.runtime.SessionExpiredException;
import dev.ironwright.runtime.internal.session.RequestTracker.Question;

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

    /// A session makes fewer requests a millisecond than this power of two.
    private static final int NUMBERS_PER_MILLI_BITS = 12;

    private final HostCode code;
    private final ClusterConfiguration configuration;
    private final ServerConnections connections;
    private final Runnable onAvailable;

    /// Indexed by session number; null once the session has ended.
    private final List<@Nullable RequestTracker> conversations = new ArrayList<>();

    /// The most recently used session, which is last, is the most likely to know the leader.
    private final Deque<RequestTracker> free = new ArrayDeque<>();

    private @Nullable ClientSession abandoned;
    private int open;

    /// Added to the clock's request numbers after a server has rejected them as too old.
    private long correction;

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
        return open - free.size();
    }

    public boolean isExhausted() {
        return free.isEmpty() && conversations.size() == connections.sessions();
    }

    /// Starts a request. The pool must not be exhausted.
    public void ask(Question question) {
        var conversation = free.isEmpty() ? openSession() : free.removeLast();
        if (code.boundsSessions()) {
            // An idle session may have been evicted. A recent number is admitted again.
            conversation.renumber(firstNumber(), 1000L << NUMBERS_PER_MILLI_BITS);
        }
        if (!conversation.ask(question, System.nanoTime())) {
            free.add(conversation);
        }
    }

    private long firstNumber() {
        return (System.currentTimeMillis() << NUMBERS_PER_MILLI_BITS) + correction;
    }

    private RequestTracker openSession() {
        var name = connections.session(conversations.size());
        var session =
                ClientSession.open(code, name, configuration.servers(), configuration.parameters());
        session.startAfter(firstNumber());
        if (abandoned != null) {
            session.replace(abandoned);
            abandoned = null;
        }
        var conversation =
                new RequestTracker(
                        session, sent -> connections.send(name, sent.to(), sent.message()));
        conversations.add(conversation);
        open++;
        return conversation;
    }

    /// Returns a copy, since a request's callback may open further sessions.
    private List<RequestTracker> live() {
        return conversations.stream().filter(Objects::nonNull).toList();
    }

    public Optional<HostName> leader() {
        return live().stream().flatMap(each -> each.leader().stream()).findFirst();
    }

    /// Retransmits late requests and ends the sessions of abandoned ones.
    public void tick(long now) {
        for (var conversation : live()) {
            if (conversation.isAbandoned()) {
                abandoned = conversation.session();
                end(conversation);
            } else {
                conversation.tick(now);
            }
        }
    }

    private void end(RequestTracker conversation) {
        int number = conversations.indexOf(conversation);
        conversations.set(number, null);
        free.remove(conversation);
        open--;
        if (code.expiresSessions()) {
            for (var server : conversation.contacted()) {
                connections.send(connections.session(number), server, SessionEnvelope.END.bytes());
            }
        }
    }

    public void close() {
        var ended = live();
        ended.forEach(this::end);
        ended.forEach(each -> each.fail(new IllegalStateException("the client is closed")));
        connections.retire();
    }

    @Override
    public void connected(HostName server) {
        if (code.expiresSessions()) {
            // They may have expired, which would fail their next requests.
            free.stream()
                    .filter(each -> each.contacted().contains(server))
                    .toList()
                    .forEach(this::end);
        }
        live().forEach(conversation -> conversation.connected(server));
        onAvailable.run();
    }

    @Override
    public void disconnected(HostName server) {
        long now = System.nanoTime();
        live().forEach(conversation -> conversation.disconnected(server, now));
    }

    @Override
    public boolean received(HostName server, HostName session, byte[] message) {
        int number = connections.number(session);
        var conversation = number < conversations.size() ? conversations.get(number) : null;
        if (conversation == null) {
            // Late replies must not silence a server that other sessions depend on.
            return number < conversations.size();
        }
        try {
            return hear(conversation, server, message);
        } catch (SessionExpiredException e) {
            correction += Math.max(0, e.floor() - firstNumber());
            end(conversation);
            conversation.fail(e);
            onAvailable.run();
            return true;
        }
    }

    private boolean hear(RequestTracker conversation, HostName server, byte[] message) {
        var answer = conversation.hear(server, message);
        if (answer != null) {
            free.add(conversation);
            onAvailable.run();
            answer.run();
        }
        return (answer != null && !conversation.isRedundant(server))
                || !conversation.takesFirstAnswer();
    }
}
