package dev.ironwright.workbench.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.operations.code.GeneratedImplementation;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.generator.ActionMethod;
import dev.ironwright.protocols.generator.GeneratedFile;
import dev.ironwright.protocols.generator.GeneratedProject;
import dev.ironwright.reports.StallMarks;
import dev.ironwright.reports.document.TitledTrace;
import dev.ironwright.reports.overview.TraceOverview;
import dev.ironwright.workbench.explore.ExploreViewModel;
import dev.ironwright.workbench.files.ExportWriter;
import dev.ironwright.workbench.fixtures.ManualExecutors;
import dev.ironwright.workbench.fixtures.Relays;
import dev.ironwright.workbench.questions.ConfirmationViewModel;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.Settings;
import dev.ironwright.workbench.trace.detail.StepCodeLocation;
import dev.ironwright.workbench.trace.model.DisplayedTrace;
import dev.ironwright.workbench.trace.model.FieldDiff;
import dev.ironwright.workbench.trace.model.PacketLine;
import dev.ironwright.workbench.trace.model.StateCard;
import dev.ironwright.workbench.trace.model.StepRow;

import org.junit.jupiter.api.Test;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

class TraceViewModelTest {

    private static final ConfiguredModel SUBJECT = Relays.subject();
    private static final GeneratedProject GENERATED =
            new GeneratedProject(
                    "relay",
                    List.of(new GeneratedFile("Runner.java", "void hand() {}\n")),
                    Map.of("Hand", new ActionMethod("Runner", "hand", "Runner.java", 1, 1)),
                    Map.of(),
                    Map.of());

    private final ManualExecutors executors = new ManualExecutors();

    private final BackendServices.CodeGenerator generator =
            model -> new GeneratedImplementation(model, GENERATED, _ -> {});
    private final TraceViewModel trace = createViewModel(generator);

    /// Returns the view model of an exploration, which moves it.
    private TraceViewModel createViewModel(BackendServices.CodeGenerator codeGenerator) {
        var real = BackendServices.production();
        var services =
                new BackendServices(
                        real.protocolCatalog(),
                        real.modelLoader(),
                        real.modelChecker(),
                        codeGenerator,
                        real.explorerFactory(),
                        real.clusterStarter());
        var threads = executors.threads();
        return new ExploreViewModel(
                        services, threads, new ExportWriter(threads, new ConfirmationViewModel()))
                .traceViewModel();
    }

    @Test
    void counterexampleOpensWithItsLastStepSelected() {
        showTraces();
        assertEquals(4, trace.selectedStateIndexProperty().get());
        var last = trace.stepRowsProperty().get().getLast();
        assertEquals(Optional.of(DisplayedTrace.TraceOutcome.VIOLATED), last.outcome());
        assertEquals("✕ Pass(lap=2) from runner1 to runner0", last.messageDetail());
    }

    @Test
    void stallOpensAtItsMarkWhichNoFoldedLossHides() {
        showTraces();
        var original = trace.displayedTraceProperty().get().orElseThrow().trace();
        var losses =
                new Trace(
                        original.initial(),
                        Collections.nCopies(9, original.transitions().getLast()));
        var stall =
                new TitledTrace(losses, TitledTrace.SUSPECTED_STALL, "may stall", "")
                        .withStall(new StallMarks(4, List.of()));
        trace.showTraces(List.of(DisplayedTrace.of(SUBJECT, stall)));
        assertEquals(4, trace.selectedStateIndexProperty().get());
        var rows = trace.matchingStepsProperty().get();
        assertEquals(List.of(0, 3, 4, 8, 9), Values.map(rows, StepRow::stateIndex));
        assertTrue(rows.get(2).messageDetail().endsWith("no fair run recovered from here"));
    }

    @Test
    void runOfTicksIsFoldedInTheStepsAndInTheOverview() {
        showTraces();
        var original = trace.displayedTraceProperty().get().orElseThrow().trace();
        var host = original.initial().hosts().getFirst().id();
        var tick = new Trace.Transition(new Step.Tick(host), original.initial());
        var steps = Values.append(Collections.nCopies(4, tick), original.transitions().getFirst());
        var waiting =
                new TitledTrace(new Trace(original.initial(), steps), "deadlock", "deadlock", "");
        var shown = DisplayedTrace.of(SUBJECT, waiting);
        trace.showTraces(List.of(shown));
        assertEquals(
                List.of(0, 4, 5),
                Values.map(trace.matchingStepsProperty().get(), StepRow::stateIndex));
        var keyRows = TraceOverview.of(shown.overviewSubject()).keyRows();
        assertEquals(List.of(5), Values.map(keyRows, TraceOverview.Row::stateIndex));
    }

    @Test
    void navigationStopsAtBothEndsOfTheTrace() {
        showTraces();
        trace.selectNextStep();
        assertEquals(4, trace.selectedStateIndexProperty().get());
        trace.selectFirstState();
        trace.selectPreviousStep();
        assertEquals(0, trace.selectedStateIndexProperty().get());
        trace.selectState(99);
        assertEquals(0, trace.selectedStateIndexProperty().get());
        trace.selectLastState();
        assertEquals(4, trace.selectedStateIndexProperty().get());
    }

    @Test
    void statePaneMarksFieldsChangedByTheSelectedStep() {
        showTraces();
        trace.selectState(2);
        var cards = trace.stateCardsProperty().get();
        assertEquals(List.of(false, true), cards.stream().map(StateCard::hasChanges).toList());
        assertEquals(Optional.of("false"), cards.get(1).fieldDiffs().getFirst().oldValueText());
        var packets = trace.packetLinesProperty().get();
        assertEquals(
                List.of(FieldDiff.ChangeKind.REMOVED),
                packets.stream().map(PacketLine::changeKind).toList());
    }

    @Test
    void selectedActionIsShownInBothModelSourceAndGeneratedCode() {
        showTraces();
        trace.selectState(1);
        assertEquals(
                "Generating the implementation…",
                reason(trace.codeViewModel().generatedCodeLocationProperty().get()));
        showCode(trace);
        var model =
                assertInstanceOf(
                        StepCodeLocation.Available.class,
                        trace.codeViewModel().modelCodeLocationProperty().get());
        assertEquals("Hand", model.actionOrMethodName());
        var firstLine = model.sourceSpan().file().lines().get(model.sourceSpan().firstLine() - 1);
        assertEquals("/// A runner passes the token on.", firstLine.strip());
        assertInstanceOf(
                StepCodeLocation.Available.class,
                trace.codeViewModel().generatedCodeLocationProperty().get());
        trace.selectState(2);
        assertTrue(
                reason(trace.codeViewModel().generatedCodeLocationProperty().get())
                        .startsWith("Take has no generated"));
        trace.selectState(4);
        assertEquals(
                "The network lost a packet; no model code runs.",
                reason(trace.codeViewModel().modelCodeLocationProperty().get()));
    }

    @Test
    void codePaneShowsTheReasonWhenGenerationFails() {
        var failing =
                createViewModel(_ -> {
                    throw new IllegalStateException("shared variables");
                });
        failing.showTraces(traces());
        failing.selectState(1);
        showCode(failing);
        assertEquals(
                "No code was generated: shared variables",
                reason(failing.codeViewModel().generatedCodeLocationProperty().get()));
    }

    @Test
    void goalTracesAreListedAfterTheCounterexample() {
        showTraces();
        assertEquals(
                List.of("violates NeverTwice", "reaches Started"),
                trace.availableTracesProperty().get().stream().map(DisplayedTrace::title).toList());
    }

    @Test
    void textExportListsEveryStepAndStateChange() {
        showTraces();
        assertEquals(
                """
                relay violates NeverTwice
                NeverTwice(runner=runner1 (token=true, had=2))
                ./ironwright check Relay.java

                   1  start
                        runner0  token=true  had=0
                        runner1  token=false  had=0
                   2  runner0  Hand  sent Pass[lap=1] to runner1
                        runner0.token: true → false
                   3  runner1  Take  received Pass[lap=1] from runner0
                        runner1.token: false → true
                        runner1.had: 0 → 1
                   4  runner1  Hand  sent Pass[lap=2] to runner0
                        runner1.token: true → false
                   5  the network drops runner1→runner0 Pass[lap=2]
                """,
                trace.traceAsText());
    }

    /// Computes the values, and then the generated code, which must wait for them.
    private void showCode(TraceViewModel viewModel) {
        var code = viewModel.codeViewModel();
        code.setVisible(true);
        executors.runBackgroundTasks();
        executors.runFxTasks();
        assertEquals(
                "Generating the implementation…",
                reason(code.generatedCodeLocationProperty().get()));
        executors.runBackgroundTasks();
        executors.runFxTasks();
    }

    @Test
    void generatedCodeIsShownUntilTheUserHidesIt() {
        var settings = Settings.inMemory();
        trace.codeViewModel().persistIn(settings);
        assertTrue(trace.codeViewModel().showsGeneratedCodeProperty().get());
        trace.codeViewModel().showsGeneratedCodeProperty().set(false);
        var restarted = createViewModel(generator).codeViewModel();
        restarted.persistIn(settings);
        assertFalse(restarted.showsGeneratedCodeProperty().get());
    }

    @Test
    void labelOfAStoppedReplayHasNoSecondCountOfSteps() {
        var violation = traces().getFirst();
        var stopped =
                new TitledTrace(
                        violation.trace(),
                        "inconclusive",
                        "replay stopped before state 6: is stale",
                        "");
        assertEquals(
                "relay violates NeverTwice, 4 steps", ComparisonViewModel.traceLabel(violation));
        assertEquals(
                "relay replay stopped before state 6: is stale",
                ComparisonViewModel.traceLabel(DisplayedTrace.of(SUBJECT, stopped)));
    }

    private void showTraces() {
        trace.showTraces(traces());
    }

    @Test
    void claimOfATraceDoesNotDependOnItsTitle() {
        var violation = traces().getFirst();
        var name = violation.violatedClaim().orElseThrow().claimName();
        var titledOnly = new TitledTrace(violation.trace(), "violated", "violates " + name, "");
        assertEquals(Optional.empty(), DisplayedTrace.of(SUBJECT, titledOnly).claim());
        var reworded = new TitledTrace(violation.trace(), "violated", "is wrong", "").about(name);
        assertEquals(
                violation.violatedClaim(), DisplayedTrace.of(SUBJECT, reworded).violatedClaim());
    }

    private static List<DisplayedTrace> traces() {
        return DisplayedTrace.of(SUBJECT, Relays.report(Relays.violated()));
    }

    private static String reason(StepCodeLocation spot) {
        return spot instanceof StepCodeLocation.Unavailable(var reason) ? reason : spot.toString();
    }
}
