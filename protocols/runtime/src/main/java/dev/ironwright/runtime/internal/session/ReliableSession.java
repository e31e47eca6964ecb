package dev.ironwright.runtime.internal.session;

import dev.ironwright.runtime.ClientSession;
import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.HostName;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The client's side of exactly-once delivery. [SessionHost] is the server's side.
public final class ReliableSession implements ClientSession {

    private final ClientSession session;
    private final List<HostName> servers;
    private final Map<HostName, SessionChannel> channels = new HashMap<>();

    /// The messages of the current request, which a retry must not send under a new number.
    private final List<Host.Sent> sentMessages = new ArrayList<>();

    private long baseNumber;

    public ReliableSession(ClientSession session, List<HostName> servers) {
        this.session = session;
        this.servers = servers;
    }

    @Override
    public void startAfter(long number) {
        baseNumber = number;
        session.startAfter(number);
    }

    @Override
    public void replace(ClientSession abandonedSession) {
        if (abandonedSession instanceof ReliableSession previousSession) {
            session.replace(previousSession.session);
        }
    }

    @Override
    public List<Host.Sent> ask(byte[] request) {
        sentMessages.clear();
        return session.ask(request).stream().map(this::send).toList();
    }

    @Override
    public List<Host.Sent> askAgain() {
        var frames = new ArrayList<Host.Sent>();
        for (var server : servers) {
            channel(server).retransmit(frame -> frames.add(new Host.Sent(server, frame)));
            // The reply may come from a server that never received the request.
            frames.add(new Host.Sent(server, channel(server).control(SessionFrame.POLL)));
        }
        for (var message : session.askAgain()) {
            if (!wasSent(message)) {
                frames.add(send(message));
            }
        }
        return frames;
    }

    private boolean wasSent(Host.Sent message) {
        return sentMessages.stream()
                .anyMatch(it ->
                        it.to().equals(message.to())
                                && Arrays.equals(it.message(), message.message()));
    }

    private Host.Sent send(Host.Sent message) {
        sentMessages.add(message);
        return new Host.Sent(message.to(), channel(message.to()).send(message.message()));
    }

    private SessionChannel channel(HostName server) {
        return channels.computeIfAbsent(server, _ -> new SessionChannel(baseNumber));
    }

    @Override
    public Heard hear(HostName source, byte[] bytes) {
        var frame = SessionFrame.read(bytes);
        var channel = channel(source);
        if (frame == null || channel.followsGap(frame)) {
            return new Heard(Optional.empty(), List.of());
        }
        boolean isNew = channel.isNew(frame);
        var outgoing = new ArrayList<Host.Sent>();
        if (channel.accept(frame)) {
            outgoing.add(new Host.Sent(source, channel.control(SessionFrame.ACK)));
        }
        if (!isNew) {
            return new Heard(Optional.empty(), outgoing);
        }
        var reaction = session.hear(source, frame.message());
        if (reaction.answer().isPresent() && session.takesFirstAnswer()) {
            channels.values().forEach(SessionChannel::withdraw);
        }
        reaction.next().forEach(message -> outgoing.add(send(message)));
        return new Heard(reaction.answer(), outgoing);
    }

    @Override
    public Optional<HostName> leader() {
        return session.leader();
    }
}
