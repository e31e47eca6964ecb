package dev.ironwright.samples;

import static com.google.common.collect.ImmutableMultiset.toImmutableMultiset;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMultiset;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.reference.NetworksWithoutConnections;
import dev.ironwright.explorer.reference.RandomProtocols;
import dev.ironwright.explorer.reference.ReferenceExplorer;
import dev.ironwright.explorer.reference.State;
import dev.ironwright.explorer.reference.Steps;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.Checker;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;

import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Compares the model checker with the simple reference implementation.
class AgreementTest {

    @Tag("integration")
    @ParameterizedTest
    @NetworksWithoutConnections
    void checkerAgreesWithReferenceOnRandomProtocols(Network network) {
        LongStream.range(0, 12).map(Seeds::of).forEach(seed -> assertSameFindings(seed, network));
    }

    @Tag("long")
    @ParameterizedTest
    @NetworksWithoutConnections
    void checkerAgreesWithReferenceOnManyRandomProtocols(Network network) {
        Seeds.share(12, 300)
                .mapToLong(Seeds::of)
                .forEach(seed -> assertSameFindings(seed, network));
    }

    private static void assertSameFindings(long seed, Network network) {
        var instance = RandomProtocols.instance(seed, network);
        var expected = ReferenceExplorer.explore(instance, RandomProtocols.plan(seed));
        for (int workers = 1; workers <= 2; workers++) {
            var plan = RandomProtocols.plan(seed).withWorkers(workers);
            var checkerReport = check(instance, plan);
            assertEquals(expected, checkerReport, "seed=%d workers=%d".formatted(seed, workers));
        }
    }

    private static ReferenceExplorer.Findings check(Instance instance, Plan plan) {
        var report = Checker.check(instance, plan, new Control(), Progress.Listener.SILENT);
        var steps = new Steps(instance);
        var traces =
                Stream.concat(
                        report.verdict().counterexample().stream(),
                        report.goals().values().stream());
        assertTrue(traces.allMatch(steps::allow), () -> "no real execution: " + report.verdict());
        return ReferenceExplorer.Findings.of(report);
    }

    @ParameterizedTest
    @NetworksWithoutConnections
    void successorGeneratorAndReferenceExplorerComputeTheSameSuccessors(Network network) {
        LongStream.range(0, 40)
                .map(Seeds::of)
                .forEach(seed ->
                        assertSameSuccessorsOnRandomWalk(
                                RandomProtocols.instance(seed, network), seed));
    }

    private static void assertSameSuccessorsOnRandomWalk(Instance instance, long seed) {
        var random = new SplittableRandom(seed);
        var stepper = new SuccessorGenerator(instance);
        var steps = new Steps(instance);
        var state = stepper.initialStates().getFirst();
        for (int i = 0; i < 30; i++) {
            var successors = stepper.successors(state);
            assertEquals(
                    ImmutableMultiset.copyOf(
                            steps.after(State.of(state, instance.setup().network()))),
                    successors.stream().map(steps::reported).collect(toImmutableMultiset()),
                    "seed=" + seed);
            if (successors.isEmpty()) {
                return;
            }
            state = successors.get(random.nextInt(successors.size())).after();
        }
    }
}
