package dev.ironwright.runtime.internal.host;

/// Computes a link's retransmission timeout, with exponential backoff. It starts at 500 ms over
/// TCP, and at four times the smoothed round-trip time (40 to 500 ms) over UDP.
public final class RetransmissionTimeout {

    private static final long CALM = 500;
    private static final long QUICKEST = 40;
    private static final long LONGEST = 8000;

    private final boolean lossy;
    private long least = CALM;
    private long now = CALM;

    /// A message whose acknowledgement is timed, or 0.
    private long timed;

    private long since;

    /// @param lossy true when frames may be lost though their connection lasts
    public RetransmissionTimeout(boolean lossy) {
        this.lossy = lossy;
    }

    long millis() {
        return now;
    }

    /// A message is sent for the first time.
    void sent(long number, long time) {
        if (lossy && timed == 0) {
            timed = number;
            since = time;
        }
    }

    /// All messages up to this number are acknowledged.
    void acknowledged(long number, long time) {
        if (timed != 0 && number >= timed) {
            least = Math.clamp((7 * least + 4 * (time - since)) / 8, QUICKEST, CALM);
            timed = 0;
        }
        now = least;
    }

    /// Backs off after a timeout. Retransmitted messages give no valid round-trip sample.
    void late() {
        timed = 0;
        least = Math.min(CALM, 2 * least);
        now = Math.min(LONGEST, 2 * now);
    }
}
