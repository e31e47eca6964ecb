package dev.ironwright.runtime.internal.session;

import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.ReplicaView;
import dev.ironwright.runtime.StepListener;
import dev.ironwright.runtime.internal.io.ByteReader;
import dev.ironwright.runtime.internal.io.ByteWriter;
import dev.ironwright.runtime.internal.io.Rewriter;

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
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Adds client sessions to a host: exactly-once delivery where needed, and the end of a session.
///
/// It is deterministic like any host, so the journal makes its sessions durable.
public final class SessionHost implements Host {

    /// Distinguishes its snapshots from those written before sessions existed.
    private static final long SNAPSHOT_MAGIC = 0x4957_5345_5353_0001L;

    /// Exceeds the rate at which any server sends replies.
    private static final long MAX_REPLIES_PER_MILLI = 10_000;

    private static final int REGISTERED_CLIENT = 1;
    private static final int LEGACY_CLIENT = 2;

    private final HostCode code;
    private final List<HostName> servers;
    private final Map<String, String> parameters;
    private final Host innerHost;

    /// The message that tells the host of a client's withdrawn messages, if it has an action for it.
    private final Optional<byte[]> reset;

    private final Map<HostName, SessionChannel> channelsByClient = new TreeMap<>();

    /// The clients whose registration is current.
    private final Set<HostName> registeredClients = new TreeSet<>();

    /// Clients of 0.1.0, which neither registered nor numbered their packets. They can no longer
    /// connect, but journals and snapshots still contain them.
    private final Set<HostName> legacyClients = new TreeSet<>();

    private @Nullable StepListener listener;
    private List<Sent> outgoingMessages = new ArrayList<>();

    /// The number of messages ever sent to clients. New channels count on from it.
    private long replyCount;

    public SessionHost(
            HostCode code,
            HostName self,
            List<HostName> servers,
            Map<String, String> parameters,
            Host innerHost) {
        reset = code.connectionReset(self.role());
        this.code = code;
        this.servers = servers;
        this.parameters = parameters;
        this.innerHost = innerHost;
        collectOutput();
    }

    public static SessionHost restore(
            HostCode code,
            HostName self,
            List<HostName> servers,
            Map<String, String> parameters,
            byte[] snapshotBytes)
            throws IOException {
        boolean hasSessions = hasSessions(snapshotBytes);
        var in =
                new ByteReader(
                        ByteBuffer.wrap(snapshotBytes).position(hasSessions ? Long.BYTES : 0));
        var wrappedState = hasSessions ? in.readBytes() : snapshotBytes;
        var innerHost = code.restoreSnapshot(self, servers, parameters, wrappedState);
        var restoredHost = new SessionHost(code, self, servers, parameters, innerHost);
        if (hasSessions) {
            var sessionTableReader = new ByteReader(ByteBuffer.wrap(in.readBytes()));
            restoredHost.replyCount = sessionTableReader.readVarLong();
            while (sessionTableReader.hasMore()) {
                var client = sessionTableReader.readHostName();
                int clientType = sessionTableReader.readUnsignedByte();
                if (clientType != 0) {
                    (clientType == REGISTERED_CLIENT
                                    ? restoredHost.registeredClients
                                    : restoredHost.legacyClients)
                            .add(client);
                }
                restoredHost.channelsByClient.put(client, SessionChannel.read(sessionTableReader));
            }
        }
        return restoredHost;
    }

    /// Returns whether a state was encoded by this class, rather than by the host that it wraps.
    public static boolean hasSessions(byte[] state) {
        return state.length > Long.BYTES && ByteBuffer.wrap(state).getLong() == SNAPSHOT_MAGIC;
    }

    /// Returns the model's part of a state that [has sessions][#hasSessions].
    public static byte[] wrappedState(byte[] state) throws IOException {
        return new ByteReader(ByteBuffer.wrap(state).position(Long.BYTES)).readBytes();
    }

    /// Numbers this new server's replies above those of the lost server that it replaces, which
    /// a client would otherwise take for duplicates.
    public void succeedLostServer(long nowMillis) {
        assert channelsByClient.isEmpty() : "a replacement starts without sessions";
        replyCount = nowMillis * MAX_REPLIES_PER_MILLI;
    }

    /// Rewrites the model's state and the unacknowledged replies, in a state of either form.
    public static byte[] convert(byte[] state, Rewriter innerState, Rewriter reply)
            throws IOException {
        if (!hasSessions(state)) {
            return innerState.apply(state);
        }
        var in = new ByteReader(ByteBuffer.wrap(state).position(Long.BYTES));
        var wrappedState = innerState.apply(in.readBytes());
        var table = new ByteReader(ByteBuffer.wrap(in.readBytes()));
        var out = new ByteWriter(64).putVarLong(table.readVarLong());
        while (table.hasMore()) {
            out.putHostName(table.readHostName()).put(table.readUnsignedByte());
            var channel = SessionChannel.read(table);
            channel.rewrite(reply);
            channel.write(out);
        }
        return encode(wrappedState, out.finish());
    }

    private int clientTypeOf(HostName client) {
        if (registeredClients.contains(client)) {
            return REGISTERED_CLIENT;
        }
        return legacyClients.contains(client) ? LEGACY_CLIENT : 0;
    }

    public Host innerHost() {
        return innerHost;
    }

    public Set<HostName> clients() {
        return channelsByClient.keySet();
    }

    @Override
    public Reception receive(HostName source, byte[] message, long nowMillis) {
        if (servers.contains(source)) {
            return deliver(source, message, nowMillis);
        }
        return switch (SessionEnvelope.parseHeader(message)) {
            case null -> receiveLegacy(source, message, nowMillis);
            case OPEN -> openSession(source);
            case MESSAGE -> receiveMessage(source, SessionEnvelope.payloadOf(message), nowMillis);
            case END -> endSession(source, nowMillis);
            case OPENED, EXPIRED -> Reception.MALFORMED;
        };
    }

    private Reception receiveLegacy(HostName client, byte[] message, long nowMillis) {
        var reception = innerHost.receive(client, message, nowMillis);
        if (reception == Reception.TAKEN
                && !code.toleratesDuplicates()
                && !registeredClients.contains(client)) {
            legacyClients.add(client);
            var _ = channelTo(client);
        }
        collectOutput();
        return reception;
    }

    private Reception openSession(HostName client) {
        legacyClients.remove(client);
        registeredClients.add(client);
        var _ = channelTo(client);
        outgoingMessages.add(new Sent(client, SessionEnvelope.OPENED.emptyFrame()));
        return Reception.TAKEN;
    }

    private Reception receiveMessage(HostName client, byte[] payload, long nowMillis) {
        if (!registeredClients.contains(client)) {
            outgoingMessages.add(new Sent(client, SessionEnvelope.EXPIRED.emptyFrame()));
            return Reception.TAKEN;
        }
        if (payload.length == 0) {
            return Reception.TAKEN;
        }
        if (code.toleratesDuplicates()) {
            return deliver(client, payload, nowMillis);
        }
        var frame = SessionFrame.read(payload);
        return frame == null ? Reception.MALFORMED : receiveFrame(client, frame, nowMillis);
    }

    private Reception deliverSequencedMessage(HostName client, SessionFrame frame, long nowMillis) {
        if (listener != null) {
            listener.delivering(frame.sequenceNumber());
        }
        try {
            return innerHost.receive(client, frame.message(), nowMillis);
        } finally {
            if (listener != null) {
                listener.delivering(0);
            }
        }
    }

    private Reception deliver(HostName source, byte[] message, long nowMillis) {
        var reception = innerHost.receive(source, message, nowMillis);
        collectOutput();
        return reception;
    }

    private Reception receiveFrame(HostName client, SessionFrame frame, long nowMillis) {
        var channel = channelTo(client);
        if (reset.isPresent() && channel.withdrawsMessages(frame)) {
            // One packet takes one step, so the frame's own message waits for its retransmission.
            var reception = deliver(client, reset.get(), nowMillis);
            if (reception == Reception.TAKEN) {
                channel.skipWithdrawn(frame);
            }
            return reception;
        }
        if (channel.isNewMessage(frame)) {
            var reception =
                    code.ordered() && channel.followsGap(frame)
                            ? Reception.SKIPPED
                            : deliverSequencedMessage(client, frame, nowMillis);
            if (reception != Reception.TAKEN) {
                return reception;
            }
        }

        if (channel.recordReceived(frame)) {
            outgoingMessages.add(new Sent(client, channel.controlFrame(SessionFrame.ACK_FRAME)));
        }
        if (frame.frameType() == SessionFrame.POLL_FRAME) {
            channel.retransmit(frameBytes -> outgoingMessages.add(new Sent(client, frameBytes)));
        }
        collectOutput();
        return Reception.TAKEN;
    }

    private Reception endSession(HostName client, long nowMillis) {
        if (!registeredClients.contains(client)) {
            legacyClients.remove(client);
            channelsByClient.remove(client);
            return Reception.TAKEN;
        }
        var sessionEndMessage = code.session(client, servers, parameters).farewell();
        var reception =
                sessionEndMessage.isEmpty()
                        ? Reception.TAKEN
                        : deliver(client, sessionEndMessage.get(), nowMillis);
        if (reception == Reception.TAKEN) {
            channelsByClient.remove(client);
            registeredClients.remove(client);
        }
        return reception;
    }

    private SessionChannel channelTo(HostName client) {
        return channelsByClient.computeIfAbsent(client, _ -> new SessionChannel(replyCount));
    }

    /// Moves the messages that the wrapped host has sent to the outgoing queue, adding
    /// sequence numbers to those for client sessions. Must be called after every step rather
    /// than from [#drain], so that replaying the journal assigns the same numbers.
    private void collectOutput() {
        for (var sentMessage : innerHost.drain()) {
            if (code.toleratesDuplicates()
                    || servers.contains(sentMessage.to())
                    || legacyClients.contains(sentMessage.to())) {
                outgoingMessages.add(sentMessage);
            } else {
                outgoingMessages.add(
                        new Sent(
                                sentMessage.to(),
                                channelTo(sentMessage.to())
                                        .enqueueAndEncode(sentMessage.message())));
                replyCount++;
            }
        }
    }

    @Override
    public Optional<String> call(byte[] action, long nowMillis) {
        var skipReason = innerHost.call(action, nowMillis);
        collectOutput();
        return skipReason;
    }

    @Override
    public void supervise(Supervisor supervisor) {
        innerHost.supervise(supervisor);
    }

    @Override
    public void setClockEpoch(long epochMillis) {
        innerHost.setClockEpoch(epochMillis);
    }

    @Override
    public void onClockSetBack(long nowMillis) {
        innerHost.onClockSetBack(nowMillis);
    }

    @Override
    public void reportActionsTo(Consumer<String> actionListener) {
        innerHost.reportActionsTo(actionListener);
    }

    @Override
    public boolean act(long nowMillis) {
        return act(nowMillis, Map.of());
    }

    @Override
    public boolean act(long nowMillis, Map<String, Boolean> isExpired) {
        boolean tookStep = innerHost.act(nowMillis, isExpired);
        collectOutput();
        return tookStep;
    }

    @Override
    public List<Sent> drain() {
        var messages = outgoingMessages;
        outgoingMessages = new ArrayList<>();
        return messages;
    }

    @Override
    public Supplier<byte[]> state() {
        var out = new ByteWriter(64).putVarLong(replyCount);
        channelsByClient.forEach((client, channel) ->
                channel.write(out.putHostName(client).put(clientTypeOf(client))));
        var sessionTableBytes = out.finish();
        var wrappedState = innerHost.state();
        return () -> encode(wrappedState.get(), sessionTableBytes);
    }

    private static byte[] encode(byte[] wrappedState, byte[] sessionTable) {
        // A buffer of the exact size is never copied.
        int size =
                Long.BYTES
                        + ByteWriter.varLongLength(wrappedState.length)
                        + ByteWriter.varLongLength(sessionTable.length)
                        + sessionTable.length;
        return new ByteWriter(Math.addExact(size, wrappedState.length))
                .putLong(SNAPSHOT_MAGIC)
                .putBytes(wrappedState)
                .putBytes(sessionTable)
                .finish();
    }

    @Override
    public void watch(StepListener listener) {
        this.listener = listener;
        innerHost.watch(listener);
    }

    @Override
    public Map<String, String> fields() {
        return innerHost.fields();
    }

    @Override
    public Optional<String> stateMachine() {
        return innerHost.stateMachine();
    }

    @Override
    public Optional<Record> stateRecord() {
        return innerHost.stateRecord();
    }

    @Override
    public Optional<ReplicaView> replicaView() {
        return innerHost.replicaView();
    }
}
