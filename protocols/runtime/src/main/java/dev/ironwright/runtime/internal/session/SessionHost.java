package dev.ironwright.runtime.internal.session;

import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.HostSetup;
import dev.ironwright.runtime.ReplicaView;
import dev.ironwright.runtime.StepListener;
import dev.ironwright.runtime.internal.io.ByteReader;
import dev.ironwright.runtime.internal.io.ByteWriter;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/// Adds client sessions to a host: exactly-once delivery where needed, and the end of a session.
///
/// It is deterministic like any host, so the journal makes its sessions durable.
public final class SessionHost implements Host {

    /// Distinguishes its snapshots from those written before sessions existed.
    private static final long MAGIC = 0x4957_5345_5353_0001L;

    private static final int REGISTERED = 1;
    private static final int LEGACY = 2;

    private final HostSetup setup;
    private final Host host;
    private final Map<HostName, SessionChannel> sessions = new TreeMap<>();

    /// The clients whose registration is current.
    private final Set<HostName> registeredClients = new TreeSet<>();

    /// Clients of earlier releases, which neither register nor number their packets.
    private final Set<HostName> legacyClients = new TreeSet<>();

    private @Nullable StepListener listener;
    private List<Sent> outgoing = new ArrayList<>();

    /// The number of messages ever sent to clients. New channels count on from it.
    private long replies;

    public SessionHost(HostSetup setup, Host host) {
        this.setup = setup;
        this.host = host;
        collectOutput();
    }

    public static SessionHost restore(HostSetup setup, byte[] state) throws IOException {
        var in = new ByteReader(ByteBuffer.wrap(state));
        boolean hasSessions = state.length > Long.BYTES && in.readLong() == MAGIC;
        var wrappedState = hasSessions ? in.readBytes() : state;
        var restoredHost =
                new SessionHost(
                        setup,
                        setup.code()
                                .restoreSnapshot(
                                        setup.self(),
                                        setup.hosts(),
                                        setup.parameters(),
                                        wrappedState));
        if (hasSessions) {
            var table = new ByteReader(ByteBuffer.wrap(in.readBytes()));
            restoredHost.replies = table.readNumber();
            while (table.hasMore()) {
                var client = table.readName();
                int kind = table.read();
                if (kind != 0) {
                    (kind == REGISTERED
                                    ? restoredHost.registeredClients
                                    : restoredHost.legacyClients)
                            .add(client);
                }
                restoredHost.sessions.put(client, SessionChannel.read(table));
            }
        }
        return restoredHost;
    }

    private int kind(HostName client) {
        if (registeredClients.contains(client)) {
            return REGISTERED;
        }
        return legacyClients.contains(client) ? LEGACY : 0;
    }

    public Host inner() {
        return host;
    }

    public Set<HostName> clients() {
        return sessions.keySet();
    }

    @Override
    public Reception receive(HostName source, byte[] message, long now) {
        if (setup.hosts().contains(source)) {
            return deliver(source, message, now);
        }
        return switch (SessionEnvelope.of(message)) {
            case null -> receiveLegacy(source, message, now);
            case OPEN -> open(source);
            case MESSAGE -> receiveMessage(source, SessionEnvelope.content(message), now);
            case END -> end(source, now);
            case OPENED, EXPIRED -> Reception.MALFORMED;
        };
    }

    private Reception receiveLegacy(HostName client, byte[] message, long now) {
        var reception = host.receive(client, message, now);
        if (reception == Reception.TAKEN
                && !setup.code().toleratesDuplicates()
                && !registeredClients.contains(client)) {
            legacyClients.add(client);
            var _ = channel(client);
        }
        collectOutput();
        return reception;
    }

    private Reception open(HostName client) {
        legacyClients.remove(client);
        registeredClients.add(client);
        var _ = channel(client);
        outgoing.add(new Sent(client, SessionEnvelope.OPENED.bytes()));
        return Reception.TAKEN;
    }

    private Reception receiveMessage(HostName client, byte[] content, long now) {
        if (!registeredClients.contains(client)) {
            outgoing.add(new Sent(client, SessionEnvelope.EXPIRED.bytes()));
            return Reception.TAKEN;
        }
        if (content.length == 0) {
            return Reception.TAKEN;
        }
        if (setup.code().toleratesDuplicates()) {
            return deliver(client, content, now);
        }
        var frame = SessionFrame.read(content);
        return frame == null ? Reception.MALFORMED : receiveFrame(client, frame, now);
    }

    private Reception deliverNumbered(HostName client, SessionFrame frame, long now) {
        if (listener != null) {
            listener.delivering(frame.number());
        }
        var reception = host.receive(client, frame.message(), now);
        if (listener != null) {
            listener.delivering(0);
        }
        return reception;
    }

    private Reception deliver(HostName source, byte[] message, long now) {
        var reception = host.receive(source, message, now);
        collectOutput();
        return reception;
    }

    private Reception receiveFrame(HostName client, SessionFrame frame, long now) {
        var channel = channel(client);
        if (channel.isNew(frame)) {
            var reception =
                    setup.code().ordered() && channel.followsGap(frame)
                            ? Reception.SKIPPED
                            : deliverNumbered(client, frame, now);
            if (reception != Reception.TAKEN) {
                return reception;
            }
        }

        if (channel.accept(frame)) {
            outgoing.add(new Sent(client, channel.control(SessionFrame.ACK)));
        }
        if (frame.kind() == SessionFrame.POLL) {
            channel.retransmit(bytes -> outgoing.add(new Sent(client, bytes)));
        }
        collectOutput();
        return Reception.TAKEN;
    }

    private Reception end(HostName client, long now) {
        if (!registeredClients.contains(client)) {
            legacyClients.remove(client);
            sessions.remove(client);
            return Reception.TAKEN;
        }
        var farewell = setup.code().session(client, setup.hosts(), setup.parameters()).farewell();
        var reception = farewell.isEmpty() ? Reception.TAKEN : deliver(client, farewell.get(), now);
        if (reception == Reception.TAKEN) {
            sessions.remove(client);
            registeredClients.remove(client);
        }
        return reception;
    }

    private SessionChannel channel(HostName client) {
        return sessions.computeIfAbsent(client, _ -> new SessionChannel(replies));
    }

    /// Moves the messages that the wrapped host has sent to the outgoing queue, and adds
    /// sequence numbers to those for clients. Must run after every step, so that the numbers
    /// do not depend on when [#drain] is called, which differs during journal replay.
    private void collectOutput() {
        for (var sent : host.drain()) {
            if (setup.code().toleratesDuplicates()
                    || setup.hosts().contains(sent.to())
                    || legacyClients.contains(sent.to())) {
                outgoing.add(sent);
            } else {
                outgoing.add(new Sent(sent.to(), channel(sent.to()).send(sent.message())));
                replies++;
            }
        }
    }

    @Override
    public boolean act(long now) {
        boolean tookStep = host.act(now);
        collectOutput();
        return tookStep;
    }

    @Override
    public List<Sent> drain() {
        var messages = outgoing;
        outgoing = new ArrayList<>();
        return messages;
    }

    @Override
    public Supplier<byte[]> state() {
        var out = new ByteWriter(64).putNumber(replies);
        sessions.forEach((client, channel) -> channel.write(out.putName(client).put(kind(client))));
        var table = out.finish();
        var wrappedState = host.state();
        return () ->
                new ByteWriter(64)
                        .putLong(MAGIC)
                        .putBytes(wrappedState.get())
                        .putBytes(table)
                        .finish();
    }

    @Override
    public void watch(StepListener listener) {
        this.listener = listener;
        host.watch(listener);
    }

    @Override
    public Map<String, String> fields() {
        return host.fields();
    }

    @Override
    public Optional<String> stateMachine() {
        return host.stateMachine();
    }

    @Override
    public Optional<ReplicaView> replicaView() {
        return host.replicaView();
    }
}
