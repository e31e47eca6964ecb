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
import java.util.List;

/// Tests the snapshot of a host that has queued a state transfer.
class SnapshotsTest {

    private final byte[] transfer = new byte[16 << 20];
    private final byte[] deferred = {1, 2, 3};
    private DurableHost host;

    @BeforeEach
    void queuePackets() {
        var code = new EchoCode();
        var role = code.serverRoles().getFirst();
        var servers = List.of(new HostName(role, 0), new HostName(role, 1));
        host = new DurableHost(new HostSetup(code, servers.getFirst(), servers, code.parameters()));
        Seeds.random(1).nextBytes(transfer);
        host.peers().getLast().outbox.add(transfer);
        host.deferredPackets.add(servers.getLast(), deferred, 0);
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

    @Test
    void queuedMessageIsCopiedOnce() throws IOException {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long start = threads.getCurrentThreadAllocatedBytes();

        var _ = Snapshots.captureVerified(host).encode();

        long allocated = threads.getCurrentThreadAllocatedBytes() - start;
        assertTrue(allocated < 2L * transfer.length, allocated + " bytes");
    }
}
