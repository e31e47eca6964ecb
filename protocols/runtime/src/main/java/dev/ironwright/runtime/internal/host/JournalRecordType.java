package dev.ironwright.runtime.internal.host;

import java.io.IOException;

/// The record types of a server's journal. A record is a one-byte code followed by its
/// arguments.
///
/// Numbers are varints. A server is encoded as its index plus 1, and a client as 0, role and
/// index. Only events that changed the [DurableHost] are recorded, so replay is independent of
/// scheduling. An incompatible change requires a new `HostSetup#FORMAT`.
enum JournalRecordType {
    /// Milliseconds: the host's clock advanced.
    TIME(1),
    /// Source, message: an action consumed a packet.
    CONSUMED(2),
    /// Source, message: no action accepted a packet, so it was deferred.
    DEFERRED(3),
    /// Server: its next message was malformed.
    MALFORMED(4),
    /// An action consumed the next self-addressed message.
    SELF_CONSUMED(5),
    /// The next self-addressed message was deferred.
    SELF_DEFERRED(6),
    /// Index: an action consumed this deferred packet.
    RETRIED(7),
    /// Index: this deferred packet was dropped.
    DEFERRED_DROPPED(8),
    /// Count: rounds of the actions that need no packet.
    ACTION_ROUNDS(9),
    /// Server, 8 bytes: its incarnation became known.
    INCARNATION_LEARNED(10),
    /// Server, 8 bytes: a new incarnation replaced it, and sequence numbers restart.
    ADMITTED(11),
    /// Server, number: it has persisted all messages up to this number.
    ACKNOWLEDGED(12),
    /// Server, number: queued messages to it below this number were dropped.
    LOST(13),
    /// Server, number: its next message has this number, because it dropped earlier ones.
    SKIPPED_TO(14),
    /// Count: the total of messages sent to servers, which replay must reproduce.
    SENT(15),
    /// Server, number: the newest message to it replaces all from this number on.
    SUPERSEDED(16),
    /// Count, then each timer's action and 1 if it expired: one round of actions with timers.
    TIMED_ROUND(17),
    /// Action and arguments: an action that the application triggered took a step.
    CALLED(18),
    /// A [StoredClock]: the clock of the steps changed.
    CLOCK(24),
    /// A [Restoration]: the base of the terms was agreed, or the wait for leases ended.
    RESTORATION(25),
    /// Variant: the host, which had taken no step, started again in this initial state.
    INITIAL_CHOICE(26),

    /// Server: a reset of the connection to it was delivered or deferred.
    RESET_RECEIVED(27),

    /// Server: a reset was queued for it.
    RESET_SENT(28),
    /// State: the host, which had taken no step, continues its predecessor from this state.
    ADOPTED(29),

    /// 4 bytes: the digest of the messages sent during this frame.
    OUTPUT_DIGEST(30),
    /// 4 bytes: the digest of the host's state.
    STATE_DIGEST(31),

    /// Server: its messages are discarded up to its next reset.
    STREAM_ABANDONED(32),

    /// A step in the rest of this frame threw because of [DecodedForms]. Releases before 0.6.0 took
    /// such steps, so a replay rejects them only after this record.
    FORM_REJECTED(33);

    private static final JournalRecordType[] ALL_TYPES = values();

    final int typeCode;

    JournalRecordType(int typeCode) {
        this.typeCode = typeCode;
    }

    static JournalRecordType fromCode(int typeCode) throws IOException {
        for (var recordType : ALL_TYPES) {
            if (recordType.typeCode == typeCode) {
                return recordType;
            }
        }
        throw new IOException("the journal contains the unknown record type " + typeCode);
    }
}
