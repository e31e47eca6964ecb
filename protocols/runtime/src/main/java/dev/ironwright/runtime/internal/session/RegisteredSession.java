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

    private final ClientSession session;
    private final Set<HostName> registeredServers = new TreeSet<>();

    /// Messages that wait for the registration.
    private final Map<HostName, List<Host.Sent>> heldMessages = new HashMap<>();

    public RegisteredSession(ClientSession session) {
        this.session = session;
    }

    @Override
    public void startAfter(long number) {
        session.startAfter(number);
    }

    @Override
    public void replace(ClientSession abandonedSession) {
        if (abandonedSession instanceof RegisteredSession previousSession) {
            session.replace(previousSession.session);
        }
    }

    @Override
    public List<Host.Sent> ask(byte[] request) {
        return wrap(session.ask(request));
    }

    @Override
    public List<Host.Sent> askAgain() {
        heldMessages.clear();
        var frames = wrap(session.askAgain());
        registeredServers.forEach(
                server -> frames.add(new Host.Sent(server, SessionEnvelope.MESSAGE.bytes())));
        return frames;
    }

    private List<Host.Sent> wrap(List<Host.Sent> messages) {
        var frames = new ArrayList<Host.Sent>();
        for (var sent : messages) {
            if (registeredServers.contains(sent.to())) {
                frames.add(new Host.Sent(sent.to(), SessionEnvelope.MESSAGE.wrap(sent.message())));
            } else {
                heldMessages.computeIfAbsent(sent.to(), _ -> new ArrayList<>()).add(sent);
                frames.add(new Host.Sent(sent.to(), SessionEnvelope.OPEN.bytes()));
            }
        }
        return frames;
    }

    @Override
    public Heard hear(HostName source, byte[] message) {
        var envelope = SessionEnvelope.of(message);
        if (envelope == SessionEnvelope.EXPIRED) {
            throw new SessionExpiredException(source, 0);
        }
        if (envelope == SessionEnvelope.OPENED) {
            registeredServers.add(source);
            var releasedMessages = heldMessages.remove(source);
            return new Heard(
                    Optional.empty(),
                    releasedMessages == null ? List.of() : wrap(releasedMessages));
        }
        var reaction = session.hear(source, message);
        return new Heard(reaction.answer(), wrap(reaction.next()));
    }

    @Override
    public Optional<HostName> leader() {
        return session.leader();
    }
}
