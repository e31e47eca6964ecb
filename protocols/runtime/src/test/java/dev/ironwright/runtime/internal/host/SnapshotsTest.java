package dev.ironwright.runtime.internal.host;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;

import dev.ironwright.runtime.EchoCode;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.HostSetup;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.Random;
import java.util.stream.IntStream;

/// Tests the snapshot of a host that has queued a state transfer.
class SnapshotsTest {

    private final byte[] transfer = new byte[16 << 20];
    private final byte[] deferred = {1, 2, 3};
    private DurableHost host;

    @BeforeEach
    void queuePackets() {
        host = new DurableHost(setup(2));
        Seeds.random(1).nextBytes(transfer);
        host.peers().getLast().outbox.add(transfer);
        host.deferredPackets.add(host.setup().hosts().getLast(), deferred, 0);
    }

    @Test
    void verifiedSnapshotContainsThePackets() throws IOException {
        var bytes = Snapshots.captureVerified(host).encode();

        assertArrayEquals(host.captureSnapshot().get(), bytes);
        var snapshot = HostSnapshot.parse(bytes, 2);
        var queued = snapshot.peerStates().getLast().queuedMessages();
        assertEquals(1, queued.size());
        assertArrayEquals(transfer, queued.getFirst());
        assertArrayEquals(deferred, snapshot.deferredPackets().getFirst().message());
    }

    /// The verification omits the packets, so this test restores them and encodes them again.
    @Test
    void snapshotWithRandomPacketsIsRestoredWhole() throws IOException {
        for (int seed = 0; seed < 100; seed++) {
            var original = hostWithPackets(Seeds.random(seed));

            var bytes = Snapshots.captureVerified(original).encode();

            assertArrayEquals(original.captureSnapshot().get(), bytes, "seed " + seed);
            var restored = new DurableHost(original.setup());
            restored.journalReplayer().snapshot(bytes);
            assertArrayEquals(bytes, restored.captureSnapshot().get(), "seed " + seed);
        }
    }

    @Test
    void queuedMessageIsCopiedOnce() throws IOException {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long start = threads.getCurrentThreadAllocatedBytes();

        var _ = Snapshots.captureVerified(host).encode();

        long allocated = threads.getCurrentThreadAllocatedBytes() - start;
        assertTrue(allocated < 2L * transfer.length, allocated + " bytes");
    }

    private static HostSetup setup(int serverCount) {
        var code = new EchoCode();
        var role = code.serverRoles().getFirst();
        var servers = IntStream.range(0, serverCount).mapToObj(i -> new HostName(role, i)).toList();
        return new HostSetup(code, servers.getFirst(), servers, code.parameters());
    }

    private static DurableHost hostWithPackets(Random random) {
        var setup = setup(random.nextInt(2, 6));
        var result = new DurableHost(setup);
        for (int count = random.nextInt(1, 20); count > 0; count--) {
            int peer = random.nextInt(1, setup.hosts().size());
            // The lengths have one to three bytes in the encoding.
            var message = new byte[random.nextInt(1 << random.nextInt(17))];
            random.nextBytes(message);
            if (random.nextBoolean()) {
                result.peers().get(peer).outbox.add(message);
            } else {
                result.deferredPackets.add(setup.hosts().get(peer), message, 0);
            }
        }
        return result;
    }
}
