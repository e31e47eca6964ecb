package dev.ironwright.workbench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.loader.ModelJar;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.reports.Severity;
import dev.ironwright.workbench.fixtures.ManualExecutors;
import dev.ironwright.workbench.notices.NoticesViewModel;
import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.Settings;
import dev.ironwright.workbench.session.WorkbenchViewModel;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The window's commands use the files as they are now, without waiting for a poll.
@Tag("integration")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "replaces an open jar")
class ChangedInputsTest {
    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            public class Ring implements Protocol<Ring.Bounds> {
                record Bounds() {}
                record Host(int n) {}
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Host.class, 1, at -> Outcome.to(new Host(0)));
                }
                record Next() implements HostAction<Host> {
                    public Outcome<Host> step(Host self, Local at) {
                        return to(new Host((self.n + 1) % lib.Size.get()));
                    }
                }
                record Small(At<Host> host) implements Invariant {
                    public boolean holds() { return host.state().n < 5; }
                }
            }
            """;

    private static final String FALSE_CLAIM =
            """
            import dev.ironwright.protocols.*;
            record StaysZero(At<Ring.Host> host) implements Invariant {
                public boolean holds() { return host.state().n() == 0; }
            }
            """;

    @TempDir Path folder;
    private WorkbenchViewModel window;

    @BeforeEach
    void checkTheModel() throws IOException {
        window =
                new WorkbenchViewModel(
                        BackendServices.production(List.of(buildLibrary(5))),
                        Settings.inMemory(),
                        ManualExecutors.immediate(),
                        new NoticesViewModel());
        window.open(Files.writeString(folder.resolve("Ring.java"), MODEL).toString());
        assertInstanceOf(Verdict.Holds.class, search());
    }

    @Test
    void searchFollowsAnAddedAndDeletedFile() throws IOException {
        var claims = Files.writeString(folder.resolve("Claims.java"), FALSE_CLAIM);
        assertInstanceOf(Verdict.Violated.class, search());
        Files.delete(claims);
        assertInstanceOf(Verdict.Holds.class, search());
    }

    @Test
    void checkingAllClaimsIncludesAnAddedOne() throws IOException {
        Files.writeString(folder.resolve("Claims.java"), FALSE_CLAIM);
        window.claimActions().checkAllClaims();
        var failedClaims =
                window.claims().rowsProperty().get().stream()
                        .filter(row -> row.status().verdict().isFailure());
        assertEquals(List.of("StaysZero"), failedClaims.map(row -> row.name()).toList());
    }

    @Test
    void rebuiltLibraryOutdatesTheResult() throws IOException {
        buildLibrary(10);
        window.source().pollForChanges();
        assertTrue(window.searchRun().resultOutdatedProperty().get());
        assertInstanceOf(Verdict.Violated.class, search());
    }

    @Test
    void rebuiltLibraryChangesTheFingerprintOfStoredResults() throws IOException {
        var searched = finishedRun().configuredModel().loadedModel();
        window.source().saveAndCompile();
        assertTrue(window.searchResults().isCompiledVersion(searched));
        buildLibrary(10);
        window.source().saveAndCompile();
        assertFalse(window.searchResults().isCompiledVersion(searched));
    }

    @Test
    void searchWithoutOptimizationsReloadsThePlainClasses() {
        for (boolean disabled : List.of(true, false)) {
            window.form().options().strategy().optimizationsDisabledProperty().set(disabled);
            assertInstanceOf(Verdict.Holds.class, search());
            var bounds = finishedRun().report().instance().bounds();
            assertEquals(disabled, bounds.getClass().getDeclaredFields().length == 0);
        }
    }

    @Test
    void passingSearchShowsTheWarningAboutAVacuousClaim() throws IOException {
        Files.writeString(
                folder.resolve("Claims.java"),
                """
                import dev.ironwright.protocols.*;
                record Never(At<Ring.Host> host) implements Conjunction {
                    public java.util.List<Part> parts() {
                        return java.util.List.of(implies("large", host.state().n() > 9, () -> false));
                    }
                }
                """);
        assertInstanceOf(Verdict.Holds.class, search());
        var result = window.searchRun().lastReportProperty().get().orElseThrow();
        var summary = finishedRun().configuredModel().summaryOf(result);
        assertEquals(Severity.CAUTION, summary.conclusion().getFirst().severity());
        var warnings = summary.warnings().toString();
        assertTrue(warnings.contains("Never") && warnings.contains("vacuous"), warnings);
    }

    private RunState.Finished finishedRun() {
        return assertInstanceOf(RunState.Finished.class, window.searchRun().stateProperty().get());
    }

    private Verdict search() {
        window.startSearch();
        assertFalse(window.searchRun().resultOutdatedProperty().get());
        return finishedRun().report().verdict();
    }

    private Path buildLibrary(int size) throws IOException {
        var source =
                "package lib; public class Size { public static int get() { return %d; } }"
                        .formatted(size);
        var jar = folder.resolve("size.jar");
        try (var out = Files.newOutputStream(jar)) {
            ModelJar.write(List.of(new SourceFile("Size.java", source)), out);
        }
        return jar;
    }
}
