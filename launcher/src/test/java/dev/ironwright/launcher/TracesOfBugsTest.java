package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.explain.Provenance;
import dev.ironwright.reports.itf.ItfReplay;
import dev.ironwright.reports.overview.TraceReordering;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Tests the reordering of random counterexamples, and the origins of values, on seeded bugs.
class TracesOfBugsTest {
    /// A variant, and any claim.
    private static final List<String> SHALLOW_BUGS =
            List.of(
                    "raft:ignores-the-log LeaderCompleteness",
                    "raft:truncates-always",
                    "paxos:own-value Agreement",
                    "paxos:breaks-promise Agreement",
                    "multi-paxos:forgets-votes Agreement",
                    "viewstamped-replication:any-log",
                    "viewstamped-replication:old-view-number",
                    "pbft:forgets-certificate",
                    "raft:skips-the-check",
                    "raft:commits-unseen",
                    "viewstamped-replication:old-primary",
                    "multi-paxos:any-vote Agreement",
                    "pbft:trusts-primary");

    @Tag("extended")
    @Test
    void reorderingKeepsTheViolationsOfShallowBugs() {
        assertReorderingKeepsViolations(shallowBugs().toList(), 1);
    }

    @Tag("long")
    @Test
    void reorderingKeepsTheViolationsOfAllBugs() {
        var bugs = Stream.concat(SeededBug.readTable("deep.tsv").stream(), shallowBugs());
        assertReorderingKeepsViolations(bugs.toList(), 3);
    }

    @Tag("long")
    @Test
    void faultyStepsAreFoundByFollowingValues() {
        var bugs =
                SeededBug.readTable("tuned.tsv").stream()
                        .filter(it -> List.of("bookkeeping", "guard", "data").contains(it.kind()))
                        .toList();
        int nearCount = 0;
        for (var bug : bugs) {
            var instance = bug.faultyInstance();
            var violation = assertInstanceOf(Verdict.Violated.class, bug.check(instance));
            var provenance = new Provenance(instance, violation.trace(), Assertions::fail);
            int faulty = bug.faultyStateIndex(instance, violation.trace());
            nearCount += linksTo(faulty, provenance, violation.property()) <= 4 ? 1 : 0;
        }
        var result =
                "%d of %d faulty steps are within four links".formatted(nearCount, bugs.size());
        IO.println(result);
        assertTrue(bugs.size() == 12 && nearCount >= 11, result);
    }

    private static Stream<SeededBug> shallowBugs() {
        return SHALLOW_BUGS.stream()
                .map(it -> it.split(" ", -1))
                .map(words ->
                        new SeededBug(
                                words[0],
                                words.length > 1 ? Map.of("claim", words[1]) : Map.of(),
                                "sample",
                                "",
                                "",
                                words[0]));
    }

    /// Returns the number of values to follow from the claim to a step.
    private static int linksTo(int stateIndex, Provenance provenance, String claimName) {
        var values = provenance.conditionsOfClaim(claimName).all();
        for (int links = 1; !values.isEmpty(); links++) {
            var written =
                    values.stream()
                            .map(provenance::writerOf)
                            .filter(it -> it.stateIndex() > 0)
                            .distinct()
                            .toList();
            if (written.stream().anyMatch(it -> it.stateIndex() == stateIndex)) {
                return links;
            }
            values =
                    written.stream()
                            .flatMap(it ->
                                    Stream.concat(
                                            provenance.sourceOf(it).origins().stream(),
                                            provenance
                                                    .conditionsOf(it.stateIndex())
                                                    .all()
                                                    .stream()))
                            .toList();
        }
        return Integer.MAX_VALUE;
    }

    private static void assertReorderingKeepsViolations(List<SeededBug> bugs, int seedCount) {
        int traceCount = 0;
        int reorderedCount = 0;
        for (var bug : bugs) {
            var instance = bug.faultyInstance();
            for (int i = 0; i < seedCount; i++) {
                var report = SeededBug.walk(instance, Seeds.of(300 + i));
                if (report.verdict() instanceof Verdict.Violated found) {
                    var reordered =
                            (Verdict.Violated) TraceReordering.applyTo(instance, report).verdict();
                    assertSameViolation(instance, found, reordered);
                    assertTrue(
                            bug.faultyStateIndex(instance, reordered.trace())
                                    < reordered.trace().length());
                    traceCount++;
                    reorderedCount += reordered.trace().equals(found.trace()) ? 0 : 1;
                }
            }
        }
        assertTrue(traceCount >= SHALLOW_BUGS.size());
        assertTrue(reorderedCount > 0);
    }

    private static void assertSameViolation(
            Instance instance, Verdict.Violated found, Verdict.Violated reordered) {
        var trace = reordered.trace();
        assertEquals(stepsOf(found.trace()), stepsOf(trace));
        assertInstanceOf(
                ItfReplay.ReplayResult.Accepted.class,
                new ItfReplay(instance).replay(TraceTree.of(trace, instance)));
        assertTrue(
                new StateClaims(instance)
                        .violations(trace).stream()
                                .anyMatch(it -> it.property().equals(found.property())));
    }

    private static Map<Step, Long> stepsOf(Trace trace) {
        return trace.transitions().stream()
                .collect(Collectors.groupingBy(Trace.Transition::step, Collectors.counting()));
    }
}
