package dev.ironwright.invariants.reduction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.reference.NetworksWithoutConnections;
import dev.ironwright.explorer.reference.RandomProtocols;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.invariants.reduction.IoEvent.ClockRead;
import dev.ironwright.invariants.reduction.IoEvent.EmptyReceive;
import dev.ironwright.invariants.reduction.IoEvent.LoggedPacket;
import dev.ironwright.invariants.reduction.IoEvent.PacketReceived;
import dev.ironwright.invariants.reduction.IoEvent.PacketSent;
import dev.ironwright.invariants.reduction.ReductionViolation.Rule;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.model.Instance;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/// Tests that every interleaving of sends and receives reduces to an equivalent atomic
/// execution.
class ReductionTest {

    private static final LoggedPacket TO_B = new LoggedPacket("a", "b", "ping");
    private static final LoggedPacket TO_A = new LoggedPacket("b", "a", "pong");

    @Tag("integration")
    @ParameterizedTest
    @NetworksWithoutConnections
    void everyInterleavingReducesToSequenceOfAtomicSteps(Network network) {
        assertTrue(
                Sweeps.count(Sweeps.anchoredRange(0, 120), seed -> checkReduction(seed, network))
                        > 10);
    }

    @Tag("long")
    @ParameterizedTest
    @NetworksWithoutConnections
    void everyInterleavingReducesToSequenceOfAtomicStepsOnManySeeds(Network network) {
        Sweeps.forEach(Sweeps.share(120, 5_000), seed -> checkReduction(seed, network));
    }

    /// Applies Lipton reduction to a random interleaving of send and receive events, and
    /// checks the result. Returns false if the generated trace cannot be split into such
    /// events.
    private static boolean checkReduction(long seed, Network network) {
        var instance = RandomProtocols.instance(seed, network);
        var random = new Random(seed);
        var trace = walk(instance, random);
        if (RandomIoInterleaver.unsupportedReason(trace, network).isPresent()) {
            return false;
        }
        var log = RandomIoInterleaver.interleave(trace, network, random);
        assertEquals(Optional.empty(), ReductionObligation.findViolation(log));
        var reduced = LiptonReduction.reduce(log);
        assertStepsAreAtomic(log, reduced);
        reduced.eventMoves().forEach(ReductionTest::assertCommutes);
        assertTrue(
                new ReductionReplay(instance)
                        .replayReordered(trace, reduced.atomicSteps())
                        .isPresent());
        return true;
    }

    /// Returns a random trace of up to 12 steps. Uses only steps that can be split into
    /// separate send and receive events.
    private static Trace walk(Instance instance, Random random) {
        var stepper = new SuccessorGenerator(instance);
        var trace = new Trace(stepper.initialStates().getFirst(), List.of());
        for (int i = 0; i < 12; i++) {
            var prefix = trace;
            var network = instance.setup().network();
            var next =
                    stepper.successors(trace.last()).stream()
                            .filter(it ->
                                    RandomIoInterleaver.unsupportedReason(
                                                    new Trace(prefix.initial(), List.of(it)),
                                                    network)
                                            .isEmpty())
                            .toList();
            if (next.isEmpty()) {
                return trace;
            }
            trace = trace.then(next.get(random.nextInt(next.size())));
        }
        return trace;
    }

    /// Asserts that the events of each step are contiguous after the reduction, and that each
    /// host keeps its events in their original order.
    private static void assertStepsAreAtomic(IoEventLog log, LiptonReduction.ReducedLog reduced) {
        var hosts = log.events().stream().map(IoEvent::host).distinct().toList();
        for (var host : hosts) {
            assertEquals(
                    log.events().stream().filter(it -> it.host().equals(host)).toList(),
                    reduced.atomicSteps().stream()
                            .filter(it -> it.host().equals(host))
                            .flatMap(it -> it.events().stream())
                            .toList());
        }
        var names = reduced.atomicSteps().stream().map(it -> it.host() + it.stepNumber()).toList();
        assertEquals(Set.copyOf(names).size(), names.size());
    }

    private static void assertCommutes(LiptonReduction.EventMove move) {
        for (var other : move.passedEvents()) {
            assertFalse(other.host().equals(move.event().host()));
            assertTrue(move.event().isRightMover() || move.event().isLeftMover());
        }
    }

    @Test
    void reductionMovesReceivesAndSendsNextToTheClockReadOfTheirStep() {
        var in = new PacketReceived("b", 1, TO_B);
        var clock = new ClockRead("b", 1);
        var out = new PacketSent("b", 1, TO_A);
        var other = new PacketSent("c", 1, new LoggedPacket("c", "a", "x"));
        var later = new ClockRead("c", 2);
        var log = new IoEventLog(Set.of(TO_B), List.of(in, other, clock, later, out));
        var reduced = LiptonReduction.reduce(log);
        assertEquals(
                List.of(
                        new LiptonReduction.EventMove(in, List.of(other)),
                        new LiptonReduction.EventMove(out, List.of(later))),
                reduced.eventMoves());
        assertEquals(
                List.of("c1", "b1", "c2"),
                reduced.atomicSteps().stream().map(it -> it.host() + it.stepNumber()).toList());
    }

    @Test
    void sendBeforeReceiveInOneStepIsRejected() {
        assertRejected(
                Rule.RECEIVES_THEN_CLOCK_THEN_SENDS,
                new PacketSent("b", 1, TO_A),
                new PacketReceived("b", 1, TO_B));
    }

    @Test
    void stepThatReadsTheClockAndAlsoPollsAnEmptyNetworkIsRejected() {
        assertRejected(
                Rule.RECEIVES_THEN_CLOCK_THEN_SENDS,
                new ClockRead("b", 1),
                new EmptyReceive("b", 1));
    }

    @Test
    void overlappingStepsOfOneHostAreRejected() {
        assertRejected(
                Rule.ONE_STEP_AFTER_THE_OTHER,
                new PacketSent("b", 2, TO_A),
                new PacketSent("b", 1, TO_A));
    }

    @Test
    void receiveBeforeMatchingSendIsRejected() {
        assertRejected(
                Rule.SENT_BEFORE_RECEIVED,
                new PacketReceived("a", 1, TO_A),
                new PacketSent("b", 1, TO_A));
    }

    @Test
    void sendWithForgedSourceIsRejected() {
        var forged = new PacketSent("a", 1, TO_A);
        assertEquals(
                Rule.OWN_PACKETS,
                ReductionObligation.findViolation(new IoEventLog(Set.of(), List.of(forged)))
                        .orElseThrow()
                        .rule());
    }

    private static void assertRejected(Rule rule, IoEvent first, IoEvent second) {
        var between = new ClockRead("c", 1);
        var log = new IoEventLog(Set.of(TO_B), List.of(first, between, second));
        assertEquals(
                Optional.of(new ReductionViolation(rule, first, 0, second, 2)),
                ReductionObligation.findViolation(log));
        assertThrows(IllegalArgumentException.class, () -> LiptonReduction.reduce(log));
    }

    @ParameterizedTest
    @NetworksWithoutConnections
    void logIsRejectedWhenReceiveIsSwappedWithLaterEventOfSameStep(Network network) {
        long logs =
                Sweeps.count(
                        Sweeps.anchoredRange(0, 60),
                        seed -> {
                            int found = 0;
                            var instance = RandomProtocols.instance(seed, network);
                            var random = new Random(seed);
                            var events =
                                    new ArrayList<>(
                                            RandomIoInterleaver.interleave(
                                                            walk(instance, random), network, random)
                                                    .events());
                            for (int i = 0; i < events.size(); i++) {
                                var receive = events.get(i);
                                for (int j = i + 1; j < events.size(); j++) {
                                    if (receive.isRightMover()
                                            && events.get(j).isOfSameStep(receive)) {
                                        var swapped = new ArrayList<>(events);
                                        swapped.set(i, events.get(j));
                                        swapped.set(j, receive);
                                        assertTrue(
                                                ReductionObligation.findViolation(
                                                                new IoEventLog(Set.of(), swapped))
                                                        .isPresent());
                                        found++;
                                    }
                                }
                            }
                            return found > 0;
                        });

        assertTrue(logs > 0);
    }
}
