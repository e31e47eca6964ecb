package dev.ironwright.runtime;

import java.io.IOException;

/// One change of a [DurableHost], as journals keep it: a byte, its code, then what is said
/// here. Numbers take seven bits a byte. A server is its place in the list of all, plus 1;
/// the source of a packet may also be a client: 0, role, index.
///
/// Only what did change something is kept, so replaying does not depend on how the loop decides what to
/// do next. Another order or meaning needs another number in [HostSetup#FORMAT].
enum Change {
    /// Milliseconds that went by.
    TIME(1),
    /// Source, message: an action took a packet.
    TAKEN(2),
    /// Source, message: a packet was skipped, and waits.
    KEPT(3),
    /// Server: its next message was no message.
    PASSED_OVER(4),
    /// An action took the next of the messages to itself.
    OWN_TAKEN(5),
    /// The next of the messages to itself was skipped, and waits.
    OWN_KEPT(6),
    /// Place among those that wait: an action took it.
    RETRIED(7),
    /// Place among those that wait: it is forgotten.
    FORGOTTEN(8),
    /// How often: actions that need no packet.
    ACTED(9),
    /// Server, 8 bytes: they met for the first time, and this is its incarnation.
    MET(10),
    /// Server, 8 bytes: another incarnation has taken its place, and all numbers begin again.
    ADMITTED(11),
    /// Server, number: it has the messages up to this number on disk.
    ACKNOWLEDGED(12),
    /// Server, number: messages to it below this number are lost, since it was away for too long.
    LOST(13),
    /// Server, number: the next message that comes from it has this number, for others are lost.
    SKIPPED_TO(14),
    /// How many messages were ever sent to servers: tells whether the host does the same again.
    SENT(15),
    /// Server, number: the newest message to it replaces all from this number on.
    SUPERSEDED(16),
    /// 4 bytes: the digest of the messages sent during this frame.
    OUTPUT_DIGEST(30),
    /// 4 bytes: the digest of the host's state.
    STATE_DIGEST(31);

    private static final Change[] ALL = values();

    final int code;

    Change(int code) {
        this.code = code;
    }

    static Change of(int code) throws IOException {
        for (var change : ALL) {
            if (change.code == code) {
                return change;
            }
        }
        throw new IOException("there is no such change: code=" + code);
    }
}
