package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.Host;

import java.io.IOException;
import java.util.Random;
import java.util.zip.CRC32C;

/// Computes the digests that show whether a replay reproduces the original run.
public final class ReplayDigests {

    /// Encoding a larger state would stall the host's loop.
    private static final int MAX_STATE_BYTES = 256 << 10;

    private static final long STATE_INTERVAL_MILLIS = 1000;
    private static final int[] WEIGHTS = new Random(1).ints(256).toArray();

    private final CRC32C crc = new CRC32C();
    private int output;
    private int stateBytes;
    private long journalBytes;
    private long nextStateAt;

    /// Hashes bytes regardless of their order, because a state machine's `save()` may list the
    /// entries of a hash table in another order in each JVM.
    static int unorderedHash(byte[] bytes) {
        int sum = 0;
        for (byte each : bytes) {
            sum += WEIGHTS[each & 0xFF];
        }
        return sum;
    }

    static byte[] encode(Host host) throws IOException {
        return Snapshots.withLargeStack(host.state()::get);
    }

    /// Adds a message to the output digest. A message to a server may contain a saved state.
    void add(Host.Sent sent, boolean toServer) {
        int hash = toServer ? unorderedHash(sent.message()) : checksum(sent.message());
        output = 31 * (31 * output + sent.to().index()) + hash;
    }

    private int checksum(byte[] bytes) {
        crc.reset();
        crc.update(bytes);
        return (int) crc.getValue();
    }

    /// Returns the digest of the messages since the last call.
    int takeOutput() {
        int digest = output;
        output = 0;
        return digest;
    }

    /// Ends a frame. State digests are spaced so that their cost is linear in the journal size.
    public void append(ChangeLog log, Host host) {
        log.add(JournalRecordType.OUTPUT_DIGEST, log.time()).putInt(takeOutput());
        journalBytes += log.size();
        if (stateBytes > Math.min(journalBytes, MAX_STATE_BYTES) || log.time() < nextStateAt) {
            return;
        }
        journalBytes = 0;
        nextStateAt = log.time() + STATE_INTERVAL_MILLIS;
        try {
            var state = encode(host);
            stateBytes = state.length;
            log.add(JournalRecordType.STATE_DIGEST, log.time()).putInt(unorderedHash(state));
        } catch (IOException _) {
            stateBytes = Integer.MAX_VALUE; // The next snapshot reports the failure.
        }
    }
}
