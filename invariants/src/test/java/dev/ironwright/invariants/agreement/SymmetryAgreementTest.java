package dev.ironwright.invariants.agreement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.PartialOrderUse;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Storage;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.reference.ConnectedProtocol;
import dev.ironwright.explorer.reference.NetworksWithoutConnections;
import dev.ironwright.explorer.reference.Orbits;
import dev.ironwright.explorer.reference.RandomTeam;
import dev.ironwright.explorer.reference.RandomTeam.FaultKind;
import dev.ironwright.explorer.reference.ReferenceExplorer;
import dev.ironwright.explorer.reference.ReferenceExplorer.Findings;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.invariants.fixtures.SavedSearch;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.invariants.fixtures.TraceValidator;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/// Tests on random protocols that symmetry reduction preserves verdicts and visits exactly one
/// state per equivalence class.
class SymmetryAgreementTest {

    private static final int SEEDS = 8;

    /// In an asymmetric model, one in this many steps depends on host ids or colours.
    private static final int ASYMMETRY_RARITY = 3;

    /// Models with this many states or more are skipped.
    private static final int MAX_STATES = 1500;

    private static final Model WITH_CLOCKS = Model.of(RandomTeam.class);
    private static final Model TEAM = withoutClocks();

    /// Has only the claims that allow partial-order reduction.
    private static final Model STATE_CLAIMS_ONLY =
            TEAM.claiming(List.of("Apart", "Meant", "Painted", "Ends"));

    @TempDir Path folder;

    private static Model withoutClocks() {
        return new Model(
                WITH_CLOCKS.type(),
                WITH_CLOCKS.bounds(),
                WITH_CLOCKS.actions().stream()
                        .filter(action -> action.record() != RandomTeam.Wake.class)
                        .toList(),
                WITH_CLOCKS.claims());
    }

    static Instance teamWithFaults(long seed, Network network, int asymmetryRarity) {
        var kinds = EnumSet.complementOf(EnumSet.of(FaultKind.NONE)).stream().toList();
        var faultKind = kinds.get(Math.floorMod(seed, kinds.size()));
        return team(
                ConnectedProtocol.adapt(
                        faultKind == FaultKind.TIME ? WITH_CLOCKS : TEAM,
                        new RandomTeam(),
                        network),
                seed,
                network,
                asymmetryRarity,
                faultKind);
    }

    @Tag("extended")
    @ParameterizedTest
    @EnumSource
    void reductionVisitsOneStatePerOrbitUnderFaults(Network network) {
        Sweeps.inParallel(
                smallSeeds(SEEDS / 2, seed -> teamWithFaults(seed, network, 0)),
                network,
                this::assertExactWithFaults);
    }

    @Tag("integration")
    @ParameterizedTest
    @NetworksWithoutConnections
    void reductionVisitsOneStatePerOrbit(Network network) {
        Sweeps.inParallel(
                smallSeeds(SEEDS / 2, seed -> team(seed, network, 0)),
                network,
                (_, seed) -> assertExact(seed, network));
    }

    @ParameterizedTest
    @CsvSource({
        "UNORDERED_DUPLICATING, 1, 6, 0",
        "UNORDERED, 3, 8, 1",
        "UNORDERED_LOSSY, 7, 6, 0",
        "ORDERED, 1, 8, 1",
        "ORDERED_LOSSY, 7, 6, 0",
        "CONNECTIONS, 1, 6, 1"
    })
    void reductionVisitsOneStatePerOrbitOnSelectedSeeds(
            Network network, long plain, long faulty, long asymmetric) {
        assertExact(plain, network);
        assertExactWithFaults(network, faulty);
        assertTrue(isRejected(asymmetric, network));
    }

    @ParameterizedTest
    @CsvSource({"UNORDERED, 1, PARTIAL_ORDER", "UNORDERED, 8, SYMMETRY", "UNORDERED, 5, NONE"})
    void automaticReductionPreservesVerdictOnSelectedSeeds(
            Network network, long seed, ChosenReduction expected) {
        assertEquals(expected, compareAutomaticSearch(seed, network, Plan.DEFAULT));
    }

    /// Returns the first `count` seeds for which the generator returns a small model.
    private static LongStream smallSeeds(int count, LongFunction<Instance> protocols) {
        return Sweeps.firstMatching(count, seed -> isSmall(protocols.apply(seed)));
    }

    @Tag("integration")
    @ParameterizedTest
    @NetworksWithoutConnections
    void asymmetricProtocolsAreRejected(Network network) {
        long rejected =
                Sweeps.count(
                        smallSeeds(SEEDS, seed -> team(seed, network, ASYMMETRY_RARITY)),
                        seed -> isRejected(seed, network));
        assertTrue(rejected > SEEDS / 4, () -> "refused=" + rejected);
    }

    /// In eager mode, all workers take part in the symmetry check of every level.
    @Tag("extended")
    @ParameterizedTest
    @NetworksWithoutConnections
    void severalWorkersCheckTheSameStepsAsOne(Network network) {
        var plan =
                Plan.DEFAULT.withSymmetry(Plan.Symmetry.ON).withOptimizations(Optimizations.EAGER);
        var labels = new HashSet<String>();
        for (int rarity : List.of(0, ASYMMETRY_RARITY)) {
            for (long seed : smallSeeds(SEEDS, it -> team(it, network, rarity)).toArray()) {
                var instance = team(STATE_CLAIMS_ONLY, seed, network, rarity);
                var serial = Agreement.check(instance, plan.withWorkers(1));
                var shared = Agreement.check(instance, plan.withWorkers(4));
                var context = "seed=%d rarity=%d".formatted(seed, rarity);
                assertEquals(serial.verdict().label(), shared.verdict().label(), context);
                if (shared.verdict() instanceof Verdict.Failed(var mistake, var _)) {
                    assertEquals(Mistake.Kind.NOT_SYMMETRIC, mistake.kind(), context);
                } else {
                    assertEquals(serial.census().distinct(), shared.census().distinct(), context);
                    assertEquals(serial.symmetry(), shared.symmetry(), context);
                }
                labels.add(serial.verdict().label());
            }
        }
        assertTrue(labels.contains("error") && labels.size() > 1, labels::toString);
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource
    void reductionVisitsOneStatePerOrbitOnManySeeds(Network network) {
        var seeds =
                Sweeps.share(SEEDS, SEEDS + 1500)
                        .filter(seed -> isSmall(team(seed, network, 0)))
                        .filter(seed -> isSmall(team(seed, network, ASYMMETRY_RARITY)))
                        .toArray();
        // More than half of all models are small. A share has only 75, so it needs a wider margin.
        int minimum = Seeds.usesShare() ? 15 : 800;
        assertTrue(seeds.length > minimum, () -> "small=" + seeds.length);
        Sweeps.inParallel(
                LongStream.of(seeds),
                network,
                (_, seed) -> {
                    assertExact(seed, network);
                    var _ = isRejected(seed, network);
                });
    }

    /// Returns whether the model is small enough to apply every permutation to every state.
    private static boolean isSmall(Instance instance) {
        var plan =
                Plan.DEFAULT
                        .withSymmetry(Plan.Symmetry.OFF)
                        .withMaxStates(MAX_STATES)
                        .withWorkers(1);
        return Agreement.check(instance, plan).census().distinct() < MAX_STATES;
    }

    private static Instance team(long seed, Network network, int asymmetryRarity) {
        return team(TEAM, seed, network, asymmetryRarity);
    }

    private static Instance team(Model model, long seed, Network network, int asymmetryRarity) {
        return team(model, seed, network, asymmetryRarity, FaultKind.NONE);
    }

    private static Instance team(
            Model model, long seed, Network network, int asymmetryRarity, FaultKind faultKind) {
        var random = new SplittableRandom(seed);
        int members = 2 + random.nextInt(2);
        var settings =
                Map.of(
                        "faultKind", faultKind.name(),
                        "seed", String.valueOf(seed),
                        "members", String.valueOf(members),
                        "colours", String.valueOf(1 + random.nextInt(3)),
                        "stepsLeft", String.valueOf(members == 2 ? 2 : 1),
                        "asymmetryRarity", String.valueOf(asymmetryRarity),
                        "ghost", String.valueOf(random.nextInt(3) == 0));
        return model.within(settings, Optional.of(network));
    }

    /// The search starts unreduced, then tries symmetry reduction, and falls back to
    /// partial-order reduction if the model is asymmetric.
    @Tag("integration")
    @ParameterizedTest
    @NetworksWithoutConnections
    void automaticallyChosenReductionPreservesVerdict(Network network) {
        // Over an ordered lossy network, partial-order reduction needs the deadlock check off.
        var plans =
                network == Network.ORDERED_LOSSY
                        ? List.of(Plan.DEFAULT, Plan.DEFAULT.withDeadlock(false))
                        : List.of(Plan.DEFAULT);
        var chosen = ConcurrentHashMap.<ChosenReduction>newKeySet();
        Sweeps.inParallel(
                smallSeeds(2 * SEEDS, seed -> teamWithStateClaims(seed, network)),
                network,
                (_, seed) ->
                        plans.forEach(
                                plan -> chosen.add(compareAutomaticSearch(seed, network, plan))));
        assertEquals(EnumSet.allOf(ChosenReduction.class), chosen);
    }

    private static Instance teamWithStateClaims(long seed, Network network) {
        return team(STATE_CLAIMS_ONLY, seed, network, seed % 2 == 0 ? 0 : ASYMMETRY_RARITY);
    }

    enum ChosenReduction {
        NONE,
        SYMMETRY,
        PARTIAL_ORDER
    }

    /// Runs a search that chooses a reduction automatically after 20 states, and asserts that
    /// it agrees with the reference explorer. Returns the chosen reduction.
    private static ChosenReduction compareAutomaticSearch(long seed, Network network, Plan plan) {
        var instance = teamWithStateClaims(seed, network);
        var expected = ReferenceExplorer.explore(instance, plan);
        var report = Agreement.check(instance, plan.withMany(20));
        var found = Findings.of(report);
        var context = "seed=%d network=%s".formatted(seed, network);
        assertEquals(expected.verdict(), found.verdict(), context);
        assertEquals(expected.property(), found.property(), context);
        assertEquals(expected.length(), found.length(), context);
        assertEquals(expected.unreached(), found.unreached(), context);
        new TraceValidator(instance).assertValidTraces(report);
        return report.symmetry().reduced()
                ? ChosenReduction.SYMMETRY
                : report.partialOrder().equals(PartialOrderUse.NONE)
                        ? ChosenReduction.NONE
                        : ChosenReduction.PARTIAL_ORDER;
    }

    private void assertExact(long seed, Network network) {
        assertExact(team(seed, network, 0), seed, "seed=%d network=%s".formatted(seed, network));
    }

    private void assertExactWithFaults(Network network, long seed) {
        assertExact(
                teamWithFaults(seed, network, 0),
                1,
                "faults seed=%d network=%s".formatted(seed, network));
    }

    private void assertExact(Instance instance, long seed, String context) {
        var expected = ReferenceExplorer.explore(instance, Plan.DEFAULT);
        var orbits =
                expected.length().isEmpty() ? Optional.of(Orbits.of(instance)) : Optional.empty();
        for (var report : reports(instance, seed, expected, folder.resolve(context))) {
            var found = Findings.of(report);
            assertEquals(expected.verdict(), found.verdict(), () -> context + report.verdict());
            assertEquals(expected.property(), found.property(), context);
            assertEquals(expected.length(), found.length(), context);
            assertEquals(expected.unreached(), found.unreached(), context);
            new TraceValidator(instance).assertValidTraces(report);
            orbits.ifPresent(it ->
                    assertEquals(
                            it,
                            new Orbits(found.distinct(), found.generated(), found.depth()),
                            context));
        }
    }

    /// Returns the reports of symmetry-reduced searches: one with one worker and
    /// fingerprints, and one with two workers and exact states. Adds one that evaluates steps
    /// directly, and one that keeps switching. For every third seed, adds a
    /// slower search that is interrupted and resumed.
    private static List<Report> reports(
            Instance instance, long seed, Findings expected, Path checkpointFolder) {
        var exact = Storage.DEFAULT.withIdentity(Storage.Identity.EXACT);
        var plan = Plan.DEFAULT.withSymmetry(Plan.Symmetry.ON).withWorkers(1);
        var interrupted = plan.withStorage(seed % 2 == 0 ? exact : Storage.DEFAULT);
        var reports =
                new ArrayList<>(
                        List.of(
                                Agreement.check(instance, plan),
                                Agreement.check(instance, plan.withWorkers(2).withStorage(exact))));
        reports.add(Agreement.check(instance, plan.withOptimizations(Optimizations.DIRECT)));
        reports.add(
                Agreement.check(
                        instance, plan.withWorkers(2).withOptimizations(Optimizations.SWITCHING)));
        if (seed % 3 == 0) {
            reports.add(
                    new SavedSearch(instance, interrupted, expected)
                            .searchWithInterruptions(checkpointFolder, seed));
        }
        return reports;
    }

    /// Returns whether symmetry reduction rejects a randomly generated asymmetric model. If
    /// the model is accepted, asserts that the reduced search is still correct.
    private boolean isRejected(long seed, Network network) {
        var instance = team(seed, network, ASYMMETRY_RARITY);
        var plan = Plan.DEFAULT.withSymmetry(Plan.Symmetry.ON).withWorkers(1);
        var report = Agreement.check(instance, plan);
        if (report.verdict() instanceof Verdict.Failed(var mistake, var _)) {
            assertEquals(Mistake.Kind.NOT_SYMMETRIC, mistake.kind(), mistake::what);
            var directReport =
                    Agreement.check(instance, plan.withOptimizations(Optimizations.DIRECT));
            assertEquals(
                    Mistake.Kind.NOT_SYMMETRIC,
                    assertInstanceOf(Verdict.Failed.class, directReport.verdict())
                            .mistake()
                            .kind());
            return true;
        }
        assertExact(instance, seed, "asymmetric seed=%d network=%s".formatted(seed, network));
        return false;
    }
}
