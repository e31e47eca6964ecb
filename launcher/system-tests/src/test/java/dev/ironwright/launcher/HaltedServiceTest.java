package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.runtime.HostStoppedException;
import dev.ironwright.runtime.service.TypedMachine;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/// Corrects a machine whose replicas cannot execute a request.
@Tag("extended")
class HaltedServiceTest {

    /// Exhausts the heap for the command 0, unless a test has granted memory.
    public record Hungry(long total) implements TypedMachine<Hungry, Long, Long> {
        static final AtomicInteger GRANTS = new AtomicInteger();

        @Override
        public Applied<Hungry, Long> apply(Long amount) {
            if (amount == 0 && GRANTS.getAndUpdate(it -> Math.max(0, it - 1)) == 0) {
                throw new OutOfMemoryError("Java heap space");
            }
            return new Applied<>(new Hungry(total + amount), total + amount);
        }
    }

    public record Corrected(long total) implements TypedMachine<Corrected, Long, Long> {
        @Override
        public Applied<Corrected, Long> apply(Long amount) {
            long next = total + (amount == 0 ? 100 : amount);
            return new Applied<>(new Corrected(next), next);
        }
    }

    private static final Hungry HUNGRY = new Hungry(0);
    private static final Corrected CORRECTED = new Corrected(0);

    @TempDir private Path folder;

    private SteppedCluster startWithTotal() throws IOException {
        var cluster = new SteppedCluster(folder, TypedServices.codeOf(HUNGRY), 3);
        start(cluster, HUNGRY);
        assertEquals("5", cluster.ask("5"));
        cluster.run(20);
        return cluster;
    }

    private static void start(SteppedCluster cluster, TypedMachine<?, ?, ?> machine)
            throws IOException {
        cluster.start(TypedServices.codeOf(machine), TypedServices.PARAMETERS);
    }

    private Path mark(int server) {
        return folder.resolve("replica" + server).resolve("halted");
    }

    @Test
    void correctedCodeExecutesTheRequestOnceAllMembersRunIt() throws IOException {
        try (var cluster = startWithTotal()) {
            assertEquals(Optional.empty(), cluster.tryAsk("0", 50));
            assertTrue(cluster.reports().contains(" at HaltedServiceTest.java:"), cluster::reports);
            cluster.now += 10_000;
            for (int server = 0; server < 3; server++) {
                var stop = assertThrows(HostStoppedException.class, () -> cluster.run(1));
                assertTrue(stop.getMessage().contains("correct the code"), stop::getMessage);
                cluster.kill(server);
            }
            var corrected = TypedServices.codeOf(CORRECTED);
            cluster.switchClient(corrected, 8);
            for (int start = 0; start < 2; start++) {
                cluster.startWithout(2, corrected, TypedServices.PARAMETERS);

                cluster.run(300);
                assertEquals("{\"total\":5}", cluster.savedMachine(0));
                cluster.kill();
            }
            assertTrue(cluster.reports().contains("waiting for replica1 and replica2"));
            start(cluster, CORRECTED);
            assertEquals("106", cluster.ask("1"));
            assertFalse(Files.exists(mark(0)));

            cluster.run(50);
            cluster.kill();
            cluster.startWithout(2, corrected, TypedServices.PARAMETERS);
            assertEquals("107", cluster.ask("1"));
        }
    }

    @Test
    void requestThatOneReplicaHasAcknowledgedKeepsItsResult() throws IOException {
        try (var cluster = startWithTotal()) {
            Hungry.GRANTS.set(1);
            assertEquals("5", cluster.ask("0"));
            cluster.run(20);
            cluster.stop();
            start(cluster, CORRECTED);
            assertEquals(Optional.empty(), cluster.tryAsk("1", 300));
            for (int server = 0; server < 3; server++) {
                assertEquals("{\"total\":5}", cluster.savedMachine(server));
            }

            cluster.stop();
            cluster.switchClient(TypedServices.codeOf(HUNGRY), 8);
            Hungry.GRANTS.set(2);
            start(cluster, HUNGRY);
            assertEquals("6", cluster.ask("1"));
        }
    }

    @Test
    void killedServersNeedTheMarkAndOneStartOfThePreviousCode() throws IOException {
        try (var cluster = startWithTotal()) {
            assertEquals(Optional.empty(), cluster.tryAsk("0", 50));
            cluster.kill();
            var rejection = assertThrows(IOException.class, () -> start(cluster, CORRECTED));
            assertTrue(rejection.getMessage().contains("A request halts every server"));
            for (int server = 0; server < 3; server++) {
                Files.createFile(mark(server));
                cluster.startAlone(server, TypedServices.codeOf(HUNGRY), TypedServices.PARAMETERS);
                cluster.kill();
            }
            cluster.switchClient(TypedServices.codeOf(CORRECTED), 8);
            start(cluster, CORRECTED);
            assertEquals("106", cluster.ask("1"));
        }
    }
}
