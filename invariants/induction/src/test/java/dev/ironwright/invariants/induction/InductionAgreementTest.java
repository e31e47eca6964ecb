package dev.ironwright.invariants.induction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.reference.FaultyProtocols;
import dev.ironwright.explorer.reference.NetworksWithoutConnections;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.induction.budget.InductionLimits;
import dev.ironwright.invariants.induction.counterexample.ReachabilityResult;
import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.LongStream;

/// Compares the induction solver with brute-force enumeration of all type-correct states.
@Tag("integration")
class InductionAgreementTest {

    private static final List<String> CLAIMS =
            List.of("Pair", "All", "Sent", "SentBoth", "Watched", "Answered", "Kept", "Many");

    private static final List<String> INBOX_CLAIMS =
            List.of("Pair", "Lies", "LiesBeside", "FewAtOnce", "Parts");

    @ParameterizedTest
    @NetworksWithoutConnections
    void solverAgreesWithBruteForceOnRandomModels(Network network) {
        seeds(0, 3).forEach(seed -> assertAgreement(seed, network));
    }

    @Test
    void solverAgreesWithBruteForceWhenActionsReadSetsOfReceivedPackets() {
        seeds(0, 6).forEach(InductionAgreementTest::assertInboxAgreement);
    }

    @Tag("long")
    @Test
    void solverAgreesWithBruteForceOnManyModelsThatReadSetsOfReceivedPackets() {
        Seeds.share(6, 1_000)
                .mapToLong(Seeds::of)
                .forEach(InductionAgreementTest::assertInboxAgreement);
    }

    @Test
    void solverAgreesWithBruteForceUnderFaultsOnOneModel() {
        seeds(0, 1).forEach(seed -> assertFaultAgreement(seed, Network.UNORDERED));
    }

    @Tag("extended")
    @ParameterizedTest
    @EnumSource(names = {"UNORDERED_DUPLICATING", "UNORDERED"})
    void solverAgreesWithBruteForceUnderFaults(Network network) {
        seeds(0, 5).forEach(seed -> assertFaultAgreement(seed, network));
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource(names = "CONNECTIONS", mode = EnumSource.Mode.EXCLUDE)
    void solverAgreesWithBruteForceOnManyModelsWithFaults(Network network) {
        Seeds.share(5, 200)
                .mapToLong(Seeds::of)
                .forEach(seed -> assertFaultAgreement(seed, network));
    }

    @Test
    void faultsOnConnectionsAreRejected() {
        var instance = FaultyProtocols.instance(20, Network.CONNECTIONS);
        var request =
                new InductionRequest(List.of(), List.of(), InductionLimits.DEFAULT, Plan.DEFAULT);
        var thrown =
                assertThrows(
                        InductionException.class,
                        () ->
                                Induction.decide(
                                        instance,
                                        request,
                                        new Control(),
                                        Induction.Listener.SILENT));
        assertTrue(String.valueOf(thrown.getMessage()).contains("faults on connections"));
    }

    @Test
    void counterexamplesSpendNoDropBudgetOnALossyNetwork() {
        assertFaultAgreement(6, Network.UNORDERED_LOSSY);
    }

    private static LongStream seeds(int from, int to) {
        return LongStream.range(from, to).map(Seeds::of);
    }

    private static void assertFaultAgreement(long seed, Network network) {
        assertAgreement(
                TinyFaults.class,
                randomClaims(seed, List.of("All", "Sent", "Troubled", "Many")),
                seed,
                network);
    }

    private static void assertInboxAgreement(long seed) {
        assertAgreement(
                TinyInbox.class,
                randomClaims(seed, INBOX_CLAIMS),
                seed,
                Network.UNORDERED_DUPLICATING);
    }

    /// With this seed, a step that changes only a ghost variable breaks a claim.
    @Test
    void solverFindsViolationByStepThatChangesOnlyGhostVariables() {
        var names = List.of("Pair", "Sent", "Watched", "Answered", "Kept");
        assertAgreement(TinyProtocol.class, names, 30, Network.UNORDERED_DUPLICATING);
    }

    @Tag("long")
    @ParameterizedTest
    @NetworksWithoutConnections
    void solverAgreesWithBruteForceOnManyRandomModels(Network network) {
        Seeds.share(3, 500).mapToLong(Seeds::of).forEach(seed -> assertAgreement(seed, network));
    }

    private static void assertAgreement(long seed, Network network) {
        assertAgreement(TinyProtocol.class, randomClaims(seed, CLAIMS), seed, network);
    }

    private static void assertAgreement(
            Class<? extends Protocol<?>> type, List<String> names, long seed, Network network) {
        var bounds = Map.of("seed", "" + seed, "rarity", "" + (3 + 4 * Math.floorMod(seed, 4)));
        var whole = Model.of(type).within(bounds, Optional.of(network));
        var request =
                new InductionRequest(
                        names,
                        List.of(),
                        InductionLimits.DEFAULT,
                        Plan.DEFAULT.withWorkers(1).withMaxStates(500));
        var report = Induction.decide(whole, request, new Control(), Induction.Listener.SILENT);
        var found = new TreeSet<String>();
        for (var each : report.consecutionResults()) {
            assertReachableTraceViolates(each.outcome(), report.instance(), names);
            assertTrue(!each.outcome().label().equals("unknown"), "undecided: " + each);
            if (each.outcome() instanceof ObligationOutcome.Broken) {
                found.add(each.invariantName() + " after " + each.actionName());
            }
        }
        assertEquals(
                bruteForceViolations(report),
                found,
                "seed=%d network=%s claims=%s".formatted(seed, network, names));
        assertDependencies(whole, report);
    }

    /// Asserts that each invariant is inductive relative to only those other invariants that
    /// the report lists as its dependencies.
    private static void assertDependencies(Instance whole, InductionReport report) {
        if (whole.setup().network().consumes()) {
            return; // With fewer invariants, second copies may appear.
        }
        report.dependencies()
                .forEach((name, others) -> {
                    var fewer = new ArrayList<>(others);
                    fewer.add(name);
                    var sliced = new ModelSlicer(whole).sliceTo(fewer, List.of(), false);
                    var broken =
                            bruteForce(sliced)
                                    .steps(bruteForce(sliced).sendable(notes()), 1)
                                    .broken();
                    assertTrue(
                            broken.stream().noneMatch(it -> it.startsWith(name + " after")),
                            name + " needs more than " + others);
                });
    }

    /// Asserts that the trace of a reachable counterexample ends in a violation.
    private static void assertReachableTraceViolates(
            ObligationOutcome answer, Instance instance, List<String> names) {
        if (answer instanceof ObligationOutcome.Broken(var found)
                && found.reachability() instanceof ReachabilityResult.Reachable(var trace)) {
            var end = new Trace(trace.last(), List.of());
            assertTrue(
                    new StateClaims(instance)
                            .violations(end).stream().anyMatch(it -> names.contains(it.property())),
                    () -> "no invariant is false at the end: " + trace);
        }
    }

    private static List<String> randomClaims(long seed, List<String> claims) {
        var random = new SplittableRandom(seed);
        var names = new ArrayList<>(claims);
        while (names.size() > 1 && random.nextInt(4) > 0) {
            names.remove(random.nextInt(names.size()));
        }
        return names;
    }

    private static BruteForce bruteForce(Instance instance) {
        var nodes = new ArrayList<>();
        for (int n = 0; n < 3; n++) {
            nodes.add(new TinyProtocol.Node(n));
        }
        var values = new ArrayList<List<Object>>(List.of(nodes, nodes));
        values.add(List.of(new TinyProtocol.Board(false), new TinyProtocol.Board(true)));
        if (instance.setup().ghost().isPresent()) {
            var bounds = (TinyProtocol.Bounds) instance.bounds();
            values.add(
                    List.of(new TinyProtocol.Watch(0, bounds), new TinyProtocol.Watch(1, bounds)));
        }
        return new BruteForce(instance, values);
    }

    private static Set<String> bruteForceViolations(InductionReport report) {
        var instance = report.instance();
        var brute = bruteForce(instance);
        var packets = brute.sendable(notes());
        var once = brute.steps(packets, 1);
        if (!instance.setup().network().consumes() || packets.isEmpty()) {
            return once.broken();
        }
        var most = Iterables.getOnlyElement(report.packetCopyBounds()).maxCopies();
        assertEquals(
                !once.copies(),
                most instanceof PacketCopyBound.MaxCopies.ProvedSingleCopy,
                most::toString);
        if (most instanceof PacketCopyBound.MaxCopies.AssumedSingleCopy) {
            assertTrue(brute.reachesNoCopies());
        }
        return most instanceof PacketCopyBound.MaxCopies.Unbounded
                ? brute.steps(packets, 2).broken()
                : once.broken();
    }

    private static Set<Packet<?>> notes() {
        var notes = new LinkedHashSet<Packet<?>>();
        for (int n = 0; n < 2; n++) {
            for (int from = 0; from < 2; from++) {
                notes.add(
                        new Packet<>(
                                new HostId("node", from),
                                new HostId("node", 1 - from),
                                new TinyProtocol.Note(n)));
            }
        }
        return notes;
    }
}
