package dev.ironwright.samples.ironkv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import com.google.common.base.Splitter;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Coverage.ActionCoverage;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.Checker;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Checks IronKV's state counts under several bounds, and that every feature is exercised.
@Tag("extended")
class IronKvTest {

    @Test
    void variantThatOnlyChangesSettingsUsesThePrecompiledModelClass() {
        var loaded = Loader.load("iron-kv:large");
        assertEquals(IronKv.class, loaded.model().type());
        assertEquals("iron-kv:large", loaded.name());
        assertEquals("large", loaded.variant().orElseThrow().name());
    }

    @Tag("long")
    @Test
    void allClaimsHoldWithinDefaultBounds() {
        var report = check(Model.of(IronKv.class), Map.of());
        assertInstanceOf(Verdict.Holds.class, report.verdict());
        assertEquals(76_861, report.census().distinct());
        assertEquals(
                List.of("Call", "Forge", "LoseHost", "Retry", "Route", "TimeoutReceive"),
                neverEnabled(report));
    }

    /// Each goal is listed with the number of steps in its shortest trace.
    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    repeated-deliveries, DuplicateDelegateIsHarmless=9 AckCoversSeveral=10 DelegateIsSentAgain=4
                    full-host,           HostIsFull=5
                    no-numbers-left,     SeqnosAreExhausted=6
                    careless,            ForgedDelegateIsIgnored=3
                    """)
    void goalsAreReachedInExpectedNumberOfSteps(String configuration, String goals) {
        var loaded = Loader.load("iron-kv:" + configuration);
        var report = check(loaded.model(), loaded.variant().orElseThrow().settings());
        var expected = Splitter.on(' ').withKeyValueSeparator('=').split(goals);
        expected.forEach((goal, steps) ->
                assertEquals(Integer.parseInt(steps), report.goals().get(goal).length() - 1, goal));
    }

    @Tag("long")
    @Test
    void threeHostVariantReachesItsKeySharingAndRangeMoveGoals() {
        goalsAreReachedInExpectedNumberOfSteps("three-hosts", "RangeMovesTwice=10 KeysAreShared=5");
    }

    /// The variant's description predicts two owners once a range has moved away and back.
    @Test
    void acceptingDelegateMessageTwiceGivesKeyTwoOwners() {
        var loaded = Loader.load("iron-kv:takes-a-delegate-twice");
        var model = loaded.model().claiming(List.of("EachKeyClaimedInExactlyOnePlace"));
        var verdict = check(model, loaded.variant().orElseThrow().settings()).verdict();
        assertEquals(10, verdict.counterexample().orElseThrow().length());
    }

    @Test
    void roundRobinVariantHoldsAndOnlyDisabledFeaturesAreNeverEnabled() {
        var loaded = Loader.load("iron-kv:round-robin");
        var report = check(loaded.model(), loaded.variant().orElseThrow().settings());
        assertInstanceOf(Verdict.Holds.class, report.verdict());
        assertEquals(
                List.of("Call", "Forge", "LoseHost", "RequestGet", "Retry", "Route"),
                neverEnabled(report));
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    shards=2 acks=false,                    491386
                    hosts=3 gets=0,                          17182
                    clients=2 gets=0 acks=false,            153147
                    careless=true forgeries=1 clients=0 shards=2, 109271
                    sets=2,                                1051621
                    shards=2,                              2155579
                    """)
    void allClaimsHoldWithinLargerBounds(String settings, long distinct) {
        var report =
                check(
                        Model.of(IronKv.class),
                        Splitter.on(' ').withKeyValueSeparator('=').split(settings));
        assertInstanceOf(Verdict.Holds.class, report.verdict());
        assertEquals(distinct, report.census().distinct());
    }

    private static List<String> neverEnabled(Report report) {
        return report.coverage().actions().stream()
                .filter(action -> action.enabled() == 0)
                .map(ActionCoverage::action)
                .toList();
    }

    private static Report check(Model model, Map<String, String> settings) {
        return Checker.check(
                model.within(settings, Optional.empty()),
                Plan.DEFAULT,
                new Control(),
                Progress.Listener.SILENT);
    }
}
