package dev.ironwright.invariants.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.reference.FaultyProtocols;
import dev.ironwright.explorer.reference.NetworksWithoutConnections;
import dev.ironwright.explorer.reference.RandomProtocols;
import dev.ironwright.explorer.reference.RandomSharedReceivers;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.fixtures.QuickSeeds;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.model.Instance;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.List;
import java.util.SplittableRandom;

/// Tests that a trace written as a scenario replays to the same trace.
class ScenarioWriterTest {

    private static final int PROTOCOLS = 16;
    private static final int STEPS = 10;

    @Tag("integration")
    @ParameterizedTest
    @NetworksWithoutConnections
    void writtenScenarioReplaysToTheSameTrace(Network network) {
        Sweeps.forEach(
                Sweeps.range(0, PROTOCOLS),
                seed -> assertRoundTrip(RandomProtocols.instance(seed, network), seed));
    }

    /// Covers crashes, partitions and clock ticks.
    @Tag("extended")
    @ParameterizedTest
    @EnumSource
    void writtenScenarioWithFaultsReplaysToTheSameTrace(Network network) {
        Sweeps.forEach(
                Sweeps.range(0, PROTOCOLS),
                seed -> assertRoundTrip(FaultyProtocols.instance(seed, network), seed));
    }

    @ParameterizedTest
    @EnumSource
    void writtenScenarioReplaysToTheSameTraceOnSelectedSeeds(Network network) {
        Sweeps.forEach(
                QuickSeeds.randomProtocols(network),
                seed -> assertRoundTrip(RandomProtocols.instance(seed, network), seed));
        Sweeps.forEach(
                QuickSeeds.faultyProtocols(network),
                seed -> assertRoundTrip(FaultyProtocols.instance(seed, network), seed));
    }

    @ParameterizedTest
    @NetworksWithoutConnections
    void writtenScenarioOmitsTheSharedComponentOfReceivingSteps(Network network) {
        Sweeps.forEach(
                Sweeps.range(0, 3),
                seed -> {
                    var instance = RandomSharedReceivers.instance(seed, network);
                    assertRoundTrip(instance, seed);
                    var scenario =
                            Scenario.fromTrace(
                                    "Walk", "", "random:protocol", instance, walk(instance, seed));
                    assertFalse(scenario.toText().contains("board="), scenario::toText);
                });
    }

    private static void assertRoundTrip(Instance instance, long seed) {
        var trace = walk(instance, seed);
        var written = Scenario.fromTrace("Walk " + seed, "", "random:protocol", instance, trace);
        var read = Scenario.parse(written.fileName(), written.toText());
        assertEquals(written, read);
        var replayed = new ScenarioReplayer(instance).replay(read);
        assertEquals(List.of(), replayed.earlyStop().stream().toList());
        assertEquals(trace, replayed.trace().orElseThrow());
    }

    private static Trace walk(Instance instance, long seed) {
        var random = new SplittableRandom(seed);
        var stepper = new SuccessorGenerator(instance);
        var starts = stepper.initialStates();
        var trace = new Trace(starts.get(random.nextInt(starts.size())), List.of());
        for (int i = 0; i < STEPS; i++) {
            var successors = stepper.successors(trace.last());
            if (successors.isEmpty()) {
                return trace;
            }
            trace = trace.then(successors.get(random.nextInt(successors.size())));
        }
        return trace;
    }

    @Test
    void writtenScenarioOmitsDefaultSettingsUnlessTheModelIsAVariant() {
        var instance = Parcels.within("senders=1", "weights=3,4");
        var trace =
                new Trace(new SuccessorGenerator(instance).initialStates().getFirst(), List.of());
        var written = Scenario.fromTrace("T", "S", "parcels", instance, trace);
        assertEquals("{senders=1, weights=3,4}", written.boundSettings().toString());
        var bug = Scenario.fromTrace("T", "S", "parcels:bug", instance, trace);
        assertEquals("{senders=1, weights=3,4, undecided=false}", bug.boundSettings().toString());
    }
}
