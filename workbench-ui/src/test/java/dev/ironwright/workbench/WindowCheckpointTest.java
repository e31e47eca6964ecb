package dev.ironwright.workbench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.checkpoint.CheckpointFolder;
import dev.ironwright.workbench.fixtures.ManualExecutors;
import dev.ironwright.workbench.notices.NoticesViewModel;
import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.Settings;
import dev.ironwright.workbench.session.WorkbenchViewModel;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

class WindowCheckpointTest {

    private final NoticesViewModel notices = new NoticesViewModel();
    private final WorkbenchViewModel window =
            new WorkbenchViewModel(
                    BackendServices.production(),
                    Settings.inMemory(),
                    ManualExecutors.immediate(),
                    notices);

    @Tag("integration")
    @Test
    void stoppedSearchResumesFromItsCheckpoint(@TempDir Path folder) {
        useCheckpointFolder(folder.resolve("kept"));
        window.form().options().maxStatesProperty().set("100");
        window.startSearch();
        assertInstanceOf(Verdict.HoldsWithin.class, report().verdict());
        var request = CheckpointFolder.readManifest(folder.resolve("kept")).commandArguments();
        assertEquals(List.of("two-phase-commit", "--max-states", "100"), request);
        window.startSearch();
        assertTrue(report().census().distinct() >= 100);
        assertEquals(List.of(), notices.notices());
    }

    @Tag("integration")
    @Test
    void checkpointOfADifferentSearchIsRejectedAndLeftIntact(@TempDir Path folder) {
        useCheckpointFolder(folder.resolve("kept"));
        window.startSearch();
        assertEquals(288, report().census().distinct());
        window.form().options().maxStatesProperty().set("1");
        window.startSearch();
        assertEquals(288, report().census().distinct(), "nothing was run");
        assertTrue(notices.notices().toString().contains("checkpoint of a different search"));
        assertEquals(
                List.of("two-phase-commit"),
                CheckpointFolder.readManifest(folder.resolve("kept")).commandArguments());
    }

    @Test
    void checkpointNeverOverwritesUnrelatedFiles(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("journal"), "Dear diary");
        useCheckpointFolder(folder);
        window.startSearch();
        assertEquals("Dear diary", Files.readString(folder.resolve("journal")));
        assertTrue(notices.notices().toString().contains("would overwrite the unrelated file"));
    }

    @Test
    void formRejectsCheckpointWithPartialOrderReduction(@TempDir Path folder) {
        useCheckpointFolder(folder.resolve("kept"));
        window.form().options().strategy().partialOrderProperty().set(Plan.PartialOrder.ON);
        assertTrue(window.form().validationError().get().startsWith("checkpoint:"));
    }

    @Test
    void checkpointResumesAfterTheProjectMovesButNotAfterAnInvalidatingEdit(@TempDir Path folder)
            throws IOException {
        var source =
                """
                import dev.ironwright.protocols.*;

                public class Ring implements Protocol<Ring.Bounds> {
                    record Bounds() { int forbidden() { return 99; } }
                    record Host(int n) {}
                    public Setup setup(Bounds bounds) {
                        return new Setup().hosts(Host.class, 1, at -> Outcome.to(new Host(0)));
                    }
                    record Next() implements HostAction<Host> {
                        public Outcome<Host> step(Host self, Local at) {
                            return to(new Host((self.n + 1) % 5));
                        }
                    }
                    record Allowed(At<Host> host, Bounds bounds) implements Invariant {
                        public boolean holds() { return host.state().n != bounds.forbidden(); }
                    }
                }
                """;
        var project = Files.createDirectory(folder.resolve("project"));
        assertInstanceOf(RunState.Finished.class, run(project, source));
        var moved = Files.move(project, folder.resolve("moved"));
        assertInstanceOf(RunState.Finished.class, run(moved, source));
        var edited =
                assertInstanceOf(RunState.Crashed.class, run(moved, source.replace("99", "2")));
        assertTrue(edited.toString().contains("claim Allowed is violated"), edited::toString);
    }

    private RunState run(Path project, String source) throws IOException {
        var opened =
                new WorkbenchViewModel(
                        BackendServices.production(),
                        Settings.inMemory(),
                        ManualExecutors.immediate(),
                        notices);
        opened.open(Files.writeString(project.resolve("Ring.java"), source).toString());
        opened.form()
                .options()
                .strategy()
                .checkpointFolderProperty()
                .set(project.resolve("kept").toString());
        opened.startSearch();
        return opened.searchRun().stateProperty().get();
    }

    private void useCheckpointFolder(Path folder) {
        window.open("two-phase-commit");
        window.form().options().strategy().checkpointFolderProperty().set(folder.toString());
    }

    private Report report() {
        var state = window.searchRun().stateProperty().get();
        return assertInstanceOf(RunState.Finished.class, state, state::toString).report();
    }
}
