package dev.ironwright.runtime.internal.session;

import dev.ironwright.runtime.internal.io.ByteReader;
import dev.ironwright.runtime.internal.io.ByteWriter;
import dev.ironwright.runtime.internal.io.Outbox;

import java.io.IOException;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;

/// One end of the numbered message streams between a client session and a server.
final class SessionChannel {

    /// The number of unacknowledged messages at which a separate acknowledgement is sent.
    private static final int ACKNOWLEDGE_AFTER = 8;

    private final Outbox outbox = new Outbox();

    /// All messages up to this number were delivered, or withdrawn by their sender.
    private long lastReceived;

    /// Later messages that were delivered out of order.
    private final TreeSet<Long> outOfOrder = new TreeSet<>();

    /// @param lastUsedNumber an upper bound on the numbers used by earlier channels of this name
    SessionChannel(long lastUsedNumber) {
        outbox.restore(lastUsedNumber + 1, List.of());
    }

    /// Retains a message until it is acknowledged, and returns its frame.
    byte[] send(byte[] message) {
        outbox.add(message);
        return data(outbox.end() - 1);
    }

    void retransmit(Consumer<byte[]> sender) {
        for (long number = outbox.first(); number < outbox.end(); number++) {
            sender.accept(data(number));
        }
    }

    private byte[] data(long number) {
        return new SessionFrame(
                        SessionFrame.DATA, lastReceived, outbox.first(), number, outbox.get(number))
                .bytes();
    }

    byte[] control(int kind) {
        return new SessionFrame(kind, lastReceived, outbox.first(), 0, new byte[0]).bytes();
    }

    /// Stops retransmitting the messages sent so far.
    void withdraw() {
        outbox.removeBefore(outbox.end());
    }

    boolean isNew(SessionFrame frame) {
        return frame.kind() == SessionFrame.DATA
                && frame.number() > lastReceived
                && !outOfOrder.contains(frame.number());
    }

    boolean followsGap(SessionFrame frame) {
        return frame.number() > Math.max(lastReceived + 1, frame.first());
    }

    /// Records a frame, and its message as delivered.
    ///
    /// @return whether a separate acknowledgement is due
    boolean accept(SessionFrame frame) {
        outbox.removeBefore(frame.acknowledged() + 1);
        lastReceived = Math.max(lastReceived, frame.first() - 1);
        outOfOrder.add(frame.number());
        while (!outOfOrder.isEmpty() && outOfOrder.first() <= lastReceived + 1) {
            lastReceived = Math.max(lastReceived, outOfOrder.removeFirst());
        }
        return frame.kind() == SessionFrame.POLL
                || frame.number() - frame.first() >= ACKNOWLEDGE_AFTER;
    }

    void write(ByteWriter out) {
        out.putNumber(outbox.first() - 1).putNumber(outbox.end() - outbox.first());
        outbox.messages().forEach(out::putBytes);
        out.putNumber(lastReceived).putNumber(outOfOrder.size());
        outOfOrder.forEach(out::putNumber);
    }

    static SessionChannel read(ByteReader in) throws IOException {
        var channel = new SessionChannel(in.readNumber());
        for (int remaining = in.readInt(); remaining > 0; remaining--) {
            channel.outbox.add(in.readBytes());
        }
        channel.lastReceived = in.readNumber();
        for (int remaining = in.readInt(); remaining > 0; remaining--) {
            channel.outOfOrder.add(in.readNumber());
        }
        return channel;
    }
}
