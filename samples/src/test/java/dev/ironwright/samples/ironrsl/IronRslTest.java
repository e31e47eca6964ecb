package dev.ironwright.samples.ironrsl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.Checker;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.loader.Library;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.Variant;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Checks IronRSL's state counts under several bounds, and that every feature is exercised.
class IronRslTest {
    /// Checks the state counts. The variant tests check each configuration's goals.
    @Tag("long")
    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    batches,      15208
                    truncation,   27573
                    view-change,  21652
                    cached-reply,  1223
                    round-robin,  17844
                    key-value,    51970
                    executed-twice, 81986
                    no-op,         679324
                    state-transfer, 1803102
                    """)
    void configurationHoldsWithExpectedStateCount(String configuration, long distinct) {
        var report = check(configuration);
        assertInstanceOf(Verdict.Holds.class, report.verdict());
        assertEquals(distinct, report.census().distinct());
    }

    @Tag("long")
    @Test
    void allClaimsHoldWithinDefaultBounds() {
        var report = check(Model.of(IronRsl.class), Map.of());
        assertInstanceOf(Verdict.Holds.class, report.verdict());
        assertEquals(86_350, report.census().distinct());
    }

    /// This bug takes the longest to find, so its variant file has no expected verdict.
    @Tag("long")
    @Test
    void bugThatOverstatesReplicaProgressViolatesTheStateTransferInvariant() {
        var violated = assertInstanceOf(Verdict.Violated.class, check("overstates").verdict());
        assertEquals("TransferredStateAlwaysValid", violated.property());
        assertEquals(39, violated.trace().length());
    }

    /// A lemma fails no later than the refinement, so only the refinement is checked here.
    @Tag("extended")
    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    large-batch,    3, 12
                    same-number,    2, 10
                    """)
    void seededBugViolatesRefinement(String bug, String requests, int length) {
        var loaded = Loader.load("iron-rsl:" + bug);
        var settings = new HashMap<>(loaded.variant().orElseThrow().settings());
        settings.putAll(Map.of("requests", requests, "laterContacts", "0,1"));
        var verdict = check(loaded.model().claiming(List.of("RefinesRslSpec")), settings).verdict();
        var violated = assertInstanceOf(Verdict.Violated.class, verdict);
        assertEquals("RefinesRslSpec", violated.property());
        assertEquals(length, violated.trace().length());
    }

    @Tag("extended")
    @ParameterizedTest
    @ValueSource(strings = {"reverses-batch", "forgets-the-state", "wrong-client"})
    void seededBugSendsAReplyThatTheSpecificationForbids(String bug) {
        var loaded = Loader.load("iron-rsl:" + bug);
        var model = loaded.model().claiming(List.of("ReplySentIsAllowed"));

        var verdict = check(model, loaded.variant().orElseThrow().settings()).verdict();

        assertEquals(
                "ReplySentIsAllowed", assertInstanceOf(Verdict.Violated.class, verdict).property());
    }

    @Tag("long")
    @Test
    void bugThatBreaksAPaxosPromiseViolatesRefinementWithALongCounterexample() {
        seededBugViolatesRefinement("breaks-promise", "2", 30);
    }

    @Test
    void everySeededBugChangesAtMostFourLines() {
        var bugs = variants().filter(Variant::isSeededBug).toList();
        assertTrue(bugs.size() >= 10, bugs::toString);
        for (var bug : bugs) {
            long changedLines =
                    bug.hunks().stream().mapToLong(hunk -> hunk.newLines().size()).sum();
            assertTrue(changedLines <= 4, bug::name);
        }
    }

    /// IronFleet's CanonicalizeBallot, on which its inductions over ballots rest.
    @Test
    void successiveBallotsAreOrderedAndNumberedConsecutively() {
        var ballots =
                Stream.iterate(new Ballot(0, 0), ballot -> ballot.successor(3)).limit(9).toList();
        for (int i = 0; i < ballots.size(); i++) {
            assertEquals(i, ballots.get(i).toViewNumber(3));
            for (int j = 0; j < ballots.size(); j++) {
                assertEquals(i < j, ballots.get(i).isBefore(ballots.get(j)));
            }
        }
    }

    @Test
    void replyCacheUpdateNondeterministicallyKeepsOldReplyNewReplyOrNeither() {
        var client = new HostId("client", 0);
        var oldReply = new Reply(client, 1, "1");
        var newReply = new Reply(client, 2, "2");
        var cache = ReplyCache.EMPTY.withReplies(List.of(oldReply));
        assertEquals(
                Set.of(ReplyCache.EMPTY, cache, ReplyCache.EMPTY.withReplies(List.of(newReply))),
                Set.copyOf(cache.possibleUpdates(List.of(newReply))));
    }

    /// With checkpoints 3, 1 and 2, a quorum of two replicas has reached slot 2.
    @Test
    void secondHighestOfThreeReportedCheckpointsIsTheMiddleOne() {
        var acceptor = new Acceptor(new Ballot(0, 0), Map.of(), List.of(3L, 1L, 2L), 0);
        assertEquals(2, acceptor.nthHighestCheckpoint(2));
    }

    @Test
    void everyGoalIsCheckedBySomeConfiguration() {
        var checkedGoals =
                variants().flatMap(it -> it.goals().stream()).collect(Collectors.toSet());
        var goals =
                Stream.of(Goals.class.getDeclaredClasses())
                        .map(Class::getSimpleName)
                        .collect(Collectors.toSet());
        assertEquals(goals, checkedGoals);
    }

    private static Stream<Variant> variants() {
        return Library.builtIn().entry("iron-rsl").orElseThrow().variants().stream();
    }

    private static Report check(String configuration) {
        var loaded = Loader.load("iron-rsl:" + configuration);
        return check(loaded.model(), loaded.variant().orElseThrow().settings());
    }

    private static Report check(Model model, Map<String, String> settings) {
        var instance = model.within(settings, Optional.empty());
        return Checker.check(instance, Plan.DEFAULT, new Control(), Progress.Listener.SILENT);
    }
}
