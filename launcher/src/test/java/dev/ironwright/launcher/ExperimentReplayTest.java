package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.Checker;
import dev.ironwright.operations.code.ExperimentReplay;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.itf.ItfReplay;
import dev.ironwright.reports.suspects.Suspects;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Optional;

/// Tests the replay of a counterexample under the experiments of its suspects.
@Tag("integration")
class ExperimentReplayTest {

    @Test
    void replayIsAnExecutionWithoutForbiddenSteps() {
        var loaded = Loader.load("paxos:forgets-vote");
        var instance =
                loaded.model().within(loaded.variant().orElseThrow().settings(), Optional.empty());
        var report =
                Checker.check(
                        instance,
                        Plan.DEFAULT.withWorkers(1),
                        new Control(),
                        Progress.Listener.SILENT);
        var violation = assertInstanceOf(Verdict.Violated.class, report.verdict());
        var trace = violation.trace();
        var replays = new ArrayList<ExperimentReplay>();
        for (var suspect :
                Suspects.find(instance, trace, violation.property(), new Control()).ranked()) {
            var replay = ExperimentReplay.of(suspect.experiment(), instance, trace).orElseThrow();
            replays.add(replay);
            assertEquals(suspect.stateIndex(), replay.forbiddenIndex());
            assertEquals(trace.length() - 1 - replay.laterOmittedCount(), replay.trace().length());
            assertEquals(Optional.empty(), replay.violatedClaim());
            assertInstanceOf(
                    ItfReplay.ReplayResult.Accepted.class,
                    new ItfReplay(instance).replay(TraceTree.of(replay.trace(), instance)));
            assertEquals(
                    Optional.empty(),
                    ExperimentReplay.of(suspect.experiment(), instance, replay.trace()));
        }
        // Later steps remain if they are independent of the forbidden one, and vanish otherwise.
        assertTrue(replays.stream().anyMatch(it -> it.trace().length() > it.forbiddenIndex()));
        assertTrue(replays.stream().anyMatch(it -> it.describe().contains("also removes")));
    }
}
