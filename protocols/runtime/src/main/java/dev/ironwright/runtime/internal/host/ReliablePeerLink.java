package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.Counters;
import dev.ironwright.runtime.Counters.Count;
import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.TcpTransport;
import dev.ironwright.runtime.Transport;
import dev.ironwright.runtime.internal.io.ByteReader;
import dev.ironwright.runtime.internal.io.ByteWriter;
import dev.ironwright.runtime.internal.io.Outbox;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.BiConsumer;

/// Delivers messages to and from one peer in order and without duplicates, even across crashes.
///
/// Frames are sent only after the journal is synced. An acknowledged message is therefore
/// durable, and a message resent after a crash has the same sequence number and contents.
///
/// For a protocol over connections, [ConnectionResets] adds resets to the messages.
///
/// A frame starts with a one-byte type. Except in a hello, the receiver's four-byte connection
/// ID and a cumulative acknowledgement follow, and then:
///
/// ```
/// 1 hello       see Hello
/// 2 messages    first sequence number · messages (both absent in a bare acknowledgement)
/// 3 after loss  like 2, but the sender has dropped the preceding messages
/// 4 missing     nothing; reports a gap and requests retransmission
/// 5 chunk       sequence number · message length · offset · bytes
/// 6 progress    sequence number · bytes received of that message
/// ```
public final class ReliablePeerLink {

    static final int HELLO_FRAME = 1;
    private static final int MESSAGES_FRAME = 2;
    private static final int MESSAGES_AFTER_LOSS_FRAME = 3;
    private static final int GAP_REPORT_FRAME = 4;
    private static final int CHUNK_FRAME = 5;
    private static final int CHUNK_PROGRESS_FRAME = 6;

    /// The maximum number of unacknowledged bytes in flight.
    public static final long WINDOW_BYTES = 4L << 20;

    /// How long an acknowledgement waits to be piggybacked, in milliseconds.
    private static final long ACK_DELAY_MILLIS = 10;

    /// The delays before the first and later reports of a gap, in milliseconds.
    private static final long FIRST_GAP_REPORT_MILLIS = 10;

    private static final long GAP_REPORT_INTERVAL_MILLIS = 100;

    /// The assumed bandwidth, which extends the timeout for large transfers.
    private static final long ASSUMED_BYTES_PER_MILLI = 10_000;

    /// The maximum message size. Larger messages are dropped.
    public static final int MAX_MESSAGE_BYTES = TcpTransport.SERVER_FRAME - (1 << 10);

    private final DurableHost host;
    private final Peer peer;
    private final Handshake handshake;
    private final Counters counters;
    private final PeerBacklog backlog;
    private final ChunkedTransfer chunkedTransfer;
    private final int maxBatchBytes;

    /// The sequence number of the next message to send.
    private long nextSequenceToSend = 1;

    private long bytesInFlight;
    private final RetransmissionTimeout timeout;
    private long resendAtMillis = Long.MAX_VALUE;

    /// The acknowledgement deadline, and the bytes received since the last acknowledgement.
    private long acknowledgeAtMillis = Long.MAX_VALUE;

    private long unacknowledgedBytes;

    /// Out-of-order frames, and the time at which to report the gap before them.
    private final ReorderBuffer reorderBuffer = new ReorderBuffer(WINDOW_BYTES);

    private long gapReportAtMillis = Long.MAX_VALUE;

    /// Whether the peer has requested retransmission of the oldest messages.
    private boolean retransmitRequested;

    /// Null unless the protocol runs over connections.
    private final @Nullable ConnectionResets resets;

    public ReliablePeerLink(
            DurableHost host,
            Peer peer,
            Handshake handshake,
            Counters counters,
            Transport transport,
            long capacityBytes) {
        this.host = host;
        this.peer = peer;
        this.handshake = handshake;
        this.counters = counters;
        timeout = new RetransmissionTimeout(transport.losesFrames());
        maxBatchBytes = transport.maxBatchBytes();
        backlog = new PeerBacklog(host, peer, capacityBytes);
        chunkedTransfer = new ChunkedTransfer(capacityBytes);
        resets =
                host.setup().code().resetsConnections()
                        ? new ConnectionResets(host, peer, backlog)
                        : null;
    }

    public Peer peer() {
        return peer;
    }

    public PeerBacklog backlog() {
        return backlog;
    }

    public boolean isHandshakeComplete() {
        return handshake.isComplete();
    }

    /// Returns why the peer was rejected on the last connection, if it was.
    public Optional<String> rejection() {
        return handshake.rejection();
    }

    /// Switches to a new incarnation of the peer. Frames of the old one are ignored from now on.
    public void switchToIncarnation(long incarnation) {
        host.fencePeer(peer, incarnation);
        backlog.reset();
        chunkedTransfer.discardPartialMessage();
        rewindToOldestUnacked();
        onConnected();
    }

    public void onConnected() {
        reorderBuffer.clear();
        gapReportAtMillis = Long.MAX_VALUE;
        retransmitRequested = false;
        handshake.restart();
    }

    /// Notes that a connection has closed, after its last frame was processed.
    public void onDisconnected() {
        if (resets != null) {
            resets.onDisconnected();
        }
    }

    /// Delivers the reset that the host is owed, if any. Returns true if it did.
    public boolean deliverDueReset() {
        return resets != null && resets.deliverDueReset();
    }

    /// Drops the queued messages that do not fit, and returns their count.
    long dropOverflow() {
        if (resets == null) {
            return backlog.dropOverflow();
        }
        if (resets.takeNeedForHandshake()) {
            onConnected();
        }
        return backlog.replaceOverflowWithReset();
    }

    /// Processes a frame and delivers its messages to the host.
    ///
    /// @param acceptsMessages false to ignore the messages, which the peer then retransmits
    /// @return the number of messages delivered
    /// @throws IOException if the frame is malformed
    public int receive(byte[] frame, boolean acceptsMessages) throws IOException {
        var in = new ByteReader(ByteBuffer.wrap(frame));
        int frameType = in.readUnsignedByte();
        if (frameType < HELLO_FRAME || frameType > CHUNK_PROGRESS_FRAME) {
            throw new IOException("unknown frame type " + frameType);
        }
        if (frameType == HELLO_FRAME) {
            try {
                receiveHello(Hello.read(in));
            } catch (Hello.OtherReleaseException e) {
                handshake.reject(e);
            }
        } else if (handshake.isCurrentConnection(in.readFixedInt())) {
            handleAcknowledgement(in.readVarLong());
            if (frameType == GAP_REPORT_FRAME) {
                retransmitRequested = true;
            } else if (frameType == CHUNK_PROGRESS_FRAME) {
                chunkedTransfer.acknowledge(in.readVarLong(), in.readVarInt());
            } else if (acceptsMessages) {
                var _ = deliverDueReset();
                return frameType == CHUNK_FRAME
                        ? receiveChunk(in)
                        : receiveMessages(in, frameType == MESSAGES_AFTER_LOSS_FRAME, frame.length);
            }
        }
        return 0;
    }

    private void receiveHello(Hello hello) throws IOException {
        if (resets != null && handshake.isSupersededBy(hello)) {
            onConnected();
        }
        long knownIncarnation = peer.incarnation;
        if (handshake.receive(hello)) {
            if (knownIncarnation != 0 && knownIncarnation != peer.incarnation) {
                backlog.reset();
                chunkedTransfer.discardPartialMessage();
            }
            if (resets != null) {
                resets.onHandshake();
            }
            handleAcknowledgement(hello.lastReceivedSequence());
            rewindToOldestUnacked();
        }
    }

    /// Receives one chunk of a large message. Returns 1 if that completes and delivers the
    /// message, and 0 otherwise. Any earlier messages that are still missing are then skipped:
    /// the sender splits only the oldest message that it still has, so they will never arrive.
    private int receiveChunk(ByteReader in) throws IOException {
        long sequenceNumber = in.readVarLong();
        acknowledgeAtMillis = host.timeMillis;
        var message =
                sequenceNumber > peer.lastReceivedSequence
                        ? chunkedTransfer.receiveChunk(sequenceNumber, in)
                        : null;
        if (message == null) {
            return 0;
        }
        if (sequenceNumber > peer.lastReceivedSequence + 1) {
            host.skipIncomingTo(peer, sequenceNumber);
        }
        deliver(message);
        return 1;
    }

    private void deliver(byte[] message) {
        if (resets != null && !resets.admits(message)) {
            host.skipIncomingTo(peer, peer.lastReceivedSequence + 2);
            counters.add(Count.LOST);
        } else if (host.receive(peer.name, message) == Host.Reception.MALFORMED) {
            counters.add(Count.MALFORMED);
        }
    }

    private int receiveMessages(ByteReader in, boolean followsDroppedMessages, int frameBytes)
            throws IOException {
        if (!in.hasMore()) {
            return 0;
        }
        long sequenceNumber = in.readVarLong();
        if (sequenceNumber > peer.lastReceivedSequence + 1) {
            if (!followsDroppedMessages) {
                reorderBuffer.add(new ReorderBuffer.Frame(sequenceNumber, in, frameBytes));
                gapReportAtMillis =
                        Math.min(gapReportAtMillis, host.timeMillis + FIRST_GAP_REPORT_MILLIS);
                return 0;
            }
            host.skipIncomingTo(peer, sequenceNumber);
        }
        int deliveredCount = deliverInOrder(sequenceNumber, in);
        for (var frame = reorderBuffer.pollDeliverable(peer.lastReceivedSequence + 1);
                frame != null;
                frame = reorderBuffer.pollDeliverable(peer.lastReceivedSequence + 1)) {
            deliveredCount += deliverInOrder(frame.firstSequence(), frame.messageReader());
        }
        if (deliveredCount > 0) {
            gapReportAtMillis =
                    reorderBuffer.isEmpty()
                            ? Long.MAX_VALUE
                            : host.timeMillis + FIRST_GAP_REPORT_MILLIS;
        }
        acknowledgeAtMillis = Math.min(acknowledgeAtMillis, host.timeMillis + ACK_DELAY_MILLIS);
        return deliveredCount;
    }

    private int deliverInOrder(long firstSequence, ByteReader in) throws IOException {
        int deliveredCount = 0;
        for (long sequenceNumber = firstSequence; in.hasMore(); sequenceNumber++) {
            var message = in.readBytes();
            if (sequenceNumber == peer.lastReceivedSequence + 1) {
                deliver(message);
                deliveredCount++;
            }
            unacknowledgedBytes += Outbox.memoryBytes(message);
        }
        return deliveredCount;
    }

    private void handleAcknowledgement(long sequenceNumber) throws IOException {
        if (sequenceNumber >= peer.outbox.endSequence()) {
            throw new IOException(
                    "the peer acknowledged the unsent message number " + sequenceNumber);
        }
        if (sequenceNumber <= peer.lastAckedSequence) {
            return;
        }
        long outboxBytesBefore = peer.outbox.totalBytes();
        host.acknowledge(peer, sequenceNumber);
        shrinkBytesInFlight(outboxBytesBefore - peer.outbox.totalBytes());
        timeout.onAcknowledged(sequenceNumber, host.timeMillis);
        resendAtMillis = bytesInFlight > 0 ? retransmitDeadline() : Long.MAX_VALUE;
    }

    /// Updates the count of unacknowledged bytes and the next sequence number to send, after
    /// the oldest messages were removed from the outgoing queue.
    private void shrinkBytesInFlight(long removedBytes) {
        bytesInFlight =
                nextSequenceToSend < peer.outbox.firstSequence() ? 0 : bytesInFlight - removedBytes;
        nextSequenceToSend = Math.max(nextSequenceToSend, peer.outbox.firstSequence());
    }

    private long retransmitDeadline() {
        return host.timeMillis + timeout.millis() + bytesInFlight / ASSUMED_BYTES_PER_MILLI;
    }

    private void rewindToOldestUnacked() {
        chunkedTransfer.restartOutgoing();
        nextSequenceToSend = peer.outbox.firstSequence();
        bytesInFlight = 0;
        resendAtMillis = Long.MAX_VALUE;
    }

    /// Returns whether [#sendDueFrames] would emit a frame.
    public boolean hasFramesDue() {
        return handshake.isHelloDue()
                || (handshake.isComplete()
                        && (hasSendableMessages()
                                || mustAcknowledge()
                                || hasTimedOut()
                                || retransmitRequested
                                || isGapReportDue()));
    }

    private boolean hasSendableMessages() {
        if (nextSequenceToSend >= backlog.sendableEndSequence() || bytesInFlight >= WINDOW_BYTES) {
            return false;
        }
        var message = peer.outbox.get(nextSequenceToSend);
        return !chunkedTransfer.needsChunking(message)
                || (nextSequenceToSend == peer.outbox.firstSequence()
                        && chunkedTransfer.canSend(nextSequenceToSend, message));
    }

    private boolean mustAcknowledge() {
        return acknowledgeAtMillis <= host.timeMillis || unacknowledgedBytes > WINDOW_BYTES / 4;
    }

    private boolean hasTimedOut() {
        return resendAtMillis <= host.timeMillis;
    }

    private boolean isGapReportDue() {
        return gapReportAtMillis <= host.timeMillis;
    }

    /// Emits the frames that are due. The caller must hold them until the journal is synced.
    public void sendDueFrames(BiConsumer<HostName, byte[]> frameSink) {
        if (handshake.isHelloDue()) {
            frameSink.accept(peer.name, handshake.nextHello().encode());
        }
        if (!handshake.isComplete()) {
            return;
        }
        if (hasTimedOut()) {
            counters.add(Count.RESENDS);
            timeout.backOff();
            rewindToOldestUnacked();
        }
        long oldestSequence = peer.outbox.firstSequence();
        if (retransmitRequested && oldestSequence < nextSequenceToSend) {
            frameSink.accept(
                    peer.name,
                    encodeMessagesFrame(
                            oldestSequence, frameEndSequence(oldestSequence, nextSequenceToSend)));
        }
        retransmitRequested = false;
        while (hasSendableMessages()) {
            frameSink.accept(
                    peer.name,
                    chunkedTransfer.needsChunking(peer.outbox.get(nextSequenceToSend))
                            ? nextChunkFrame()
                            : nextMessagesFrame());
        }
        if (chunkedTransfer.isProgressReportDue()) {
            frameSink.accept(
                    peer.name,
                    chunkedTransfer.progressReportFrame(startFrame(CHUNK_PROGRESS_FRAME, 32)));
        }
        if (isGapReportDue()) {
            frameSink.accept(peer.name, startFrame(GAP_REPORT_FRAME, 16).finish());
            gapReportAtMillis = host.timeMillis + GAP_REPORT_INTERVAL_MILLIS;
        }
        if (mustAcknowledge()) {
            frameSink.accept(peer.name, startFrame(MESSAGES_FRAME, 16).finish());
        }
    }

    private byte[] nextChunkFrame() {
        backlog.markTransmitted(nextSequenceToSend + 1);
        counters.add(Count.CHUNKS_SENT);
        resendAtMillis = retransmitDeadline() + WINDOW_BYTES / ASSUMED_BYTES_PER_MILLI;
        return chunkedTransfer.nextChunkFrame(
                startFrame(CHUNK_FRAME, 32),
                nextSequenceToSend,
                peer.outbox.get(nextSequenceToSend));
    }

    private byte[] nextMessagesFrame() {
        long endSequence = frameEndSequence(nextSequenceToSend, backlog.sendableEndSequence());
        backlog.markTransmitted(endSequence);
        var frame = encodeMessagesFrame(nextSequenceToSend, endSequence);
        timeout.onMessageSent(nextSequenceToSend, host.timeMillis);
        boolean isFirstInFlight = bytesInFlight == 0;
        for (; nextSequenceToSend < endSequence; nextSequenceToSend++) {
            bytesInFlight += Outbox.memoryBytes(peer.outbox.get(nextSequenceToSend));
        }
        if (isFirstInFlight) {
            resendAtMillis = retransmitDeadline();
        }
        return frame;
    }

    /// Determines how many queued messages, starting at `firstSequence`, fit in one network
    /// frame. Returns the sequence number after the last of them, which is at most
    /// `sequenceLimit`.
    private long frameEndSequence(long firstSequence, long sequenceLimit) {
        var outbox = peer.outbox;
        long endSequence = firstSequence;
        for (long frameBytes = 0;
                endSequence < sequenceLimit
                        && !chunkedTransfer.needsChunking(outbox.get(endSequence))
                        && (frameBytes == 0
                                || frameBytes + outbox.get(endSequence).length < maxBatchBytes);
                endSequence++) {
            int messageLength = outbox.get(endSequence).length;
            frameBytes += ByteWriter.varLongLength(messageLength) + messageLength;
        }
        return endSequence;
    }

    private byte[] encodeMessagesFrame(long firstSequence, long endSequence) {
        var outbox = peer.outbox;
        int frameBytes =
                5
                        + ByteWriter.varLongLength(peer.lastReceivedSequence)
                        + ByteWriter.varLongLength(firstSequence);
        for (long sequenceNumber = firstSequence; sequenceNumber < endSequence; sequenceNumber++) {
            int messageLength = outbox.get(sequenceNumber).length;
            frameBytes += ByteWriter.varLongLength(messageLength) + messageLength;
        }
        boolean followsDroppedMessages =
                firstSequence == outbox.firstSequence()
                        && firstSequence > peer.lastAckedSequence + 1;
        var frame =
                startFrame(
                                followsDroppedMessages ? MESSAGES_AFTER_LOSS_FRAME : MESSAGES_FRAME,
                                frameBytes)
                        .putVarLong(firstSequence);
        for (long sequenceNumber = firstSequence; sequenceNumber < endSequence; sequenceNumber++) {
            frame.putBytes(outbox.get(sequenceNumber));
        }
        counters.add(Count.SENT_TO_PEERS, endSequence - firstSequence);
        return frame.finish();
    }

    /// Returns a writer for a new frame, with the header already written. The header
    /// acknowledges the messages received so far, so any pending acknowledgement is cancelled.
    private ByteWriter startFrame(int frameType, int capacityBytes) {
        acknowledgeAtMillis = Long.MAX_VALUE;
        unacknowledgedBytes = 0;
        return new ByteWriter(capacityBytes)
                .put(frameType)
                .putInt(handshake.peerConnectionId())
                .putVarLong(peer.lastReceivedSequence);
    }
}
