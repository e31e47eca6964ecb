package dev.ironwright.workbench.sampling;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.WalkPlan;
import dev.ironwright.operations.simulate.SimulationOptions;
import dev.ironwright.workbench.claims.ReportLine;
import dev.ironwright.workbench.claims.ReportLine.Style;
import dev.ironwright.workbench.fixtures.ManualExecutors;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.OptionalInt;

class AnalysisViewModelTest {

    private final ManualExecutors executors = new ManualExecutors();
    private final AnalysisViewModel model = new AnalysisViewModel(executors.threads());

    @Test
    void onlyTheNewestProgressIsShown() {
        model.startAnalysis(
                "Walking",
                (_, progress) -> {
                    progress.accept("1 walk");
                    progress.accept("2 walks");
                    return List.of(ReportLine.of(Style.TEXT, "done"));
                });
        assertEquals("Walking", model.progressMessageProperty().get());
        assertTrue(model.isBusy().get());
        executors.runBackgroundTasks();
        assertEquals(2, executors.runFxTasks(), "one for the progress, one for the end");
        assertEquals("done", model.reportLinesProperty().get().getFirst().text());
        assertFalse(model.isBusy().get());
    }

    @Test
    void resultIsDiscardedIfItArrivesAfterTheAnalysisWasCleared() {
        model.startAnalysis(
                "Walking", (_, _) -> List.of(ReportLine.of(Style.TEXT, "of another model")));
        model.clear();
        executors.runBackgroundTasks();
        executors.runFxTasks();
        assertEquals(List.of(), model.reportLinesProperty().get());
    }

    @Test
    void cancelStopsTheAnalysisAndKeepsItsPartialReport() {
        model.startAnalysis(
                "Walking",
                (control, _) ->
                        List.of(ReportLine.of(Style.TEXT, "goes on: " + control.proceed())));
        model.cancel();
        executors.runBackgroundTasks();
        executors.runFxTasks();
        assertEquals("goes on: false", model.reportLinesProperty().get().getFirst().text());
    }

    @Test
    void exceptionMessageIsShownAsTheReport() {
        model.startAnalysis(
                "Walking",
                (_, _) -> {
                    throw new IllegalArgumentException("no walk here");
                });
        executors.runBackgroundTasks();
        executors.runFxTasks();
        assertEquals(
                List.of(ReportLine.of(Style.BAD, "no walk here")),
                model.reportLinesProperty().get());
    }

    @Test
    void simulationWithoutASeedPicksOneAndShowsItInTheCommandLine() {
        var form = new SimulationFormViewModel(() -> 42);
        form.prefersRareStepsProperty().set(false);
        assertEquals(
                "{--seed=42, --guided=off}",
                form.commandLineOptions(form.nextSeed(), true).toString());
        form.walkCountTextProperty().set("many");
        var invalid = form.commandLineOptions(42, true);
        assertThrows(IllegalArgumentException.class, () -> SimulationOptions.parse(42, invalid));
        form.walkCountTextProperty().set("7,000");
        assertEquals(
                new SimulationOptions(
                        42,
                        OptionalInt.of(7000),
                        Long.MAX_VALUE,
                        WalkPlan.Choice.UNIFORM,
                        Plan.DEFAULT.withSelectedSets(true)),
                SimulationOptions.parse(42, form.commandLineOptions(42, true)));
    }
}
