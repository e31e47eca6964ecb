package dev.ironwright.runtime.internal.session;

import dev.ironwright.runtime.ClientSession;
import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.SessionExpiredException;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Registers a session with each server before sending it a message.
///
/// A server can therefore tell an expired session from a new one, without relying on clocks.
public final class RegisteredSession implements ClientSession {

    /// Beyond these limits, the messages that earlier requests left for a server are dropped.
    private static final int MAX_HELD_MESSAGES = 16;

    private static final int MAX_HELD_BYTES = 1 << 16;

    private final ClientSession innerSession;
    private final Set<HostName> registeredServers = new TreeSet<>();

    /// Messages that wait for the registration.
    private final Map<HostName, List<Host.Sent>> heldMessages = new HashMap<>();

    public RegisteredSession(ClientSession innerSession) {
        this.innerSession = innerSession;
    }

    @Override
    public void startAfter(long requestNumber) {
        innerSession.startAfter(requestNumber);
    }

    @Override
    public void replace(ClientSession abandonedSession) {
        if (abandonedSession instanceof RegisteredSession previousSession) {
            innerSession.replace(previousSession.innerSession);
        }
    }

    @Override
    public List<Host.Sent> ask(byte[] request) {
        heldMessages.values().removeIf(RegisteredSession::exceedsLimits);
        return wrapOrRegister(innerSession.ask(request));
    }

    private static boolean exceedsLimits(List<Host.Sent> messages) {
        return messages.size() > MAX_HELD_MESSAGES
                || messages.stream().mapToLong(it -> it.message().length).sum() > MAX_HELD_BYTES;
    }

    @Override
    public List<Host.Sent> askAgain() {
        heldMessages.clear();
        var frames = wrapOrRegister(innerSession.askAgain());
        registeredServers.forEach(
                server -> frames.add(new Host.Sent(server, SessionEnvelope.MESSAGE.emptyFrame())));
        return frames;
    }

    private List<Host.Sent> wrapOrRegister(List<Host.Sent> messages) {
        var frames = new ArrayList<Host.Sent>();
        for (var message : messages) {
            if (registeredServers.contains(message.to())) {
                frames.add(
                        new Host.Sent(
                                message.to(), SessionEnvelope.MESSAGE.wrap(message.message())));
            } else {
                heldMessages.computeIfAbsent(message.to(), _ -> new ArrayList<>()).add(message);
                frames.add(new Host.Sent(message.to(), SessionEnvelope.OPEN.emptyFrame()));
            }
        }
        return frames;
    }

    @Override
    public void prefer(HostName server) {
        innerSession.prefer(server);
    }

    @Override
    public void suspect(HostName server) {
        innerSession.suspect(server);
    }

    @Override
    public Heard hear(HostName source, byte[] message) {
        var envelope = SessionEnvelope.parseHeader(message);
        if (envelope == SessionEnvelope.EXPIRED) {
            throw new SessionExpiredException(source, 0);
        }
        if (envelope == SessionEnvelope.OPENED) {
            registeredServers.add(source);
            var releasedMessages = heldMessages.remove(source);
            return new Heard(
                    Optional.empty(),
                    releasedMessages == null ? List.of() : wrapOrRegister(releasedMessages));
        }
        var reaction = innerSession.hear(source, message);
        return new Heard(reaction.answer(), wrapOrRegister(reaction.next()));
    }

    @Override
    public Optional<HostName> leader() {
        return innerSession.leader();
    }
}
