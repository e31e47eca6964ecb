package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.reports.mutation.MutantTrial;
import dev.ironwright.workbench.claims.ReportLine;
import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.sampling.AnalysisViewModel;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;

import org.fxmisc.richtext.CodeArea;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Tests mutation testing, code generation and trace reduction from the window.
class TrialsWindowTest {

    @Tag("extended")
    @Test
    void generatingCodeForAFailingModelShowsTheViolation(@TempDir Path folder) {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            window.open("lock:announces-the-next");
            window.chooseFolder(folder);
            window.press(KeyCode.SHIFT, KeyCode.F9);
            assertTrue(
                    awaitReport(window, window.model().analyses().codeGeneration())
                            .contains("Violated: "));
            window.screenshot("78-implementation-violated");
        }
    }

    @Tag("extended")
    @Test
    void codeGenerationAndReductionOfATraceToAtomicStepsBothSucceed(@TempDir Path folder) {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            var analyses = window.model().analyses();
            window.open("lock");
            window.chooseFolder(folder);
            window.press(KeyCode.SHIFT, KeyCode.F9);
            assertTrue(
                    awaitReport(window, analyses.codeGeneration())
                            .contains("agree with the model"));
            assertTrue(Files.exists(folder.resolve("lock-generated").resolve("pom.xml")));
            window.screenshot("78-implementation");

            window.open("lock:never-stops");
            window.press(KeyCode.F5);
            window.await(
                    window.model().searchRun().stateProperty(),
                    RunState.Finished.class::isInstance);
            window.awaitFocus(".explore:checked");
            window.chooseMore("atomic steps");
            window.until("its tab", () -> window.shows("#reduce"));
            assertTrue(awaitReport(window, analyses.traceReduction()).contains("Reduced"));
            window.screenshot("79-atomic-steps");
        }
    }

    @Tag("extended")
    @Test
    void cancelledMutationRunListsTheMutantsTestedSoFar() {
        try (var window = new OpenWindow(Theme.LIGHT, 1097, 617)) {
            var mutants = window.model().analyses().mutationTesting();
            var trials = window.model().analyses().mutantResults();
            window.open("lock");
            window.press(KeyCode.SHIFT, KeyCode.F8);
            window.await(trials.sizeProperty(), size -> size.intValue() >= 2);
            window.click("#cancel-sampling");
            var report = awaitReport(window, mutants);
            assertTrue(report.contains("untested because the run was interrupted"), report);
            assertEquals("", mutants.progressMessageProperty().get());
            var table = (TableView<?>) Fx.call(() -> window.node("#mutants"));
            assertEquals(Set.copyOf(trials), Set.copyOf(table.getItems()));
            assertTrue(table.getHeight() > 250, "the table has room for several rows");

            window.clickLine("#mutants", "killed");
            var selected = (MutantTrial) table.getSelectionModel().getSelectedItem();
            var details = Fx.call(() -> window.node("#mutant-details"));
            assertTrue(Nodes.containsText(details, "killed by"));
            assertTrue(Nodes.containsText(details, String.join("\n", selected.mutant().diff())));
            window.screenshot("77-mutants");
            window.click("#mutant-source");
            var editor = (CodeArea) Fx.call(() -> window.node(".source .styled-text-area"));
            assertEquals(selected.mutant().place().line(), editor.getCurrentParagraph() + 1);

            window.open("lock:never-stops");
            assertEquals(List.of(), trials);
            window.press(KeyCode.SHIFT, KeyCode.F8);
            assertTrue(awaitReport(window, mutants).contains("requires a passing model"));
            assertFalse(Fx.call(() -> window.shows("#mutants")));
        }
    }

    @Test
    @Tag("long")
    void survivingMutantsAreListedFirst() {
        try (var window = new OpenWindow(Theme.DARK, 1280, 800)) {
            window.open("two-phase-commit");
            window.press(KeyCode.SHIFT, KeyCode.F8);
            assertTrue(
                    awaitReport(window, window.model().analyses().mutationTesting())
                            .startsWith("Score: "));
            var table = (TableView<?>) Fx.call(() -> window.node("#mutants"));
            var first = (MutantTrial) table.getItems().getFirst();
            assertEquals(
                    window.model().analyses().mutantResults().stream()
                            .filter(trial -> trial.outcome().label().equals("survived"))
                            .findFirst()
                            .orElseThrow(),
                    first);
            window.clickLine("#mutants", "survived");
            window.screenshot("77-mutants-dark");
        }
    }

    private static String awaitReport(OpenWindow window, AnalysisViewModel model) {
        List<ReportLine> lines =
                window.await(model.reportLinesProperty(), report -> !report.isEmpty());
        return lines.stream().map(ReportLine::text).collect(Collectors.joining("\n"));
    }
}
