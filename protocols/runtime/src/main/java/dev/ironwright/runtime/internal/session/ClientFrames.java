package dev.ironwright.runtime.internal.session;

import dev.ironwright.runtime.internal.io.Rewriter;

import java.io.IOException;

/// Looks inside the frames between a client and a server.
public final class ClientFrames {

    private ClientFrames() {}

    /// Returns the bytes that a [SessionHost] would pass to its protocol. No protocol decodes the
    /// result for a frame without a message.
    public static byte[] messageOf(byte[] frame) {
        if (SessionEnvelope.parseHeader(frame) != SessionEnvelope.MESSAGE) {
            return frame;
        }
        var payload = SessionEnvelope.payloadOf(frame);
        var numbered = SessionFrame.read(payload);
        return numbered == null ? payload : numbered.message();
    }

    /// Replaces the protocol's message in a frame of either direction, if it has one.
    public static byte[] rewrite(byte[] frame, Rewriter rewriter) throws IOException {
        var envelope = SessionEnvelope.parseHeader(frame);
        if (envelope == null) {
            return rewritePayload(frame, rewriter);
        }
        return envelope == SessionEnvelope.MESSAGE
                ? envelope.wrap(rewritePayload(SessionEnvelope.payloadOf(frame), rewriter))
                : frame;
    }

    private static byte[] rewritePayload(byte[] payload, Rewriter rewriter) throws IOException {
        var numbered = SessionFrame.read(payload);
        if (numbered == null) {
            return payload.length == 0 ? payload : rewriter.apply(payload);
        }
        return numbered.message().length == 0
                ? payload
                : new SessionFrame(
                                numbered.frameType(),
                                numbered.lastAckedSequence(),
                                numbered.oldestRetainedSequence(),
                                numbered.sequenceNumber(),
                                rewriter.apply(numbered.message()))
                        .encode();
    }
}
