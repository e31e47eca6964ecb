package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.Resources;
import com.google.errorprone.annotations.CanIgnoreReturnValue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.WalkPlan;
import dev.ironwright.explorer.internal.simulation.RandomSearch;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.internal.random.RandomSearches;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.explain.Provenance;
import dev.ironwright.reports.itf.ItfReplay;
import dev.ironwright.reports.overview.TraceOverview;
import dev.ironwright.reports.overview.TraceReordering;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Tests that the chains of random counterexamples are short, and include the faulty step: the first
/// one that the corrected model rejects.
class OverviewOfBugsTest {

    /// A variant, its claim or `*`, and any bounds.
    private static final List<String> DEEP_BUGS =
            List.of(
                    "vr-state-transfer:truncates-early * lastView=3",
                    "raft-membership:changes-too-early *",
                    "zyzzyva:prefers-certificate *",
                    "raft:counts-old-entries LeaderCompleteness candidates= entries=2",
                    "paxos:oldest-vote Agreement acceptors=5 proposers=3 lastBallot=4",
                    "viewstamped-replication:longest-log CommittedSurvives requests=2 lastView=3"
                            + " crashes=1");

    private static final List<String> SHALLOW_BUGS =
            List.of(
                    "raft:ignores-the-log LeaderCompleteness",
                    "raft:truncates-always *",
                    "paxos:own-value Agreement",
                    "paxos:breaks-promise Agreement",
                    "multi-paxos:forgets-votes Agreement",
                    "viewstamped-replication:any-log *",
                    "viewstamped-replication:old-view-number *",
                    "pbft:forgets-certificate *",
                    "raft:skips-the-check *",
                    "raft:commits-unseen *",
                    "viewstamped-replication:old-primary *",
                    "multi-paxos:any-vote Agreement",
                    "pbft:trusts-primary *");

    private int traceCount;
    private int hitCount;
    private int reorderedCount;
    private int stepCount;
    private int chainStepCount;

    @Tag("integration")
    @Test
    void overviewsOfShallowBugsIncludeTheFaultyStep() {
        SHALLOW_BUGS.forEach(bug -> measure(bug, 1));
        assertMostAreIncluded();
    }

    @Tag("long")
    @Test
    void overviewsOfAllBugsIncludeTheFaultyStep() {
        Stream.concat(DEEP_BUGS.stream(), SHALLOW_BUGS.stream()).forEach(bug -> measure(bug, 3));
        assertMostAreIncluded();
    }

    /// These bugs were written without knowledge of the chain's rules, and must not be tuned on.
    @Tag("long")
    @Test
    void heldOutBugsAreFoundByFollowingValues() throws IOException {
        int nearCount = 0;
        for (var line : resource("bugs.tsv").lines().skip(1).toList()) {
            var columns = List.of(line.split("\t", -1));
            var fileName = columns.getFirst() + ".java";
            var source = resource(fileName);
            var instance = instanceOf(fileName, source.replace(columns.get(2), columns.get(3)));
            var plan = Plan.DEFAULT.withWorkers(1);
            var report = Checker.check(instance, plan, new Control(), Progress.Listener.SILENT);
            var violation = assertInstanceOf(Verdict.Violated.class, report.verdict());
            int faulty = count(line, instance, instanceOf(fileName, source), violation);
            int clicks =
                    linksTo(
                            faulty,
                            new Provenance(instance, violation.trace(), Assertions::fail),
                            violation.property());
            IO.println(
                    "%s: step %d of %d, %d links"
                            .formatted(
                                    columns.getLast(),
                                    faulty,
                                    violation.trace().length() - 1,
                                    clicks));
            nearCount += clicks <= 4 ? 1 : 0;
        }
        var result =
                "%d of %d chains include the faulty step, and %d are within four links; %d of %d steps are in them"
                        .formatted(hitCount, traceCount, nearCount, chainStepCount, stepCount);
        IO.println(result);
        assertTrue(hitCount >= 5 && nearCount >= 11, result);
    }

    private static String resource(String name) throws IOException {
        return Resources.toString(
                Resources.getResource(OverviewOfBugsTest.class, "overview/" + name),
                StandardCharsets.UTF_8);
    }

    private static Instance instanceOf(String fileName, String source) {
        return Loader.compile(List.of(new SourceFile(fileName, source)))
                .model()
                .within(Map.of(), Optional.empty());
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

    private void assertMostAreIncluded() {
        var result =
                "%d of %d chains include the faulty step; %d of %d steps are in them"
                        .formatted(hitCount, traceCount, chainStepCount, stepCount);
        IO.println(result);
        assertTrue(traceCount >= SHALLOW_BUGS.size() && 5 * hitCount >= 4 * traceCount, result);
        assertTrue(reorderedCount > 0);
    }

    private void measure(String bug, int seedCount) {
        var words = List.of(bug.split(" ", -1));
        var loaded = Loader.load(words.getFirst());
        var bounds = new HashMap<>(loaded.variant().orElseThrow().settings());
        words.stream().skip(2).map(it -> it.split("=", 2)).forEach(it -> bounds.put(it[0], it[1]));
        var model =
                words.get(1).equals("*")
                        ? loaded.model()
                        : loaded.model().claiming(words.subList(1, 2));
        var instance = model.within(bounds, Optional.empty());
        var corrected = Loader.load(model.name()).model().within(bounds, Optional.empty());
        var plan = Plan.DEFAULT.withWorkers(1).withDeadlock(false);
        for (int i = 0; i < seedCount; i++) {
            var options =
                    new RandomSearch.Options(Seeds.of(300 + i), 3_000_000, WalkPlan.Choice.GUIDED);
            var report =
                    RandomSearches.of(instance, Optional.empty())
                            .run(options, plan, new Control(), _ -> {});
            if (report.verdict() instanceof Verdict.Violated found) {
                var reordered =
                        (Verdict.Violated) TraceReordering.applyTo(instance, report).verdict();
                assertSameViolation(instance, found, reordered);
                count(bug, instance, corrected, reordered);
            }
        }
    }

    private void assertSameViolation(
            Instance instance, Verdict.Violated found, Verdict.Violated reordered) {
        var trace = reordered.trace();
        reorderedCount += trace.equals(found.trace()) ? 0 : 1;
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

    /// Returns the state after the faulty step.
    @CanIgnoreReturnValue
    private int count(
            String bug, Instance instance, Instance corrected, Verdict.Violated violation) {
        var trace = violation.trace();
        var overview =
                TraceOverview.of(
                        new TraceOverview.Subject(
                                instance,
                                trace,
                                Optional.of(violation.property()),
                                OptionalInt.empty()));
        var replay = new ItfReplay(corrected).replay(TraceTree.of(trace, instance));
        int faulty =
                assertInstanceOf(ItfReplay.ReplayResult.Rejected.class, replay)
                        .acceptedPrefix()
                        .length();
        int steps = trace.transitions().size();
        assertTrue(
                steps < TraceOverview.MIN_FOLDED_STEPS || 2 * overview.chain().size() <= steps,
                bug);
        traceCount++;
        stepCount += steps;
        chainStepCount += overview.chain().size();
        if (overview.rows().get(faulty).link().isPresent()) {
            hitCount++;
        } else {
            IO.println("The faulty step is not in the chain: " + bug);
        }
        return faulty;
    }
}
