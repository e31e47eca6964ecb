package dev.ironwright.runtime.internal.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.RequestFailedException;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;

/// The frame with which a server fails a client's request. It is not journaled.
///
/// It has the checksum of the request's frame, so that a late failure of a repeated request cannot
/// fail the session's next one.
public final class RequestFailure {

    /// No generated message starts with these bytes.
    private static final int MAGIC = 0xFFFF_FF46;

    private static final int HEADER_BYTES = 2 * Integer.BYTES;

    /// A reason may quote the request.
    private static final int MAX_REASON_LENGTH = 1000;

    private RequestFailure() {}

    /// Returns the frame that fails the request of a client's frame.
    public static byte[] encode(byte[] requestFrame, String reason) {
        var text =
                reason.substring(0, Math.min(reason.length(), MAX_REASON_LENGTH)).getBytes(UTF_8);
        return ByteBuffer.allocate(HEADER_BYTES + text.length)
                .putInt(MAGIC)
                .putInt(checksum(requestFrame))
                .put(text)
                .array();
    }

    /// Returns true if the frame is a failure. Such a frame is not for the [session's
    /// protocol][dev.ironwright.runtime.ClientSession].
    public static boolean isFailure(byte[] frame) {
        return frame.length >= HEADER_BYTES && ByteBuffer.wrap(frame).getInt() == MAGIC;
    }

    /// Throws if a server's failure refers to one of the frames of the pending request.
    public static void throwIfPending(
            HostName server, byte[] failure, List<Host.Sent> pending, boolean wasResent) {
        assert isFailure(failure);
        int failed = ByteBuffer.wrap(failure).getInt(Integer.BYTES);
        for (var sent : pending) {
            if (sent.to().equals(server) && checksum(sent.message()) == failed) {
                var reason =
                        new String(failure, HEADER_BYTES, failure.length - HEADER_BYTES, UTF_8);
                throw new RequestFailedException(
                        "the request failed at %s: %s".formatted(server, reason), wasResent);
            }
        }
    }

    /// If a failure refers to the frame with the first checksum, makes it refer to the second.
    static byte[] readdress(byte[] failure, int oldChecksum, int newChecksum) {
        assert isFailure(failure);
        var copy = ByteBuffer.wrap(failure.clone());
        return copy.getInt(Integer.BYTES) == oldChecksum
                ? copy.putInt(Integer.BYTES, newChecksum).array()
                : failure;
    }

    static int checksum(byte[] frame) {
        var crc = new CRC32C();
        crc.update(frame);
        return (int) crc.getValue();
    }
}
