package dev.ironwright.runtime.internal.host;

/// Holds client packets back while earlier ones are being replicated, so that they share the
/// next round of messages. Like Nagle's algorithm, it does not delay a lone request.
public final class RequestBatching {

    static final long MAX_DELAY_MILLIS = 5;

    /// This many packets justify a round of their own.
    static final int FULL_BATCH = 100;

    /// When the round in flight stops holding packets back; 0 if there is none.
    private long deadline;

    /// False until the host replies, and after a round without a reply: some hosts only forward.
    private boolean expectsReply;

    /// Returns how many milliseconds the queued packets should still wait.
    public long delay(int queuedPackets, long now) {
        if (deadline != 0 && now >= deadline) {
            deadline = 0;
            expectsReply = false;
        }
        return deadline == 0 || queuedPackets >= FULL_BATCH ? 0 : deadline - now;
    }

    /// Records the outcome of a turn.
    ///
    /// @param forwarded whether the host took client packets and sent messages to servers
    /// @param replied whether it produced messages for clients
    public void turnEnded(boolean forwarded, boolean replied, long now) {
        if (replied) {
            deadline = 0;
            expectsReply = true;
        } else if (forwarded && expectsReply) {
            deadline = now + MAX_DELAY_MILLIS;
        }
    }
}
