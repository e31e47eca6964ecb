package dev.ironwright.runtime.internal.host;

/// Holds client packets back while earlier ones are being replicated, so that they share the
/// next round of messages. Like Nagle's algorithm, it does not delay a lone request.
public final class RequestBatching {

    static final long MAX_DELAY_MILLIS = 5;

    /// This many packets justify a round of their own.
    static final int FULL_BATCH_PACKETS = 100;

    /// When the round in flight stops holding packets back; 0 if there is none.
    private long holdUntilMillis;

    /// False until the host replies, and after a round without a reply: some hosts only forward.
    private boolean expectsReply;

    /// Returns how many milliseconds the queued packets should still wait.
    public long remainingDelayMillis(int queuedPacketCount, long nowMillis) {
        if (holdUntilMillis != 0 && nowMillis >= holdUntilMillis) {
            holdUntilMillis = 0;
            expectsReply = false;
        }
        return holdUntilMillis == 0 || queuedPacketCount >= FULL_BATCH_PACKETS
                ? 0
                : holdUntilMillis - nowMillis;
    }

    /// Records the outcome of a turn.
    ///
    /// @param forwardedRequests whether the host took client packets and sent messages to servers
    /// @param repliedToClients whether it produced messages for clients
    public void onTurnEnded(boolean forwardedRequests, boolean repliedToClients, long nowMillis) {
        if (repliedToClients) {
            holdUntilMillis = 0;
            expectsReply = true;
        } else if (forwardedRequests && expectsReply) {
            holdUntilMillis = nowMillis + MAX_DELAY_MILLIS;
        }
    }
}
