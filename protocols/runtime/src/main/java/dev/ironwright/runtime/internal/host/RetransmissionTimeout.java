package dev.ironwright.runtime.internal.host;

/// Computes a link's retransmission timeout, with exponential backoff. It starts at 500 ms over
/// TCP, and at four times the smoothed round-trip time (40 to 500 ms) over UDP.
public final class RetransmissionTimeout {

    private static final long DEFAULT_MILLIS = 500;
    private static final long MIN_MILLIS = 40;
    private static final long MAX_MILLIS = 8000;

    private final boolean isLossyTransport;
    private long baseMillis = DEFAULT_MILLIS;
    private long currentMillis = DEFAULT_MILLIS;

    /// The number of the message whose round trip is being measured, or 0.
    private long sampledSequence;

    private long sampleSentAtMillis;

    /// @param isLossyTransport whether frames can be lost while the connection is open
    public RetransmissionTimeout(boolean isLossyTransport) {
        this.isLossyTransport = isLossyTransport;
    }

    long millis() {
        return currentMillis;
    }

    /// Records the first transmission of a message.
    void onMessageSent(long sequenceNumber, long nowMillis) {
        if (isLossyTransport && sampledSequence == 0) {
            sampledSequence = sequenceNumber;
            sampleSentAtMillis = nowMillis;
        }
    }

    /// Records that all messages up to this number are acknowledged.
    void onAcknowledged(long sequenceNumber, long nowMillis) {
        if (sampledSequence != 0 && sequenceNumber >= sampledSequence) {
            baseMillis =
                    Math.clamp(
                            (7 * baseMillis + 4 * (nowMillis - sampleSentAtMillis)) / 8,
                            MIN_MILLIS,
                            DEFAULT_MILLIS);
            sampledSequence = 0;
        }
        currentMillis = baseMillis;
    }

    /// Backs off after a timeout. Retransmitted messages give no valid round-trip sample.
    void backOff() {
        sampledSequence = 0;
        baseMillis = Math.min(DEFAULT_MILLIS, 2 * baseMillis);
        currentMillis = Math.min(MAX_MILLIS, 2 * currentMillis);
    }
}
