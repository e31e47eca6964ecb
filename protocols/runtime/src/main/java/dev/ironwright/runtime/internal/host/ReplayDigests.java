package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.internal.io.LargeStack;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.zip.CRC32C;

/// Computes the digests that show whether a replay reproduces the original run.
public final class ReplayDigests {

    /// Encoding a larger state would stall the host's loop.
    private static final int MAX_STATE_BYTES = 256 << 10;

    private static final long STATE_DIGEST_INTERVAL_MILLIS = 1000;
    private static final int[] BYTE_HASH_WEIGHTS = new Random(1).ints(256).toArray();

    private final CRC32C crc = new CRC32C();
    private boolean digestsOutput = true;
    private int outputDigest;
    private int lastStateSizeBytes;
    private long journalBytesSinceDigest;
    private long nextStateDigestAtMillis;

    /// Hashes bytes regardless of their order, because a state machine's `save()` may list the
    /// entries of a hash table in another order in each JVM.
    static int unorderedHash(byte[] bytes) {
        int weightSum = 0;
        for (byte byteValue : bytes) {
            weightSum += BYTE_HASH_WEIGHTS[byteValue & 0xFF];
        }
        return weightSum;
    }

    static byte[] encodeHostState(Host host) throws IOException {
        return LargeStack.call(host.state()::get);
    }

    void expectStateSize(int bytes) {
        lastStateSizeBytes = bytes;
    }

    /// Stops hashing messages, for a host that has no journal to replay.
    public void ignoreOutput() {
        digestsOutput = false;
    }

    /// Adds messages to the output digest. A message to a server may contain a saved state.
    void addToOutputDigest(List<Host.Sent> messages, Set<HostName> servers) {
        if (!digestsOutput) {
            return;
        }
        // A broadcast is hashed once for all of its recipients.
        byte[] lastServerMessage = null;
        int lastServerHash = 0;
        for (var sent : messages) {
            boolean isToServer = servers.contains(sent.to());
            if (isToServer && !Arrays.equals(sent.message(), lastServerMessage)) {
                lastServerMessage = sent.message();
                lastServerHash = unorderedHash(lastServerMessage);
            }
            int hash = isToServer ? lastServerHash : checksum(sent.message());
            outputDigest = 31 * (31 * outputDigest + sent.to().index()) + hash;
        }
    }

    private int checksum(byte[] bytes) {
        crc.reset();
        crc.update(bytes);
        return (int) crc.getValue();
    }

    /// Returns the digest of the messages since the last call.
    int takeOutputDigest() {
        int digest = outputDigest;
        outputDigest = 0;
        return digest;
    }

    /// Ends a frame. State digests are spaced so that their cost is linear in the journal size.
    public void appendDigestRecords(JournalBuffer journalBuffer, Host host) {
        journalBuffer
                .appendRecord(JournalRecordType.OUTPUT_DIGEST, journalBuffer.lastRecordMillis())
                .putInt(takeOutputDigest());
        journalBytesSinceDigest += journalBuffer.sizeBytes();
        if (lastStateSizeBytes > Math.min(journalBytesSinceDigest, MAX_STATE_BYTES)
                || journalBuffer.lastRecordMillis() < nextStateDigestAtMillis) {
            return;
        }
        journalBytesSinceDigest = 0;
        nextStateDigestAtMillis = journalBuffer.lastRecordMillis() + STATE_DIGEST_INTERVAL_MILLIS;
        try {
            var encodedState = encodeHostState(host);
            lastStateSizeBytes = encodedState.length;
            journalBuffer
                    .appendRecord(JournalRecordType.STATE_DIGEST, journalBuffer.lastRecordMillis())
                    .putInt(unorderedHash(encodedState));
        } catch (IOException _) {
            lastStateSizeBytes = Integer.MAX_VALUE; // The next snapshot reports the failure.
        }
    }
}
