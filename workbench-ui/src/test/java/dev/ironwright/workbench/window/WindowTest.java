package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.workbench.fixtures.Relays;
import dev.ironwright.workbench.library.LibraryItem;
import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.source.CompilationState;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.theme.Theme;
import dev.ironwright.workbench.trace.detail.StepCodeLocation;

import javafx.scene.control.TreeView;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// End-to-end tests of opening, editing and checking models, with screenshots.
@Tag("integration")
class WindowTest {

    static void awaitValues(OpenWindow window) {
        window.until(
                "the values",
                () ->
                        window.shows("#step-code .note-line")
                                && window.shows("#claim-code .note-line"));
    }

    static void awaitGeneratedPath(OpenWindow window) {
        window.until(
                "the generated path", () -> !window.all("#generated-code .path-taken").isEmpty());
        assertEquals("proved equal", window.text("#generated-code-status"));
    }

    static void awaitGeneratedCode(OpenWindow window) {
        window.until(
                "the generated code",
                () ->
                        window.all(".code-spot").stream()
                                .allMatch(pane -> pane.lookup(".source-line") != null));
    }

    @Test
    void checkingABuggyPaxosOpensTheTraceAtTheFailingStep() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            window.screenshot("1-empty");
            window.press(KeyCode.CONTROL, KeyCode.L);
            window.awaitFocus(".library-search .text-field");
            window.type("forgets-vote");
            window.press(KeyCode.DOWN);
            window.awaitFocus(".library-tree");
            // Other protocols may have a bug of that name, too.
            for (int i = 0; i < 20 && !selected(window).equals("paxos:forgets-vote"); i++) {
                window.press(KeyCode.DOWN);
            }
            window.press(KeyCode.ENTER);
            window.await(
                    window.model().source().compilationStateProperty(),
                    CompilationState.Ready.class::isInstance);
            assertEquals(
                    "paxos:forgets-vote", window.model().source().modelNameOrPathProperty().get());
            window.screenshot("2-source");

            window.press(KeyCode.F5);
            window.await(
                    window.model().searchRun().stateProperty(),
                    RunState.Finished.class::isInstance);
            assertInstanceOf(Verdict.Violated.class, verdict(window));
            assertEquals(Page.EXPLORE, window.model().pageProperty().get());
            var last = window.model().trace().stepRowsProperty().get().size() - 1;
            assertEquals(last, window.model().trace().selectedStateIndexProperty().get());
            var code = window.model().trace().codeViewModel();
            window.await(
                    code.modelCodeLocationProperty(), StepCodeLocation.Available.class::isInstance);
            window.await(
                    code.generatedCodeLocationProperty(),
                    StepCodeLocation.Available.class::isInstance);
            window.screenshot("3-violated");
            awaitValues(window);
            window.until("the variant's line", () -> window.shows("#generated-code .added-line"));
            awaitGeneratedPath(window);
            window.screenshot("window");

            assertKeysSelectStates(window, last);
            window.clickTab("Packets");
            window.screenshot("3c-network");
            window.clickTab("Actions");
            Fx.run(() ->
                    window.model().explore().actionList().filterTextProperty().set("has promised"));
            window.until("the reasons", () -> window.shows(".choice-list .list-cell:refused"));
            window.screenshot("3d-why-not");
            window.clickTab("State");
            Fx.run(() -> window.appearance().toggleTheme());
            window.screenshot("4-violated-dark");
            window.screenshot("5-violated-dark-large", 2560, 1440);
            Fx.run(() -> window.model().pageProperty().set(Page.SEARCH));
            window.screenshot("6-search-dark-large", 2560, 1440);
            Fx.run(() -> window.model().pageProperty().set(Page.MODEL));
            window.screenshot("7-source-dark");
            assertTrue(window.notices().notices().isEmpty(), window.notices().notices()::toString);
        }
    }

    private static void assertKeysSelectStates(OpenWindow window, int last) {
        window.awaitFocus(".explore:checked");
        window.press(KeyCode.UP);
        window.press(KeyCode.LEFT);
        assertEquals(last - 2, window.model().trace().selectedStateIndexProperty().get());
        window.press(KeyCode.HOME);
        assertEquals(0, window.model().trace().selectedStateIndexProperty().get());
        window.screenshot("3b-initial-state");
        window.press(KeyCode.END);
        assertEquals(last, window.model().trace().selectedStateIndexProperty().get());
    }

    @Test
    void longSearchCanBePausedAndStopped() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            open(window, "two-phase-commit");
            Fx.run(() ->
                    window.model().form().bounds().fieldsProperty().get().stream()
                            .filter(field -> field.name().equals("resourceManagers"))
                            .forEach(field -> field.textProperty().set("9")));
            window.press(KeyCode.CONTROL, KeyCode.DIGIT2);
            window.press(KeyCode.F5);
            window.await(
                    window.model().searchRun().stateProperty(),
                    state ->
                            state instanceof RunState.Running(_, _, var latest)
                                    && latest.filter(s -> s.census().distinct() > 10_000)
                                            .isPresent());
            window.press(KeyCode.F6);
            assertTrue(window.model().searchRun().isPaused().get());
            window.screenshot("8-running");
            window.press(KeyCode.F6);
            window.press(KeyCode.ESCAPE);
            window.await(
                    window.model().searchRun().stateProperty(),
                    RunState.Finished.class::isInstance);
            assertInstanceOf(Verdict.HoldsWithin.class, verdict(window));
            window.screenshot("9-stopped");
        }
    }

    @Test
    void correctModelPassesAndDeselectingAClaimUpdatesTheCommandLine() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            open(window, "lock");
            window.click("#run");
            window.await(
                    window.model().searchRun().stateProperty(),
                    RunState.Finished.class::isInstance);
            assertInstanceOf(Verdict.Holds.class, verdict(window));
            window.screenshot("12-holds");
            Fx.run(() -> window.model().showLatestTrace());
            window.screenshot("13-goal");
            Fx.run(() -> window.model().pageProperty().set(Page.MODEL));
            window.screenshot("14-lock");
            window.click("#fold-claims");
            window.click("#claim-EpochGrows");
            assertTrue(
                    window.model()
                            .form()
                            .commandLine()
                            .get()
                            .contains("--property MutualExclusion"));
            window.screenshot("14b-claims");
        }
    }

    @Test
    void keyboardShortcutsEditSaveUndoAndRunAModel(@TempDir Path folder) throws IOException {
        var file = folder.resolve("Relay.java");
        Files.writeString(file, Relays.text());
        try (var window = new OpenWindow(Theme.DARK, 1280, 800)) {
            open(window, file.toString());
            window.clickInto(".source .styled-text-area");
            window.press(KeyCode.CONTROL, KeyCode.HOME);
            window.type("oops");
            window.until("the typed text", () -> window.text().startsWith("oops"));
            window.press(KeyCode.CONTROL, KeyCode.S);
            window.await(
                    window.model().source().compilationStateProperty(),
                    CompilationState.LoadFailed.class::isInstance);
            assertTrue(Files.readString(file).startsWith("oops"));
            window.screenshot("16-broken-by-an-edit");
            // Letters that were typed slowly are undone one by one.
            for (int i = 0; i < "oops".length() && !unedited(window); i++) {
                window.press(KeyCode.CONTROL, KeyCode.Z);
            }
            window.until("the text before", () -> unedited(window));
            window.press(KeyCode.CONTROL, KeyCode.ENTER);
            window.await(
                    window.model().searchRun().stateProperty(),
                    RunState.Finished.class::isInstance);
            assertEquals(Relays.text(), Files.readString(file));
            assertInstanceOf(Verdict.Deadlock.class, verdict(window));
            window.press(KeyCode.CONTROL, KeyCode.DIGIT1);
            window.press(KeyCode.CONTROL, KeyCode.F);
            window.awaitFocus(".find-bar .text-field");
            window.type("token");
            window.press(KeyCode.ENTER);
            window.screenshot("17-find");
        }
    }

    @Test
    void bannerAndNoticesStillUpdateAfterGarbageCollection() {
        try (var window = new OpenWindow(Theme.LIGHT, 1000, 800)) {
            open(window, "lock");
            System.gc();
            window.press(KeyCode.F5);
            window.await(
                    window.model().searchRun().stateProperty(),
                    RunState.Finished.class::isInstance);
            System.gc();
            Fx.run(() -> window.notices().reportError(new IllegalStateException("out of paper")));
            window.until("the notice", () -> window.shows(".notice-fault"));
            var holds =
                    "lock · Holds: all 11 states within the bounds satisfy 8 claims,"
                            + " and 2 goals are met.";
            assertEquals(holds, window.text(".banner-headline"));
            assertEquals("out of paper", window.text(".notice-fault > .label"));
            Fx.run(() -> window.model().searchRun().markOutdated());
            assertEquals("Before your last changes: " + holds, window.text(".banner-headline"));
            window.screenshot("18-notice");
        }
    }

    @Test
    void sharedVariablesGetALaneInTheSequenceDiagram() {
        try (var window = new OpenWindow(Theme.DARK, 1280, 800)) {
            open(window, "philosophers");
            window.press(KeyCode.F5);
            window.await(
                    window.model().searchRun().stateProperty(),
                    RunState.Finished.class::isInstance);
            var lanes = window.model().trace().sequenceDiagramProperty().get().lanes();
            assertTrue(lanes.stream().anyMatch(it -> it.name().equals("shared")), lanes::toString);
            window.until("the reason", () -> window.shows("#no-generated-code"));
            assertTrue(window.text("#no-generated-code").contains("shared variables"));
            window.screenshot("15-shared");
        }
    }

    @Test
    void compileErrorsAreListedWithTheirLocation(@TempDir Path folder) throws IOException {
        var file = folder.resolve("Broken.java");
        Files.writeString(
                file,
                """
                import dev.ironwright.protocols.*;

                /// One host that counts, or would if this compiled.
                public final class Broken implements Protocol<Broken.Bounds> {
                    public record Bounds(@Default("3") @Range(min = 0, max = 9) int most) {}

                    public record Counter(int n) {}

                    public record Count(Bounds bounds) implements HostAction<Counter> {
                        public Outcome<Counter> step(Counter self, Local at) {
                            if (self.n == bounds.most) return skip("done")
                            return to(new Counter(self.n + "1"));
                        }
                    }

                    public Setup setup(Bounds bounds) {
                        return new Setup().hosts(Counter.class, 1, at -> Outcome.to(new Counter(0)));
                    }
                }
                """);
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            Fx.run(() -> window.model().open(file.toString()));
            window.await(
                    window.model().source().compilationStateProperty(),
                    CompilationState.LoadFailed.class::isInstance);
            window.until("the list of problems", () -> window.shows(".problem-place"));
            assertTrue(window.text(".problem-place").startsWith("Broken.java:"));
            window.screenshot("10-errors");
            Fx.run(() -> window.appearance().toggleTheme());
            window.screenshot("11-errors-dark");
        }
    }

    /// Returns the name of the model that is selected in the library, or an empty string.
    private static String selected(OpenWindow window) {
        return Fx.call(() -> {
            var selection = ((TreeView<?>) window.node(".library-tree")).getSelectionModel();
            return selection.getSelectedItem() != null
                            && selection.getSelectedItem().getValue() instanceof LibraryItem item
                    ? item.modelNameOrPath()
                    : "";
        });
    }

    private static boolean unedited(OpenWindow window) {
        return window.text().equals(Relays.text());
    }

    private static void open(OpenWindow window, String spec) {
        Fx.run(() -> window.model().open(spec));
        window.await(
                window.model().source().compilationStateProperty(),
                CompilationState.Ready.class::isInstance);
    }

    private static Verdict verdict(OpenWindow window) {
        return window.model().searchRun().stateProperty().get()
                        instanceof RunState.Finished(_, var report, _)
                ? report.verdict()
                : org.junit.jupiter.api.Assertions.fail("the run has not finished");
    }
}
