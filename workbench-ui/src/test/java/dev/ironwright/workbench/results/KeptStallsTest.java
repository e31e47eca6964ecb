package dev.ironwright.workbench.results;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Progress;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.invariants.liveness.RandomSearchRun;
import dev.ironwright.operations.check.ModelCheck;
import dev.ironwright.operations.simulate.SimulationOptions;
import dev.ironwright.operations.simulate.SimulationRequest;
import dev.ironwright.operations.status.ClaimVerdict;
import dev.ironwright.reports.StallMarks;
import dev.ironwright.workbench.fixtures.ManualExecutors;
import dev.ironwright.workbench.notices.NoticesViewModel;
import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.FileSettings;
import dev.ironwright.workbench.session.WorkbenchViewModel;
import dev.ironwright.workbench.trace.model.DisplayedTrace.TraceOutcome;

import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Follows the stalls of a small model through simulations, searches and restarts.
@Tag("integration")
class KeptStallsTest {
    private static final String GROWING =
            """
            import dev.ironwright.protocols.*;

            public class Retries implements Protocol<Retries.Bounds> {
                record Bounds(@Default("2") @Exploring("9") int lastView) {}
                record Node(boolean jammed, boolean done, int view) {}

                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Node.class, 1, _ -> Outcome.to(new Node(false, false, 0)))
                            .weaklyFair(Retry.class).mayStop();
                }
                record Jam() implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) {
                        return self.jammed || self.done ? skip("is late") : to(new Node(true, false, 0));
                    }
                }
                record Retry(Bounds bounds) implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) {
                        return self.done ? skip("is done") : to(new Node(self.jammed, !self.jammed, self.view + 1));
                    }
                }
                record FewViews(At<Node> node, Bounds bounds) implements Constraint {
                    public boolean holds() { return node.state().view <= bounds.lastView; }
                }
                record Done(At<Node> node) implements Eventually {
                    public boolean holds() { return node.state().done; }
                }
            }
            """;
    private static final String LOOPING = GROWING.replace("self.view + 1", "1 - self.view");
    private static final Optional<StallMarks> AFTER_JAM = Optional.of(new StallMarks(1, List.of()));

    @TempDir Path folder;
    @TempDir Path settingsFolder;
    private final ManualExecutors executors = new ManualExecutors();
    private WorkbenchViewModel window;

    @Test
    void simulatedLassoRefutesItsClaimAndKeepsItsMark() throws IOException {
        start(LOOPING);
        simulate();
        assertEquals(ClaimVerdict.VIOLATED, verdictOfDone());
        assertEquals(AFTER_JAM, window.counterexamples().traces().getFirst().stall());

        start(LOOPING + "// edited");
        var kept = window.counterexamples().entriesProperty().get().getFirst();
        assertEquals("still violates Done", kept.replay().message());
        assertEquals(AFTER_JAM, kept.trace().orElseThrow().stall());
    }

    @Test
    void simulationNamesASkippedClaim() throws IOException {
        start(LOOPING);
        window.analyses().simulationForm().walkCountTextProperty().set("1");
        simulate();
        var lines = window.analyses().simulation().reportLinesProperty().get();
        assertTrue(
                lines.stream().anyMatch(it -> it.text().contains("skipped Done")), lines::toString);
    }

    @Test
    void suspicionDecidesNothingAndIsRestoredWithinTheBounds() throws IOException {
        start(GROWING);
        window.startSearch();
        settle();
        assertEquals(ClaimVerdict.UNKNOWN, verdictOfDone());
        assertEquals(List.of(), window.counterexamples().traces());
        var found = window.bannerTraces().get().getFirst();
        window.openTrace(found);
        window.trace().codeViewModel().setVisible(true);
        window.trace().selectLastState();
        settle();
        var path = window.explore().explorationTree().orElseThrow().activePath();
        assertFalse(path.get(1).isOutOfBounds());
        assertTrue(path.get(2).isOutOfBounds(), "the fair run may leave the bounds");
        assertTrue(window.explore().actionList().countEnabledSteps() > 0);

        start(GROWING);
        var restored = window.bannerTraces().get().getFirst();
        assertEquals(TraceOutcome.SUSPECTED_STALL, restored.outcome());
        assertEquals(AFTER_JAM, restored.stall());
        assertEquals(2, restored.trace().length());
        var stored = (RunState.Restored) window.searchRun().stateProperty().get();
        var warnings = stored.summary().banner().warnings();
        assertTrue(
                warnings.contains("Suspected stall") && warnings.contains("out of luck"), warnings);
    }

    /// Replaces the random search of a check, which depends on timing, and then reports its crash.
    private static LivenessReport checkUntilSuspicion(
            ModelCheck check, Control control, Progress.Listener listener) {
        var options = SimulationOptions.parse(1, Map.of("--max-steps", "1000000"));
        var walks = new Control();
        var result =
                new SimulationRequest(check.instance(), options, Optional.empty())
                        .search(walks, _ -> {}, _ -> walks.stop());
        return check.run(control, listener)
                .withStalls(result.stalls())
                .withRandomSearch(Optional.of(new RandomSearchRun(1, Optional.of("out of luck"))));
    }

    private ClaimVerdict verdictOfDone() {
        return window.claims().rowsProperty().get().stream()
                .filter(it -> it.name().equals("Done"))
                .findFirst()
                .orElseThrow()
                .status()
                .verdict();
    }

    private void simulate() {
        window.analyses().simulationForm().seedTextProperty().set("1");
        window.runActions().simulate();
        settle();
    }

    private void start(String source) throws IOException {
        var file = Files.writeString(folder.resolve("Retries.java"), source);
        var settings =
                new FileSettings(settingsFolder.resolve("window.properties"), Assertions::fail);
        var real = BackendServices.production();
        var services =
                new BackendServices(
                        real.protocolCatalog(),
                        real.modelLoader(),
                        KeptStallsTest::checkUntilSuspicion,
                        real.codeGenerator(),
                        real.explorerFactory(),
                        real.clusterStarter());
        window =
                new WorkbenchViewModel(
                        services, settings, executors.threads(), new NoticesViewModel());
        window.open(file.toString());
        settle();
        assertEquals("", window.notReadyReason(), window.source().diagnosticsProperty()::toString);
    }

    private void settle() {
        while (executors.runBackgroundTasks() + executors.runFxTasks() > 0) {}
        assertEquals(List.of(), executors.failures());
    }
}
