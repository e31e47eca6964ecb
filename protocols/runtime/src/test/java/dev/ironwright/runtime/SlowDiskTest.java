package dev.ironwright.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.runtime.disk.Journal;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Tests the host loop while journal writes are delayed.
class SlowDiskTest {

    private static final HostName SERVER = new HostName("replica", 0);

    private final List<CompletableFuture<Void>> writes = new ArrayList<>();
    private final List<HostName> answered = new ArrayList<>();
    private final Counters counters = new Counters();
    private HostLoop loop;
    private int wakeCount;
    private long now;

    private final class Disk implements Journal {
        @Override
        public long incarnation() {
            return 1;
        }

        @Override
        public void replay(Replay replay) {}

        @Override
        public CompletableFuture<?> write(ByteBuffer changes) {
            writes.add(new CompletableFuture<>());
            return writes.getLast();
        }

        @Override
        public boolean wantsSnapshot() {
            return false;
        }

        @Override
        public void snapshot(Supplier<byte[]> state) {}

        @Override
        public void close() {}
    }

    private final class Clients implements Transport {
        @Override
        public void send(HostName to, byte[] frame) {
            answered.add(to);
        }

        @Override
        public void flush() {}

        @Override
        public void wake() {
            wakeCount++;
        }
    }

    @BeforeEach
    void open() throws IOException {
        var setup = new HostSetup(new EchoCode(0), SERVER, List.of(SERVER), Map.of("others", "0"));
        var options = LoopOptions.defaults(_ -> {});
        loop = HostLoop.open(setup, options, new Disk(), new Clients(), counters);
    }

    private HostName sendRequest(int index) {
        var client = new HostName("client", index);
        loop.received(client, new byte[Long.BYTES]);
        loop.turn(++now);
        return client;
    }

    @Test
    void repliesWaitForJournalWriteWhileNewRequestsAreProcessed() {
        var first = sendRequest(0);
        var second = sendRequest(1);
        var third = sendRequest(2);
        assertEquals(3, counters.get(Counters.Count.CLIENT_PACKETS));
        assertEquals(List.of(), answered);
        assertEquals(1, writes.size());

        writes.getFirst().complete(null);
        assertEquals(1, wakeCount);
        loop.turn(++now);
        assertEquals(List.of(first), answered);
        assertEquals(2, writes.size());

        writes.getLast().complete(null);
        loop.turn(++now);
        assertEquals(List.of(first, second, third), answered);
        assertEquals(2, writes.size());
    }

    @Test
    void failedJournalWriteStopsHostWithoutReplying() {
        var _ = sendRequest(0);
        writes.getFirst().completeExceptionally(new IOException("it is full"));
        var stop = assertThrows(HostStoppedException.class, () -> loop.turn(++now));
        assertTrue(stop.getMessage().endsWith("it is full"), stop.getMessage());
        assertTrue(stop.getMessage().contains("check the disk"), stop.getMessage());
        assertEquals(List.of(), answered);
    }

    @Test
    void writeThatRunsOutOfMemoryIsNotBlamedOnTheDisk() {
        var _ = sendRequest(0);
        writes.getFirst().completeExceptionally(new OutOfMemoryError("Java heap space"));
        var stop = assertThrows(HostStoppedException.class, () -> loop.turn(++now));
        assertTrue(stop.getMessage().startsWith("out of memory; raise"), stop.getMessage());
        assertEquals(List.of(), answered);
    }
}
