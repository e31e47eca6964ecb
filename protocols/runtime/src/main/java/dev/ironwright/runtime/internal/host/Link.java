package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.Counters;
import dev.ironwright.runtime.Counters.Count;
import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.TcpTransport;
import dev.ironwright.runtime.internal.io.ByteReader;
import dev.ironwright.runtime.internal.io.ByteWriter;
import dev.ironwright.runtime.internal.io.Outbox;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.BiConsumer;

/// Delivers messages to and from one peer in order and without duplicates, even across crashes.
///
/// Frames are sent only after the journal is synced. An acknowledged message is therefore
/// durable, and a message resent after a crash has the same sequence number and contents.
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
public final class Link {

    static final int HELLO = 1;
    private static final int MESSAGES = 2;
    private static final int MESSAGES_AFTER_LOSS = 3;
    private static final int MISSING = 4;
    private static final int CHUNK = 5;
    private static final int PROGRESS = 6;

    /// The size limit for batching messages into one frame.
    private static final int FRAME_BYTES = 1 << 16;

    /// The maximum number of unacknowledged bytes in flight.
    public static final long WINDOW_BYTES = 4L << 20;

    /// How long an acknowledgement waits to be piggybacked, in milliseconds.
    private static final long ACK_DELAY_MILLIS = 10;

    /// The delays before the first and later reports of a gap, in milliseconds.
    private static final long REORDER_MILLIS = 10;

    private static final long GAP_REPORT_INTERVAL_MILLIS = 100;

    /// The assumed bandwidth, which extends the timeout for large transfers.
    private static final long BYTES_PER_MILLI = 10_000;

    /// The maximum message size. Larger messages are dropped.
    public static final int MAX_MESSAGE_BYTES = TcpTransport.SERVER_FRAME - (1 << 10);

    private final DurableHost host;
    private final Peer peer;
    private final Handshake handshake;
    private final Counters counters;
    private final Backlog backlog;
    private final Chunks chunks;

    /// The sequence number of the next message to send.
    private long nextToSend = 1;

    private long bytesInFlight;
    private final RetransmissionTimeout timeout;
    private long resendAt = Long.MAX_VALUE;

    /// The acknowledgement deadline, and the bytes received since the last acknowledgement.
    private long acknowledgeAt = Long.MAX_VALUE;

    private long unacknowledgedBytes;

    /// Out-of-order frames, and the time at which to report the gap before them.
    private final ReorderBuffer reorderBuffer = new ReorderBuffer(WINDOW_BYTES);

    private long gapReportAt = Long.MAX_VALUE;

    /// Whether the peer has requested retransmission of the oldest messages.
    private boolean retransmitRequested;

    public Link(
            DurableHost host,
            Peer peer,
            Handshake handshake,
            Counters counters,
            RetransmissionTimeout timeout,
            long capacity) {
        this.host = host;
        this.peer = peer;
        this.handshake = handshake;
        this.counters = counters;
        this.timeout = timeout;
        backlog = new Backlog(host, peer, capacity);
        chunks = new Chunks(capacity);
    }

    public Peer peer() {
        return peer;
    }

    public Backlog backlog() {
        return backlog;
    }

    public boolean isAccepted() {
        return handshake.isComplete();
    }

    /// Switches to a new incarnation of the peer. Frames of the old one are ignored from now on.
    public void fence(long incarnation) {
        host.fence(peer, incarnation);
        backlog.reset();
        chunks.discard();
        rewind();
        connected();
    }

    public void connected() {
        reorderBuffer.clear();
        gapReportAt = Long.MAX_VALUE;
        retransmitRequested = false;
        handshake.begin();
    }

    /// Processes a frame and delivers its messages to the host.
    ///
    /// @param acceptsMessages false to ignore the messages, which the peer then retransmits
    /// @return the number of messages delivered
    /// @throws IOException if the frame is malformed
    public int receive(byte[] frame, boolean acceptsMessages) throws IOException {
        var in = new ByteReader(ByteBuffer.wrap(frame));
        int kind = in.read();
        if (kind < HELLO || kind > PROGRESS) {
            throw new IOException("unknown frame type " + kind);
        }
        if (kind == HELLO) {
            receiveHello(Hello.read(in));
        } else if (handshake.isCurrent(in.readFixedInt())) {
            handleAcknowledgement(in.readNumber());
            if (kind == MISSING) {
                retransmitRequested = true;
            } else if (kind == PROGRESS) {
                chunks.acknowledge(in.readNumber(), in.readInt());
            } else if (acceptsMessages) {
                return kind == CHUNK
                        ? receiveChunk(in)
                        : receiveMessages(in, kind == MESSAGES_AFTER_LOSS, frame.length);
            }
        }
        return 0;
    }

    private void receiveHello(Hello hello) throws IOException {
        long knownIncarnation = peer.incarnation;
        if (handshake.receive(hello)) {
            if (knownIncarnation != 0 && knownIncarnation != peer.incarnation) {
                backlog.reset();
                chunks.discard();
            }
            handleAcknowledgement(hello.received());
            rewind();
        }
    }

    /// Receives one chunk of a large message, and returns the number of messages delivered (0
    /// or 1). The sender splits only its oldest queued message into chunks, so earlier
    /// messages that are still missing will never arrive and are skipped.
    private int receiveChunk(ByteReader in) throws IOException {
        long number = in.readNumber();
        acknowledgeAt = host.time;
        var message = number > peer.received ? chunks.receive(number, in) : null;
        if (message == null) {
            return 0;
        }
        if (number > peer.received + 1) {
            host.skipTo(peer, number);
        }
        deliver(message);
        return 1;
    }

    private void deliver(byte[] message) {
        if (host.receive(peer.name, message) == Host.Reception.MALFORMED) {
            counters.add(Count.MALFORMED);
        }
    }

    private int receiveMessages(ByteReader in, boolean afterLoss, int bytes) throws IOException {
        if (!in.hasMore()) {
            return 0;
        }
        long number = in.readNumber();
        if (number > peer.received + 1) {
            if (!afterLoss) {
                reorderBuffer.add(new ReorderBuffer.Frame(number, in, bytes));
                gapReportAt = Math.min(gapReportAt, host.time + REORDER_MILLIS);
                return 0;
            }
            host.skipTo(peer, number);
        }
        int messages = deliverInOrder(number, in);
        for (var frame = reorderBuffer.next(peer.received + 1);
                frame != null;
                frame = reorderBuffer.next(peer.received + 1)) {
            messages += deliverInOrder(frame.number(), frame.messages());
        }
        if (messages > 0) {
            gapReportAt = reorderBuffer.isEmpty() ? Long.MAX_VALUE : host.time + REORDER_MILLIS;
        }
        acknowledgeAt = Math.min(acknowledgeAt, host.time + ACK_DELAY_MILLIS);
        return messages;
    }

    private int deliverInOrder(long firstNumber, ByteReader in) throws IOException {
        int messages = 0;
        for (long number = firstNumber; in.hasMore(); number++) {
            var message = in.readBytes();
            if (number == peer.received + 1) {
                deliver(message);
                messages++;
            }
            unacknowledgedBytes += Outbox.cost(message);
        }
        return messages;
    }

    private void handleAcknowledgement(long number) throws IOException {
        if (number >= peer.outbox.end()) {
            throw new IOException("the peer acknowledged the unsent message number " + number);
        }
        if (number <= peer.acknowledged) {
            return;
        }
        long bytesBefore = peer.outbox.bytes();
        host.acknowledge(peer, number);
        shrinkBytesInFlight(bytesBefore - peer.outbox.bytes());
        timeout.acknowledged(number, host.time);
        resendAt = bytesInFlight > 0 ? retransmitDeadline() : Long.MAX_VALUE;
    }

    /// Updates the send window after the oldest messages were removed from the outbox.
    private void shrinkBytesInFlight(long bytes) {
        bytesInFlight = nextToSend < peer.outbox.first() ? 0 : bytesInFlight - bytes;
        nextToSend = Math.max(nextToSend, peer.outbox.first());
    }

    private long retransmitDeadline() {
        return host.time + timeout.millis() + bytesInFlight / BYTES_PER_MILLI;
    }

    private void rewind() {
        chunks.rewind();
        nextToSend = peer.outbox.first();
        bytesInFlight = 0;
        resendAt = Long.MAX_VALUE;
    }

    /// Returns whether [#send] would emit a frame.
    public boolean wantsToSend() {
        return handshake.isHelloDue()
                || (handshake.isComplete()
                        && (hasMessages()
                                || mustAcknowledge()
                                || hasTimedOut()
                                || retransmitRequested
                                || isGapReportDue()));
    }

    private boolean hasMessages() {
        if (nextToSend >= backlog.end() || bytesInFlight >= WINDOW_BYTES) {
            return false;
        }
        var message = peer.outbox.get(nextToSend);
        return !chunks.isLarge(message)
                || (nextToSend == peer.outbox.first() && chunks.canSend(nextToSend, message));
    }

    private boolean mustAcknowledge() {
        return acknowledgeAt <= host.time || unacknowledgedBytes > WINDOW_BYTES / 4;
    }

    private boolean hasTimedOut() {
        return resendAt <= host.time;
    }

    private boolean isGapReportDue() {
        return gapReportAt <= host.time;
    }

    /// Emits the frames that are due. The caller must hold them until the journal is synced.
    public void send(BiConsumer<HostName, byte[]> to) {
        if (handshake.isHelloDue()) {
            to.accept(peer.name, handshake.nextHello().write());
        }
        if (!handshake.isComplete()) {
            return;
        }
        if (hasTimedOut()) {
            counters.add(Count.RESENDS);
            timeout.backOff();
            rewind();
        }
        long oldestNumber = peer.outbox.first();
        if (retransmitRequested && oldestNumber < nextToSend) {
            to.accept(peer.name, frame(oldestNumber, endOfFrame(oldestNumber, nextToSend)));
        }
        retransmitRequested = false;
        while (hasMessages()) {
            to.accept(
                    peer.name,
                    chunks.isLarge(peer.outbox.get(nextToSend))
                            ? nextChunkFrame()
                            : nextMessagesFrame());
        }
        if (chunks.isProgressDue()) {
            to.accept(peer.name, chunks.progress(startFrame(PROGRESS, 32)));
        }
        if (isGapReportDue()) {
            to.accept(peer.name, startFrame(MISSING, 16).finish());
            gapReportAt = host.time + GAP_REPORT_INTERVAL_MILLIS;
        }
        if (mustAcknowledge()) {
            to.accept(peer.name, startFrame(MESSAGES, 16).finish());
        }
    }

    private byte[] nextChunkFrame() {
        backlog.transmitted(nextToSend + 1);
        counters.add(Count.CHUNKS_SENT);
        resendAt = retransmitDeadline() + WINDOW_BYTES / BYTES_PER_MILLI;
        return chunks.next(startFrame(CHUNK, 32), nextToSend, peer.outbox.get(nextToSend));
    }

    private byte[] nextMessagesFrame() {
        long end = endOfFrame(nextToSend, backlog.end());
        backlog.transmitted(end);
        var frame = frame(nextToSend, end);
        timeout.sent(nextToSend, host.time);
        boolean isFirstInFlight = bytesInFlight == 0;
        for (; nextToSend < end; nextToSend++) {
            bytesInFlight += Outbox.cost(peer.outbox.get(nextToSend));
        }
        if (isFirstInFlight) {
            resendAt = retransmitDeadline();
        }
        return frame;
    }

    /// Returns the sequence number after the last message that fits in a frame that starts
    /// with message `from`. The result is at most `limit`.
    private long endOfFrame(long from, long limit) {
        var outbox = peer.outbox;
        long end = from;
        for (long bytes = 0;
                end < limit
                        && !chunks.isLarge(outbox.get(end))
                        && (bytes == 0 || bytes + outbox.get(end).length < FRAME_BYTES);
                end++) {
            int length = outbox.get(end).length;
            bytes += ByteWriter.lengthOf(length) + length;
        }
        return end;
    }

    private byte[] frame(long from, long end) {
        var outbox = peer.outbox;
        int bytes = 5 + ByteWriter.lengthOf(peer.received) + ByteWriter.lengthOf(from);
        for (long number = from; number < end; number++) {
            int length = outbox.get(number).length;
            bytes += ByteWriter.lengthOf(length) + length;
        }
        boolean afterLoss = from == outbox.first() && from > peer.acknowledged + 1;
        var frame = startFrame(afterLoss ? MESSAGES_AFTER_LOSS : MESSAGES, bytes).putNumber(from);
        for (long number = from; number < end; number++) {
            frame.putBytes(outbox.get(number));
        }
        counters.add(Count.SENT_TO_PEERS, end - from);
        return frame.finish();
    }

    /// Starts a frame with the common header, which includes the acknowledgement.
    private ByteWriter startFrame(int kind, int capacity) {
        acknowledgeAt = Long.MAX_VALUE;
        unacknowledgedBytes = 0;
        return new ByteWriter(capacity)
                .put(kind)
                .putInt(handshake.peerConnection())
                .putNumber(peer.received);
    }
}
