package dev.ironwright.runtime;

import dev.ironwright.runtime.Counters.Count;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.BiConsumer;

/// Carries messages to and from one server: each once and in order, also when either of them crashes.
///
/// Frames are sent only when all changes are on disk, so a message that is acknowledged is never
/// forgotten, and a message that is repeated after a crash has the same number and the same bytes.
///
/// ```
/// hello     1 byte 1 · see Hello
/// messages  1 byte 2 · 4 echo of the receiver's connection · number acknowledged
///           · number of the first message · each message; nothing after the acknowledgement when there is none
/// the same  1 byte 3 · when the messages between this frame and those received are lost
/// missing   1 byte 4 · the same without messages, when later ones have come than the next
/// chunk     1 byte 5 · echo · number acknowledged · message number · length · offset · bytes
/// progress  1 byte 6 · echo · number acknowledged · message number · bytes received of it
/// ```
final class Link {

    static final int HELLO = 1;
    private static final int MESSAGES = 2;
    private static final int MESSAGES_AFTER_LOSS = 3;
    private static final int MISSING = 4;
    private static final int CHUNK = 5;
    private static final int PROGRESS = 6;

    /// Several messages in one frame have fewer bytes than this.
    private static final int FRAME_BYTES = 1 << 16;

    /// So much may be on its way without being acknowledged.
    static final long WINDOW_BYTES = 4L << 20;

    /// Milliseconds for which an acknowledgement waits for messages to go with.
    private static final long ACKNOWLEDGE_AFTER = 10;

    /// Milliseconds that messages may be overtaken by others, and then between two reminders.
    private static final long OVERTAKEN = 10;

    private static final long REMIND_AFTER = 100;

    /// Large messages take their time: so many bytes get another millisecond.
    private static final long BYTES_PER_MILLI = 10_000;

    /// Longer messages are not sent, and lost.
    static final int MOST_BYTES = TcpTransport.SERVER_FRAME - (1 << 10);

    private final DurableHost host;
    private final Peer peer;
    private final Handshake handshake;
    private final Counters counters;
    private final Backlog backlog;
    private final Chunks chunks;

    /// The number of the next message to send, and the bytes of those sent before it.
    private long next = 1;

    private long onTheWay;
    private final RetransmissionTimeout timeout;
    private long resendAt = Long.MAX_VALUE;

    /// When to acknowledge at the latest, and the bytes received since it was last done.
    private long acknowledgeAt = Long.MAX_VALUE;

    private long unacknowledged;

    /// Messages that came too early, and when to say that others are missing.
    private final ReorderBuffer early = new ReorderBuffer(WINDOW_BYTES);

    private long missingAt = Long.MAX_VALUE;

    /// True when the other misses the oldest messages.
    private boolean othersMissing;

    Link(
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

    Peer peer() {
        return peer;
    }

    Backlog backlog() {
        return backlog;
    }

    boolean isAccepted() {
        return handshake.isHeard();
    }

    /// Switches to a new incarnation of the peer. Frames of the old one are ignored from now on.
    void fence(long incarnation) {
        host.fence(peer, incarnation);
        backlog.reset();
        chunks.discard();
        sendAgain();
        connected();
    }

    void connected() {
        early.clear();
        missingAt = Long.MAX_VALUE;
        othersMissing = false;
        handshake.begin();
    }

    /// Takes a frame, and offers its messages to the host.
    ///
    /// @param accepting false to ignore the messages, which the peer then retransmits
    /// @return how many messages there were
    /// @throws IOException when this is no frame
    int receive(byte[] frame, boolean accepting) throws IOException {
        var in = new ByteReader(ByteBuffer.wrap(frame));
        int kind = in.read();
        if (kind < HELLO || kind > PROGRESS) {
            throw new IOException("there is no such frame: kind=" + kind);
        }
        if (kind == HELLO) {
            receiveHello(Hello.read(in));
        } else if (handshake.isCurrent(in.readFixedInt())) {
            acknowledged(in.readNumber());
            if (kind == MISSING) {
                othersMissing = true;
            } else if (kind == PROGRESS) {
                chunks.acknowledge(in.readNumber(), in.readInt());
            } else if (accepting) {
                return kind == CHUNK
                        ? receiveChunk(in)
                        : receiveMessages(in, kind == MESSAGES_AFTER_LOSS, frame.length);
            }
        }
        return 0;
    }

    private void receiveHello(Hello hello) throws IOException {
        long known = peer.incarnation;
        if (handshake.hear(hello)) {
            if (known != 0 && known != peer.incarnation) {
                backlog.reset();
                chunks.discard();
            }
            acknowledged(hello.received());
            sendAgain();
        }
    }

    /// Only the sender's oldest message is sent in chunks, so any gap before it is permanent.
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
                early.add(new ReorderBuffer.Frame(number, in, bytes));
                missingAt = Math.min(missingAt, host.time + OVERTAKEN);
                return 0;
            }
            host.skipTo(peer, number);
        }
        int messages = take(number, in);
        for (var frame = early.next(peer.received + 1);
                frame != null;
                frame = early.next(peer.received + 1)) {
            messages += take(frame.number(), frame.messages());
        }
        if (messages > 0) {
            missingAt = early.isEmpty() ? Long.MAX_VALUE : host.time + OVERTAKEN;
        }
        acknowledgeAt = Math.min(acknowledgeAt, host.time + ACKNOWLEDGE_AFTER);
        return messages;
    }

    private int take(long first, ByteReader in) throws IOException {
        int messages = 0;
        for (long number = first; in.hasMore(); number++) {
            var message = in.readBytes();
            if (number == peer.received + 1) {
                deliver(message);
                messages++;
            }
            unacknowledged += Outbox.cost(message);
        }
        return messages;
    }

    private void acknowledged(long number) throws IOException {
        if (number >= peer.outbox.end()) {
            throw new IOException(
                    "a message is acknowledged that was never sent: number=" + number);
        }
        if (number <= peer.acknowledged) {
            return;
        }
        long before = peer.outbox.bytes();
        host.acknowledge(peer, number);
        removed(before - peer.outbox.bytes());
        timeout.acknowledged(number, host.time);
        resendAt = onTheWay > 0 ? lateAt() : Long.MAX_VALUE;
    }

    /// The oldest messages have gone, whether they had been sent or not.
    private void removed(long bytes) {
        onTheWay = next < peer.outbox.first() ? 0 : onTheWay - bytes;
        next = Math.max(next, peer.outbox.first());
    }

    private long lateAt() {
        return host.time + timeout.millis() + onTheWay / BYTES_PER_MILLI;
    }

    private void sendAgain() {
        chunks.rewind();
        next = peer.outbox.first();
        onTheWay = 0;
        resendAt = Long.MAX_VALUE;
    }

    /// True when [#send] would send something.
    boolean wantsToSend() {
        return handshake.wantsToSpeak()
                || (handshake.isHeard()
                        && (hasMessages()
                                || mustAcknowledge()
                                || isLate()
                                || othersMissing
                                || isMissing()));
    }

    private boolean hasMessages() {
        if (next >= backlog.end() || onTheWay >= WINDOW_BYTES) {
            return false;
        }
        var message = peer.outbox.get(next);
        return !chunks.isLarge(message)
                || (next == peer.outbox.first() && chunks.canSend(next, message));
    }

    private boolean mustAcknowledge() {
        return acknowledgeAt <= host.time || unacknowledged > WINDOW_BYTES / 4;
    }

    private boolean isLate() {
        return resendAt <= host.time;
    }

    private boolean isMissing() {
        return missingAt <= host.time;
    }

    /// Sends what is due. Everything that has changed must be on disk.
    void send(BiConsumer<HostName, byte[]> to) {
        if (handshake.wantsToSpeak()) {
            to.accept(peer.name, handshake.speak().write());
        }
        if (!handshake.isHeard()) {
            return;
        }
        if (isLate()) {
            counters.add(Count.RESENDS);
            timeout.late();
            sendAgain();
        }
        long oldest = peer.outbox.first();
        if (othersMissing && oldest < next) {
            to.accept(peer.name, frame(oldest, endOfFrame(oldest, next)));
        }
        othersMissing = false;
        while (hasMessages()) {
            to.accept(peer.name, chunks.isLarge(peer.outbox.get(next)) ? chunk() : messages());
        }
        if (chunks.isProgressDue()) {
            to.accept(peer.name, chunks.progress(start(PROGRESS, 32)));
        }
        if (isMissing()) {
            to.accept(peer.name, start(MISSING, 16).finish());
            missingAt = host.time + REMIND_AFTER;
        }
        if (mustAcknowledge()) {
            to.accept(peer.name, start(MESSAGES, 16).finish());
        }
    }

    private byte[] chunk() {
        backlog.transmitted(next + 1);
        counters.add(Count.CHUNKS_SENT);
        resendAt = lateAt() + WINDOW_BYTES / BYTES_PER_MILLI;
        return chunks.next(start(CHUNK, 32), next, peer.outbox.get(next));
    }

    private byte[] messages() {
        long end = endOfFrame(next, backlog.end());
        backlog.transmitted(end);
        var frame = frame(next, end);
        timeout.sent(next, host.time);
        boolean first = onTheWay == 0;
        for (; next < end; next++) {
            onTheWay += Outbox.cost(peer.outbox.get(next));
        }
        if (first) {
            resendAt = lateAt();
        }
        return frame;
    }

    /// The number after the last message that goes into one frame.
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
        var frame = start(afterLoss ? MESSAGES_AFTER_LOSS : MESSAGES, bytes).putNumber(from);
        for (long number = from; number < end; number++) {
            frame.putBytes(outbox.get(number));
        }
        counters.add(Count.SENT_TO_PEERS, end - from);
        return frame.finish();
    }

    /// Every frame acknowledges.
    private ByteWriter start(int kind, int capacity) {
        acknowledgeAt = Long.MAX_VALUE;
        unacknowledged = 0;
        return new ByteWriter(capacity)
                .put(kind)
                .putInt(handshake.other())
                .putNumber(peer.received);
    }
}
