package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.internal.io.ByteReader;
import dev.ironwright.runtime.internal.io.ByteWriter;

import java.io.IOException;

/// The [Handshake] message, in which a server reports its identity and sequence numbers to a
/// peer.
///
/// @param connection the sender's random ID for this connection
/// @param echo the receiver's connection ID, which shows that the hello is fresh; 0 if unknown
/// @param complete whether the sender has completed the handshake and needs no reply
/// @param incarnation the ID of the sender's data directory
/// @param receiverIncarnation the receiver's incarnation as known to the sender, or 0
/// @param sent the number of the last message sent to the receiver
/// @param received the number of the last message received from it
/// @param acknowledged the number of the last message that it has acknowledged
/// @param profile the sender's cluster and code
record Hello(
        int connection,
        int echo,
        boolean complete,
        long incarnation,
        long receiverIncarnation,
        long sent,
        long received,
        long acknowledged,
        PeerProfile profile) {

    /// The version of the frame format.
    private static final int VERSION = 2;

    byte[] write() {
        return new ByteWriter(64)
                .put(Link.HELLO)
                .put(VERSION)
                .putInt(connection)
                .putInt(echo)
                .put(complete ? 1 : 0)
                .putLong(incarnation)
                .putLong(receiverIncarnation)
                .putNumber(sent)
                .putNumber(received)
                .putNumber(acknowledged)
                .putBytes(profile.write())
                .finish();
    }

    static Hello read(ByteReader in) throws IOException {
        int version = in.read();
        if (version != VERSION) {
            throw new IOException(
                    ("the peer uses wire format %d instead of %d; run the same version"
                                    + " of Ironwright on all servers")
                            .formatted(version, VERSION));
        }
        return new Hello(
                in.readFixedInt(),
                in.readFixedInt(),
                in.read() == 1,
                in.readLong(),
                in.readLong(),
                in.readNumber(),
                in.readNumber(),
                in.readNumber(),
                PeerProfile.read(in.readBytes()));
    }
}
