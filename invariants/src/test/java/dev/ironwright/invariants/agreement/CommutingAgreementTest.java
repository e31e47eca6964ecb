package dev.ironwright.invariants.agreement;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.reference.NetworksWithoutConnections;
import dev.ironwright.explorer.reference.RandomProtocol;
import dev.ironwright.explorer.search.SleepSets;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.invariants.fixtures.QuickSeeds;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.StepInvariant;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/// Tests on random message-passing protocols that sleep sets preserve every state and its
/// depth.
class CommutingAgreementTest {

    private static final int SEEDS = 10;
    private static final Model FULL_MODEL = Model.of(RandomProtocol.class);

    @Tag("integration")
    @ParameterizedTest
    @NetworksWithoutConnections
    void searchWithSleepSetsStillVisitsEveryState(Network network) {
        Sweeps.inParallel(Sweeps.range(0, SEEDS), network, CommutingAgreementTest::assertAgreement);
    }

    @Tag("integration")
    @ParameterizedTest
    @NetworksWithoutConnections
    void resultsAreEqualWithAndWithoutSleepSets(Network network) {
        Sweeps.inParallel(
                Sweeps.range(0, SEEDS),
                network,
                (it, seed) -> Agreement.inEveryMode(instance(seed, it), plan(seed)));
    }

    @ParameterizedTest
    @CsvSource({
        "UNORDERED_DUPLICATING, 2 5 7",
        "UNORDERED, 5 6 19",
        "UNORDERED_LOSSY, 6 19 43",
        "ORDERED, 5 23 25",
        "ORDERED_LOSSY, 12 19 23"
    })
    void sleepSetsPreserveEveryStateOnSelectedSeeds(Network network, String seeds) {
        Sweeps.inParallel(
                Sweeps.fixed(seeds),
                network,
                (_, seed) -> {
                    var instance = instance(seed, network);
                    assertTrue(new SleepSets(new Tables(instance)).isApplicable());
                    assertTrue(instance.hosts().size() > 1);
                    assertTrue(
                            Agreement.inEveryMode(instance, plan(seed)).distinct()
                                    >= QuickSeeds.MIN_STATES);
                });
    }

    @Tag("long")
    @ParameterizedTest
    @NetworksWithoutConnections
    void sleepSetsPreserveEveryStateOnManySeeds(Network network) {
        Sweeps.inParallel(
                Sweeps.share(SEEDS, SEEDS + 2000),
                network,
                CommutingAgreementTest::assertAgreement);
    }

    private static void assertAgreement(Network network, long seed) {
        var instance = instance(seed, network);
        assertTrue(new SleepSets(new Tables(instance)).isApplicable());
        Agreement.on(instance, plan(seed));
    }

    /// Returns a plan with a depth limit, because these models have no constraint and may be
    /// infinite.
    private static Plan plan(long seed) {
        var random = new SplittableRandom(~seed);
        return Plan.DEFAULT.withDeadlock(random.nextBoolean()).withMaxDepth(2 + random.nextInt(5));
    }

    private static Instance instance(long seed, Network network) {
        var random = new SplittableRandom(seed);
        var bounds =
                Map.of(
                        "seed",
                        String.valueOf(seed),
                        "walkers",
                        String.valueOf(1 + random.nextInt(3)),
                        "keepers",
                        String.valueOf(random.nextInt(3)),
                        "crowd",
                        "1",
                        "rarity",
                        random.nextBoolean() ? "100" : "1000000",
                        "ordered",
                        String.valueOf(network.ordered()),
                        "shared",
                        "false",
                        "ghost",
                        "false");
        var model =
                new Model(
                        FULL_MODEL.type(),
                        FULL_MODEL.bounds(),
                        FULL_MODEL.actions().stream()
                                .filter(action -> allowsSleepSets(action, network))
                                .filter(_ -> random.nextInt(5) > 0)
                                .toList(),
                        FULL_MODEL.claims().stream()
                                .filter(CommutingAgreementTest::isLocalStateClaim)
                                .filter(_ -> random.nextBoolean())
                                .toList());
        return model.within(bounds, Optional.of(network));
    }

    private static boolean allowsSleepSets(ActionType action, Network network) {
        return action.shared().isEmpty()
                && !PairAction.class.isAssignableFrom(action.record())
                && (!network.consumes() || !ReadInbox.class.isAssignableFrom(action.record()));
    }

    private static boolean isLocalStateClaim(ClaimType claim) {
        return !Constraint.class.isAssignableFrom(claim.record())
                && !StepInvariant.class.isAssignableFrom(claim.record())
                && claim.components().stream()
                        .noneMatch(component ->
                                component.equals(
                                                new Component.SharedVariables(
                                                        RandomProtocol.Board.class))
                                        || component.equals(
                                                new Component.GhostVariables(
                                                        RandomProtocol.Watch.class)));
    }
}
