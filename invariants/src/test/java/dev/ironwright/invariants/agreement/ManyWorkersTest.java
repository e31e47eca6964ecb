package dev.ironwright.invariants.agreement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.util.concurrent.Uninterruptibles;

import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.reference.NetworksWithoutConnections;
import dev.ironwright.explorer.reference.RandomProtocols;
import dev.ironwright.explorer.reference.ReferenceExplorer.Findings;
import dev.ironwright.invariants.RandomGossip;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.invariants.fixtures.Failures;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Instance;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;

/// Tests that workers evaluate cache misses at the same time, and that this changes no result.
class ManyWorkersTest {
    private static final int WORKERS = 16;

    record None() {}

    record Digit(int value) {}

    /// Each of its steps and claims waits, when it sees a late value, until a second thread has too.
    static final class Meeting implements Protocol<None> {
        private static final CountDownLatch IN_STEP = new CountDownLatch(2);
        private static final CountDownLatch IN_CLAIM = new CountDownLatch(2);

        static boolean meets(CountDownLatch latch) {
            latch.countDown();
            return Uninterruptibles.awaitUninterruptibly(latch, Duration.ofSeconds(60));
        }

        @Override
        public Setup setup(None bounds) {
            return new Setup().hosts(Digit.class, 1, _ -> Outcome.to(new Digit(0)));
        }

        record Spread() implements HostAction<Digit> {
            @Override
            public Outcome<Digit> step(Digit self, Local at) {
                if (self.value == 0) {
                    return oneOf(
                            IntStream.rangeClosed(1, 2_000)
                                    .mapToObj(i -> to(new Digit(i)))
                                    .toList());
                }
                return self.value > 0 && meets(IN_STEP) ? to(new Digit(-self.value)) : skip("done");
            }
        }

        record Meets(At<Digit> digit) implements Invariant {
            @Override
            public boolean holds() {
                return digit.state().value >= 0 || meets(IN_CLAIM);
            }
        }
    }

    @Test
    void stepsAndClaimsAreEvaluatedWithoutTheLock() {
        var report =
                Failures.report(
                        Meeting.class,
                        Plan.DEFAULT.withDeadlock(false).withWorkers(WORKERS).withAllCells());

        assertInstanceOf(Verdict.Holds.class, report.verdict());
        assertEquals(4_001, report.census().distinct());
    }

    /// Returns the number of states.
    private static long compare(Instance instance, Plan plan) {
        var expected = Agreement.check(instance, plan.withWorkers(1).withAllCells());
        for (var mode :
                List.of(
                        Optimizations.TABLES,
                        Optimizations.EAGER,
                        Optimizations.DIRECT,
                        Optimizations.SWITCHING)) {
            var report =
                    Agreement.check(instance, plan.withWorkers(WORKERS).withOptimizations(mode));
            assertEquals(Findings.of(expected), Findings.of(report), mode.name());
            assertEquals(expected.verdict(), report.verdict(), mode.name());
            assertEquals(coverage(expected), coverage(report), mode.name());
        }
        return expected.census().distinct();
    }

    private static List<?> coverage(Report report) {
        return report.coverage().actions().stream()
                .map(it -> List.of(it.action(), it.enabled(), it.skipped()))
                .toList();
    }

    @Tag("integration")
    @ParameterizedTest
    @NetworksWithoutConnections
    void sixteenWorkersAgreeWithOneOnRandomProtocols(Network network) {
        Sweeps.forEach(
                Sweeps.smallProtocols(6, network),
                seed ->
                        compare(
                                RandomProtocols.instance(seed, network),
                                RandomProtocols.plan(seed).withSymmetry(Plan.Symmetry.OFF)));
    }

    @Tag("integration")
    @Test
    void sixteenWorkersAgreeWithOneOnLevelsThatOccupyThemAll() {
        long states = compare(RandomGossip.large(), RandomGossip.PLAN.withMaxDepth(9));

        assertTrue(states > 9 * WORKERS * 64, () -> states + " states");
    }
}
