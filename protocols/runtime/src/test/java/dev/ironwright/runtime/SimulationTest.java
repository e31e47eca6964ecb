package dev.ironwright.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.runtime.simulation.Faults;
import dev.ironwright.runtime.simulation.Flaw;
import dev.ironwright.runtime.simulation.Simulation;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// Tests the runtime under fault injection, with protocols that detect lost, duplicated and
/// reordered messages.
class SimulationTest {

    private static final List<HostName> SERVERS =
            IntStream.range(0, 3).mapToObj(i -> new HostName("replica", i)).toList();

    static void replicateLog(long seed) {
        replicateLog(seed, Flaw.NONE);
    }

    private static void replicateLog(long seed, Flaw flaw) {
        var plan =
                new Simulation.Plan(
                        new ReplicatedLog(),
                        SERVERS,
                        Map.of(),
                        new Simulation.Clients(
                                3, 30, (_, number) -> ("text " + number).getBytes(UTF_8)),
                        1 << 20,
                        Optional.empty());
        var simulation =
                new Simulation(seed, plan, Faults.random(new SplittableRandom(~seed)).with(flaw));
        simulation.run(Simulation::isQuiet);
        var first = replica(simulation, 0);
        for (int i = 1; i < SERVERS.size(); i++) {
            assertEquals(first.log(), replica(simulation, i).log(), "seed=" + seed);
            assertEquals(
                    first.log().size(), replica(simulation, i).replicatedLength(), "seed=" + seed);
        }
        var answered = new HashSet<String>();
        for (var operation : simulation.history()) {
            int index = Integer.parseInt(new String(operation.answer(), UTF_8));
            assertEquals(operation.client(), first.log().get(index).client(), "seed=" + seed);
            answered.add("" + index);
        }
        assertEquals(first.log().size(), answered.size(), "seed=" + seed);
    }

    private static ReplicatedLog.Replica replica(Simulation simulation, int index) {
        return (ReplicatedLog.Replica) simulation.servers().get(index);
    }

    /// Simulates beacons that overflow the queue for an unreachable server.
    ///
    /// @return the number of dropped messages
    static long simulateBeacons(long seed) {
        var beacons = IntStream.range(0, 3).mapToObj(i -> new HostName("beacon", i)).toList();
        var plan =
                new Simulation.Plan(
                        new Beacons(),
                        beacons,
                        Map.of(),
                        Simulation.Clients.NONE,
                        2000,
                        Optional.empty());
        var simulation = new Simulation(seed, plan, Faults.random(new SplittableRandom(~seed)));
        simulation.run(
                all -> all.isQuiet() && latestCounters(all).allMatch(last -> last == Beacons.LAST));
        return simulation.count(Counters.Count.LOST);
    }

    private static LongStream latestCounters(Simulation simulation) {
        return simulation.servers().stream()
                .flatMapToLong(host -> Arrays.stream(((Beacons.Beacon) host).latest()));
    }

    @Tag("integration")
    @Test
    void newestMessageIsDeliveredWhenQueueOverflowDropsOthers() {
        long lost = 0;
        for (long seed = 0; seed < 100; seed++) {
            lost += simulateBeacons(Seeds.of(seed));
        }
        assertTrue(lost > 0, "nothing was lost");
    }

    @Tag("integration")
    @Test
    void replicatedLogsAgreeUnderRandomFaults() {
        for (long seed = 0; seed < 200; seed++) {
            replicateLog(Seeds.of(seed));
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void simulationDetectsInjectedDurabilityBug(Flaw flaw) {
        var failure =
                assertThrows(
                        AssertionError.class,
                        () -> {
                            for (long seed = 0; seed < 100; seed++) {
                                replicateLog(seed, flaw);
                            }
                        });
        assertTrue(
                failure.getMessage().startsWith("the simulation with seed "), failure.getMessage());
    }

    @Test
    @Tag("long")
    void replicatedLogsAgreeUnderRandomFaultsForManySeeds() {
        for (int seed : Seeds.share(1000, 11_000).toArray()) {
            replicateLog(Seeds.of(seed));
            var _ = simulateBeacons(Seeds.of(seed));
        }
    }
}
