package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.HostSetup;
import dev.ironwright.runtime.internal.io.ByteReader;
import dev.ironwright.runtime.internal.io.ByteWriter;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The contents of a server's snapshot, encoded with [ByteWriter]:
///
/// ```
/// time of the last change · count of messages sent to servers · host state
/// count of deferred packets · for each: role, index, message
/// for each server, in configuration order:
///     incarnation · last number received · last number acknowledged
///     number of the first queued message · count · messages
/// since 0.5.0: the applied index of a spare's peers · restoration · clock, if it is known
/// since 0.6.0: for each stream that is not open: the server's index · the stream's state
/// ```
public record HostSnapshot(
        long timeMillis,
        long sentMessageCount,
        Supplier<byte[]> encodedHostState,
        List<Host.Sent> deferredPackets,
        List<PeerState> peerStates,
        Trailer trailer) {

    /// The parts that the snapshots of releases before 0.5.0 lack.
    ///
    /// @param bypassedIndex see [SpareMonitor]
    /// @param closedStreams the incoming streams that are not open, by the index of their server
    public record Trailer(
            long bypassedIndex,
            Restoration restoration,
            Optional<StoredClock> clock,
            Map<Integer, Peer.Incoming> closedStreams) {

        /// A state is stored as its index in this list.
        private static final List<Peer.Incoming> CLOSED_STATES =
                List.of(Peer.Incoming.ABANDONED, Peer.Incoming.REPLACED);

        private void writeTo(ByteWriter out) {
            restoration.writeTo(out.putVarLong(bypassedIndex));
            clock.ifPresent(it -> it.writeTo(out));
            assert clock.isPresent() || closedStreams.isEmpty() : "they would be read as a clock";
            closedStreams.forEach(
                    (index, state) -> out.putVarLong(index).put(CLOSED_STATES.indexOf(state)));
        }

        private static Trailer read(ByteReader in) throws IOException {
            return new Trailer(
                    in.hasMore() ? in.readVarLong() : 0,
                    in.hasMore() ? Restoration.read(in) : Restoration.NONE,
                    in.hasMore() ? Optional.of(StoredClock.read(in)) : Optional.empty(),
                    readClosedStreams(in));
        }

        private static Map<Integer, Peer.Incoming> readClosedStreams(ByteReader in)
                throws IOException {
            var streams = new TreeMap<Integer, Peer.Incoming>();
            while (in.hasMore()) {
                int serverIndex = in.readVarInt();
                int code = in.readUnsignedByte();
                if (code >= CLOSED_STATES.size()) {
                    throw new IOException("a stream has the unknown state " + code);
                }
                streams.put(serverIndex, CLOSED_STATES.get(code));
            }
            return streams;
        }
    }

    HostSnapshot withHostState(Supplier<byte[]> state) {
        return new HostSnapshot(
                timeMillis, sentMessageCount, state, deferredPackets, peerStates, trailer);
    }

    /// Omits the deferred packets and the queued messages.
    HostSnapshot withoutPackets() {
        var idlePeers = peerStates.stream().map(PeerState::withoutMessages).toList();
        return new HostSnapshot(
                timeMillis, sentMessageCount, encodedHostState, List.of(), idlePeers, trailer);
    }

    public HostSnapshot withRestoration(Restoration restoration) {
        return new HostSnapshot(
                timeMillis,
                sentMessageCount,
                encodedHostState,
                deferredPackets,
                peerStates,
                new Trailer(
                        trailer.bypassedIndex, restoration, trailer.clock, trailer.closedStreams));
    }

    /// Omits the part that is not journaled, because a server observes it again after a restart.
    public HostSnapshot withoutObservations() {
        return new HostSnapshot(
                timeMillis,
                sentMessageCount,
                encodedHostState,
                deferredPackets,
                peerStates,
                new Trailer(0, trailer.restoration, trailer.clock, trailer.closedStreams));
    }

    /// The saved sequence numbers and unacknowledged messages for one peer.
    public record PeerState(
            long incarnation,
            long lastReceivedSequence,
            long lastAckedSequence,
            long firstQueuedSequence,
            List<byte[]> queuedMessages) {

        private PeerState withoutMessages() {
            return new PeerState(
                    incarnation,
                    lastReceivedSequence,
                    lastAckedSequence,
                    firstQueuedSequence,
                    List.of());
        }
    }

    static HostSnapshot capture(DurableHost durableHost) {
        var deferredPackets = new ArrayList<Host.Sent>(durableHost.deferredPackets.size());
        for (int i = 0; i < durableHost.deferredPackets.size(); i++) {
            var packet = durableHost.deferredPackets.get(i);
            deferredPackets.add(new Host.Sent(packet.source, packet.message));
        }
        var peerStates = durableHost.peers().stream().map(HostSnapshot::peerStateOf).toList();
        var closedStreams = new TreeMap<Integer, Peer.Incoming>();
        durableHost.peers().stream()
                .filter(peer -> peer.incoming != Peer.Incoming.OPEN)
                .forEach(peer -> closedStreams.put(peer.serverIndex, peer.incoming));
        return new HostSnapshot(
                durableHost.journalBuffer().lastRecordMillis(),
                durableHost.sentMessageCount,
                durableHost.host.state(),
                deferredPackets,
                peerStates,
                new Trailer(
                        durableHost.spare.indexToStore(),
                        durableHost.time.restoration(),
                        Optional.of(durableHost.time.clock()),
                        closedStreams));
    }

    private static PeerState peerStateOf(Peer peer) {
        return new PeerState(
                peer.incarnation,
                peer.lastReceivedSequence,
                peer.lastAckedSequence,
                peer.outbox.firstSequence(),
                peer.outbox.messages());
    }

    public byte[] encode() {
        var state = encodedHostState.get();
        // A buffer of the exact size saves three copies of the state and of a queued state
        // transfer, which may fill much of the heap. A first pass measures that size.
        var headers = new ByteWriter(1 << 10);
        var contentBytes = new LongAdder();
        writeTo(
                headers,
                state,
                contents -> {
                    headers.putVarLong(contents.length);
                    contentBytes.add(contents.length);
                });
        var writer = new ByteWriter(Math.toIntExact(headers.size() + contentBytes.sum()));
        writeTo(writer, state, writer::putBytes);
        return writer.finish();
    }

    /// @param contentWriter writes the state or a message
    private void writeTo(ByteWriter writer, byte[] state, Consumer<byte[]> contentWriter) {
        writer.putVarLong(timeMillis).putVarLong(sentMessageCount);
        contentWriter.accept(state);
        writer.putVarLong(deferredPackets.size());
        for (var packet : deferredPackets) {
            writer.putHostName(packet.to());
            contentWriter.accept(packet.message());
        }
        for (var peerState : peerStates) {
            writer.putLong(peerState.incarnation)
                    .putVarLong(peerState.lastReceivedSequence)
                    .putVarLong(peerState.lastAckedSequence);
            writer.putVarLong(peerState.firstQueuedSequence)
                    .putVarLong(peerState.queuedMessages.size());
            peerState.queuedMessages.forEach(contentWriter);
        }
        trailer.writeTo(writer);
    }

    /// Splits a snapshot into its parts without decoding the model's state.
    public static HostSnapshot parse(byte[] snapshot, int serverCount) throws IOException {
        var in = new ByteReader(ByteBuffer.wrap(snapshot));
        long timeMillis = in.readVarLong();
        long sentMessageCount = in.readVarLong();
        var encodedHostState = in.readBytes();
        var deferredPackets = new ArrayList<Host.Sent>();
        for (int remainingCount = in.readVarInt(); remainingCount > 0; remainingCount--) {
            deferredPackets.add(new Host.Sent(in.readHostName(), in.readBytes()));
        }
        var peerStates = new ArrayList<PeerState>();
        while (peerStates.size() < serverCount) {
            var queuedMessages = new ArrayList<byte[]>();
            peerStates.add(
                    new PeerState(
                            in.readLong(),
                            in.readVarLong(),
                            in.readVarLong(),
                            in.readVarLong(),
                            queuedMessages));
            for (int remainingCount = in.readVarInt(); remainingCount > 0; remainingCount--) {
                queuedMessages.add(in.readBytes());
            }
        }
        return new HostSnapshot(
                timeMillis,
                sentMessageCount,
                () -> encodedHostState,
                deferredPackets,
                peerStates,
                Trailer.read(in));
    }

    static void restoreInto(byte[] snapshot, DurableHost durableHost, HostSetup setup)
            throws IOException {
        var parsedSnapshot = parse(snapshot, durableHost.peers().size());
        durableHost.timeMillis = parsedSnapshot.timeMillis;
        durableHost.sentMessageCount = parsedSnapshot.sentMessageCount;

        durableHost.time.load(parsedSnapshot.trailer.clock, parsedSnapshot.trailer.restoration);
        durableHost.host = setup.restore(parsedSnapshot.encodedHostState.get());
        durableHost.spare.restore(parsedSnapshot.trailer.bypassedIndex);
        parsedSnapshot.deferredPackets.forEach(packet ->
                durableHost.deferredPackets.add(
                        packet.to(), packet.message(), durableHost.timeMillis));
        for (var peer : durableHost.peers()) {
            var peerState = parsedSnapshot.peerStates.get(peer.serverIndex);
            peer.incarnation = peerState.incarnation;
            peer.lastReceivedSequence = peerState.lastReceivedSequence;
            peer.lastAckedSequence = peerState.lastAckedSequence;
            peer.incoming =
                    parsedSnapshot.trailer.closedStreams.getOrDefault(
                            peer.serverIndex, Peer.Incoming.OPEN);
            peer.outbox.restore(peerState.firstQueuedSequence, peerState.queuedMessages);
        }
    }
}
