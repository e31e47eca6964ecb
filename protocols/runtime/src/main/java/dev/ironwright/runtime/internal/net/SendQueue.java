package dev.ironwright.runtime.internal.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Queue;

/// A connection's bounded queue of outgoing frames. Small frames are coalesced into one buffer.
/// Under backpressure, frames are copied to the socket incrementally.
final class SendQueue {

    /// The most bytes that are copied at once.
    private static final int PIECE = 1 << 16;

    private static final int FIRST_ROOM = 1 << 12;

    private final Channel channel;
    private final int limit;
    private final Queue<Waiting> waiting = new ArrayDeque<>();
    private long waitingBytes;
    private int begun;
    private @Nullable ByteBuf gathered;

    private record Waiting(int client, @SuppressWarnings("ArrayRecordComponent") byte[] frame) {}

    /// @param limit when more bytes than these wait, no frame is added
    SendQueue(Channel channel, int limit) {
        this.channel = channel;
        this.limit = limit;
    }

    /// Adds a frame, unless too much waits.
    boolean add(int client, byte[] frame) {
        if (waitingBytes > limit) {
            return false;
        }
        if (waiting.isEmpty() && frame.length < PIECE && channel.isWritable()) {
            head(client, frame.length).writeBytes(frame);
            return true;
        }
        waiting.add(new Waiting(client, frame));
        waitingBytes += frame.length;
        return true;
    }

    /// Lets go as much as the other side takes.
    void flush() {
        while (!waiting.isEmpty() && channel.isWritable()) {
            gatherPiece();
        }
        passOn();
        channel.flush();
    }

    private void gatherPiece() {
        var first = waiting.element();
        var frame = first.frame;
        var room = begun == 0 ? head(first.client, frame.length) : gathered();
        int now = Math.min(PIECE, frame.length - begun);
        room.writeBytes(frame, begun, now);
        begun += now;
        waitingBytes -= now;
        if (begun == frame.length) {
            waiting.remove();
            begun = 0;
        }
    }

    private ByteBuf head(int client, int length) {
        return gathered().writeInt(length).writeInt(client);
    }

    private ByteBuf gathered() {
        if (gathered != null && gathered.readableBytes() >= PIECE) {
            passOn();
        }
        if (gathered == null) {
            gathered = channel.alloc().directBuffer(FIRST_ROOM);
        }
        return gathered;
    }

    private void passOn() {
        if (gathered != null) {
            var full = gathered;
            gathered = null;
            var _ = channel.write(full, channel.voidPromise());
        }
    }

    /// Forgets everything; the connection is closed.
    void clear() {
        waiting.clear();
        waitingBytes = 0;
        if (gathered != null) {
            gathered.release();
            gathered = null;
        }
    }
}
