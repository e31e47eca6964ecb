package dev.ironwright.runtime.internal.session;

import dev.ironwright.runtime.internal.io.ByteReader;
import dev.ironwright.runtime.internal.io.ByteWriter;
import dev.ironwright.runtime.internal.io.Outbox;
import dev.ironwright.runtime.internal.io.Rewriter;

import java.io.IOException;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;

/// One end of the numbered message streams between a client session and a server.
final class SessionChannel {

    /// The number of unacknowledged messages at which a separate acknowledgement is sent.
    private static final int UNACKED_MESSAGES_BEFORE_ACK = 8;

    private final Outbox outbox = new Outbox();

    /// All messages up to this number were delivered, or withdrawn by their sender.
    private long lastReceivedSequence;

    /// Later messages that were delivered out of order.
    private final TreeSet<Long> outOfOrderSequences = new TreeSet<>();

    /// @param lastUsedSequence an upper bound on the numbers used by earlier channels of this name
    SessionChannel(long lastUsedSequence) {
        outbox.restore(lastUsedSequence + 1, List.of());
    }

    /// Retains a message until it is acknowledged, and returns its frame.
    byte[] enqueueAndEncode(byte[] message) {
        outbox.add(message);
        return dataFrame(outbox.endSequence() - 1);
    }

    void retransmit(Consumer<byte[]> frameSender) {
        for (long sequenceNumber = outbox.firstSequence();
                sequenceNumber < outbox.endSequence();
                sequenceNumber++) {
            frameSender.accept(dataFrame(sequenceNumber));
        }
    }

    private byte[] dataFrame(long sequenceNumber) {
        return new SessionFrame(
                        SessionFrame.DATA_FRAME,
                        lastReceivedSequence,
                        outbox.firstSequence(),
                        sequenceNumber,
                        outbox.get(sequenceNumber))
                .encode();
    }

    byte[] controlFrame(int frameType) {
        return new SessionFrame(
                        frameType, lastReceivedSequence, outbox.firstSequence(), 0, new byte[0])
                .encode();
    }

    /// Returns whether the other end has received all messages.
    boolean isAcknowledged() {
        return outbox.isEmpty();
    }

    /// Stops retransmitting the messages sent so far.
    void cancelRetransmissions() {
        outbox.removeBefore(outbox.endSequence());
    }

    boolean isNewMessage(SessionFrame frame) {
        return frame.frameType() == SessionFrame.DATA_FRAME
                && frame.sequenceNumber() > lastReceivedSequence
                && !outOfOrderSequences.contains(frame.sequenceNumber());
    }

    boolean followsGap(SessionFrame frame) {
        return frame.sequenceNumber()
                > Math.max(lastReceivedSequence + 1, frame.oldestRetainedSequence());
    }

    /// Returns whether the sender has given up messages that follow a delivered one. Earlier losses
    /// cannot be detected, because a sender may start at any number.
    boolean withdrawsMessages(SessionFrame frame) {
        return lastReceivedSequence > 0
                && frame.oldestRetainedSequence() > lastReceivedSequence + 1;
    }

    void skipWithdrawn(SessionFrame frame) {
        lastReceivedSequence = Math.max(lastReceivedSequence, frame.oldestRetainedSequence() - 1);
    }

    /// Records a frame, and its message as delivered.
    ///
    /// @return whether a separate acknowledgement is due
    boolean recordReceived(SessionFrame frame) {
        outbox.removeBefore(frame.lastAckedSequence() + 1);
        skipWithdrawn(frame);
        outOfOrderSequences.add(frame.sequenceNumber());
        while (!outOfOrderSequences.isEmpty()
                && outOfOrderSequences.first() <= lastReceivedSequence + 1) {
            lastReceivedSequence =
                    Math.max(lastReceivedSequence, outOfOrderSequences.removeFirst());
        }
        return frame.frameType() == SessionFrame.POLL_FRAME
                || frame.sequenceNumber() - frame.oldestRetainedSequence()
                        >= UNACKED_MESSAGES_BEFORE_ACK;
    }

    /// Replaces the unacknowledged messages.
    void rewrite(Rewriter rewriter) throws IOException {
        outbox.restore(outbox.firstSequence(), Rewriter.all(outbox.messages(), rewriter));
    }

    void write(ByteWriter out) {
        out.putVarLong(outbox.firstSequence() - 1)
                .putVarLong(outbox.endSequence() - outbox.firstSequence());
        outbox.messages().forEach(out::putBytes);
        out.putVarLong(lastReceivedSequence).putVarLong(outOfOrderSequences.size());
        outOfOrderSequences.forEach(out::putVarLong);
    }

    static SessionChannel read(ByteReader in) throws IOException {
        var channel = new SessionChannel(in.readVarLong());
        for (int remainingCount = in.readVarInt(); remainingCount > 0; remainingCount--) {
            channel.outbox.add(in.readBytes());
        }
        channel.lastReceivedSequence = in.readVarLong();
        for (int remainingCount = in.readVarInt(); remainingCount > 0; remainingCount--) {
            channel.outOfOrderSequences.add(in.readVarLong());
        }
        return channel;
    }
}
