package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.WalkPlan;
import dev.ironwright.explorer.WalkReport;
import dev.ironwright.explorer.internal.simulation.RandomSearch;
import dev.ironwright.invariants.internal.random.RandomSearches;
import dev.ironwright.invariants.scenario.ReplayResult;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioReplayer;
import dev.ironwright.protocols.loader.Library;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Tests the samples that correct a published bug. The bugs are too deep for an exhaustive search,
/// so their variants have no `expect:` line, and these tests replay counterexamples instead.
class PublishedBugsTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    vr-state-transfer | CommittedAgree     | 17 | already has this operation
                    raft-membership   | LeaderCompleteness |  5 | has committed no entry of its term
                    zyzzyva           | Agreement          | 17 | no quorum allows this value
                    """)
    void correctionRejectsThePublishedCounterexample(
            String sample, String claim, int steps, String reason) {
        var file = Library.builtIn().entry(sample).orElseThrow().scenarios().getFirst();
        var scenario = Scenario.parse(file.name(), file.text());
        var published = Loader.load(scenario.modelName());
        var settings = published.variant().orElseThrow().settings();
        assertViolates(
                claim,
                new ScenarioReplayer(scenario.instantiate(published.model(), settings))
                        .replay(scenario));

        var corrected = scenario.instantiate(Loader.load(sample).model(), settings);
        var replay = new ScenarioReplayer(corrected).replay(scenario);
        var stop = replay.earlyStop().orElseThrow();
        assertEquals(List.of(), replay.unexpectedViolations());
        assertEquals(steps, stop.stepCount());
        assertTrue(stop.reason().contains(reason), stop::reason);
    }

    /// The published counterexample has one more view than the variant's bounds.
    @Tag("extended")
    @Test
    void stateTransferLosesAnOperationWithinTheBoundsOfItsVariant() {
        assertViolates(
                "CommittedAgree",
                replay(
                        "vr-state-transfer:truncates-early",
                        """
                        replica0: Request(operation=a)
                        replica2: OnPrepare <- replica0 Prepare
                        replica0: OnPrepareOk <- replica2 PrepareOk
                        replica0: Request(operation=b)
                        replica1: Timeout
                        replica0: OnStartViewChange <- replica1 StartViewChange
                        replica1: OnStartViewChange <- replica0 StartViewChange
                        replica1: OnDoViewChange <- replica0 DoViewChange
                        replica1: OnDoViewChange <- replica1 DoViewChange
                        replica1: Request(operation=c)
                        replica2: AskForState <- replica1 Prepare
                        replica0: Timeout
                        replica2: OnStartViewChange <- replica0 StartViewChange[view=2]
                        replica0: OnStartViewChange <- replica2 StartViewChange
                        replica2: OnDoViewChange <- replica0 DoViewChange
                        replica2: OnDoViewChange <- replica2 DoViewChange
                        replica2: Request(operation=b)
                        check: violates CommittedAgree
                        """));
    }

    /// The published scenario adds a fifth server, while the variant's bounds have four.
    @Test
    void twoRemovalsHaveDisjointQuorumsWithinTheBoundsOfTheirVariant() {
        assertViolates(
                "LeaderCompleteness",
                replay(
                        "raft-membership:changes-too-early",
                        """
                        server0: Timeout
                        server2: OnRequestVote <- server0 RequestVote
                        server1: OnRequestVote <- server0 RequestVote
                        server0: OnVote <- server1 Vote
                        server0: OnVote <- server2 Vote
                        server0: AddOrRemove(server=server1)
                        server1: Timeout
                        server2: OnRequestVote <- server1 RequestVote
                        server3: OnRequestVote <- server1 RequestVote
                        server1: OnVote <- server2 Vote
                        server1: OnVote <- server3 Vote
                        server1: AddOrRemove(server=server0)
                        server1: Replicate
                        server2: OnAppend <- server1 Append
                        server1: OnAppended <- server2 Appended
                        server0: OnRequestVote <- server1 RequestVote
                        server0: Timeout
                        server3: OnRequestVote <- server0 RequestVote[term=3]
                        server0: OnVote <- server3 Vote
                        check: violates LeaderCompleteness
                        """));
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource({
        "vr-state-transfer, 100520",
        "raft-membership, 101948",
        "raft-pre-vote, 12004",
        "zyzzyva, 23600"
    })
    void correctedSampleHoldsAndReachesItsGoals(String sample, long states) {
        var instance = Loader.load(sample).model().within(Map.of(), Optional.empty());
        var report = SeededBugsTest.check(instance, Plan.DEFAULT);
        assertEquals("holds", report.verdict().label());
        assertEquals(states, report.census().distinct());
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource({
        "vr-state-transfer, truncates-early",
        "raft-membership, changes-too-early",
        "zyzzyva, prefers-certificate"
    })
    void randomSearchFindsTheBugButNotInItsCorrection(String sample, String variant) {
        var published = Loader.load(sample + ":" + variant);
        var settings = published.variant().orElseThrow().settings();
        var found = searchAtRandom(published.model().within(settings, Optional.empty()), 2_000_000);
        assertEquals("violated", found.verdict().label());
        var corrected = Loader.load(sample).model().within(settings, Optional.empty());
        assertEquals(
                "holds-within",
                searchAtRandom(corrected, 2 * found.lengths().steps()).verdict().label());
    }

    private static WalkReport searchAtRandom(Instance instance, long steps) {
        var options = new RandomSearch.Options(Seeds.of(1), steps, WalkPlan.Choice.GUIDED);
        return RandomSearches.of(instance, Optional.empty())
                .run(options, Plan.DEFAULT, new Control(), _ -> {});
    }

    private static ReplayResult replay(String variant, String steps) {
        var loaded = Loader.load(variant);
        var scenario =
                Scenario.parse("bug.scenario", "A bug\n\nmodel: " + variant + "\n\n" + steps);
        var settings = loaded.variant().orElseThrow().settings();
        return new ScenarioReplayer(scenario.instantiate(loaded.model(), settings))
                .replay(scenario);
    }

    private static void assertViolates(String claim, ReplayResult replay) {
        assertEquals(List.of(), replay.failureMessages());
        assertTrue(
                replay.checkResults().stream()
                        .anyMatch(it -> it.line().toString().equals("check: violates " + claim)));
    }
}
