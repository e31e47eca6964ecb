package dev.ironwright.runtime.internal.session;

/// Looks inside the frames that a client sends.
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
}
