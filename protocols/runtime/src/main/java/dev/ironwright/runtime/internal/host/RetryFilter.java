package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.HostName;

import java.util.Arrays;
import java.util.function.Predicate;

/// Drops retries of a small request while its large reply is probably still in transit.
///
/// Sessions share the slots of a fixed table, and requests are compared by hash. An error only
/// lets a retry through, or delays a request until its client repeats it.
public final class RetryFilter {

    private static final int LARGE_BYTES = 1 << 16;
    private static final int SLOT_COUNT = 1 << 12;

    /// Retries that queued up while the server was busy arrive within this time of each other.
    private static final long QUIET_MILLIS = 1000;

    private static final long NO_LARGE_REPLY = Long.MIN_VALUE;
    private static final long NO_RETRY_YET = Long.MAX_VALUE;

    private final Predicate<HostName> hasQueuedReply;
    private final int[] clientIds = new int[SLOT_COUNT];
    private final int[] requestHashes = new int[SLOT_COUNT];
    private final long[] quietUntilMillis = new long[SLOT_COUNT];

    /// A follower replies without having seen the request, so its next request may be a retry.
    private final boolean[] repliedUnasked = new boolean[SLOT_COUNT];

    public RetryFilter(Predicate<HostName> hasQueuedReply) {
        this.hasQueuedReply = hasQueuedReply;
        Arrays.fill(quietUntilMillis, NO_LARGE_REPLY);
    }

    /// Records a request, and returns whether to deliver it.
    public boolean admits(HostName client, byte[] request, long nowMillis) {
        int slot = client.index() & (SLOT_COUNT - 1);
        boolean isLarge = request.length >= LARGE_BYTES;
        int hash = isLarge ? 0 : Arrays.hashCode(request);
        if (!isLarge
                && clientIds[slot] == client.index()
                && requestHashes[slot] == hash
                && quietUntilMillis[slot] != NO_LARGE_REPLY) {
            if (quietUntilMillis[slot] == NO_RETRY_YET) {
                quietUntilMillis[slot] = nowMillis + QUIET_MILLIS;
            }
            if (nowMillis < quietUntilMillis[slot] || hasQueuedReply.test(client)) {
                return false;
            }
            // The reply was lost. Of a burst of retries, deliver only this one.
            quietUntilMillis[slot] = NO_RETRY_YET;
            return true;
        }
        boolean mayBeRetry = !isLarge && clientIds[slot] == client.index() && repliedUnasked[slot];
        if (mayBeRetry && hasQueuedReply.test(client)) {
            return false;
        }
        clientIds[slot] = client.index();
        requestHashes[slot] = hash;
        repliedUnasked[slot] = false;
        quietUntilMillis[slot] = NO_LARGE_REPLY;
        return true;
    }

    /// Records that the host has produced a reply.
    public void onReply(HostName client, int replyBytes) {
        if (replyBytes < LARGE_BYTES) {
            return;
        }
        int slot = client.index() & (SLOT_COUNT - 1);
        if (clientIds[slot] == client.index() && quietUntilMillis[slot] == NO_LARGE_REPLY) {
            quietUntilMillis[slot] = NO_RETRY_YET;
        } else {
            clientIds[slot] = client.index();
            repliedUnasked[slot] = true;
        }
    }
}
