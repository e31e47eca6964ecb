package dev.ironwright.runtime;

import java.io.IOException;

/// What two servers tell each other first on a connection.
///
/// @param connection a random number, by which frames of this connection are known
/// @param echo the other's number as far as heard, or 0. With it the hello is an answer, and fresh
/// @param heard true when the other's hello has come, and no answer is needed
/// @param incarnation who speaks
/// @param met who the other was when they first met, or 0
/// @param sent the number of the last message ever sent to the other
/// @param received the number of the last message that came from the other
/// @param acknowledged the number of the last message that the other said to have on disk
/// @param profile the sender's cluster and code
record Hello(
        int connection,
        int echo,
        boolean heard,
        long incarnation,
        long met,
        long sent,
        long received,
        long acknowledged,
        PeerProfile profile) {

    /// Another number when frames are written in another way.
    private static final int VERSION = 2;

    byte[] write() {
        return new ByteWriter(64)
                .put(Link.HELLO)
                .put(VERSION)
                .putInt(connection)
                .putInt(echo)
                .put(heard ? 1 : 0)
                .putLong(incarnation)
                .putLong(met)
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
                    "it runs another version of Ironwright: format=%d wanted=%d"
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
