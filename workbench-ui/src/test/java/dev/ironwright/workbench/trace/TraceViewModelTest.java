package dev.ironwright.workbench.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Span;
import dev.ironwright.workbench.fixtures.ManualExecutors;
import dev.ironwright.workbench.fixtures.Relay;
import dev.ironwright.workbench.fixtures.Relays;
import dev.ironwright.workbench.run.Subject;
import dev.ironwright.workbench.services.Implementation;
import dev.ironwright.workbench.services.Services;
import dev.ironwright.workbench.trace.detail.CodeSpot;
import dev.ironwright.workbench.trace.detail.WhyNotViewModel;
import dev.ironwright.workbench.trace.model.DisplayedTrace;
import dev.ironwright.workbench.trace.model.Field;
import dev.ironwright.workbench.trace.model.PacketLine;
import dev.ironwright.workbench.trace.model.StateCard;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Optional;

class TraceViewModelTest {

    private static final Subject SUBJECT = Relays.subject();
    private static final SourceFile GENERATED = new SourceFile("Runner.java", "void hand() {}\n");

    private final ManualExecutors executors = new ManualExecutors();
    private int queryCount;
    private final Services.DisabledActions whyNot =
            (_, _) -> {
                queryCount++;
                return List.of(
                        new Disabled(
                                Optional.of(Relay.runner(0)),
                                Relay.hand(),
                                Optional.empty(),
                                "has no token"));
            };
    private final Services.CodeGenerator generator =
            _ -> new Implementation(List.of(GENERATED), Map.of("Hand", new Span(GENERATED, 1, 1)));
    private final TraceViewModel trace = new TraceViewModel(whyNot, generator, executors.threads());

    @Test
    void counterexampleOpensWithItsLastStepSelected() {
        showTraces();
        assertEquals(4, trace.selectedProperty().get());
        var last = trace.stepsProperty().get().getLast();
        assertEquals(Optional.of(DisplayedTrace.Ending.VIOLATED), last.ending());
        assertEquals("✕ Pass(lap=2) from runner1 to runner0", last.detail());
    }

    @Test
    void navigationStopsAtBothEndsOfTheTrace() {
        showTraces();
        trace.next();
        assertEquals(4, trace.selectedProperty().get());
        trace.first();
        trace.previous();
        assertEquals(0, trace.selectedProperty().get());
        trace.select(99);
        assertEquals(0, trace.selectedProperty().get());
        trace.last();
        assertEquals(4, trace.selectedProperty().get());
    }

    @Test
    void statePaneMarksFieldsChangedByTheSelectedStep() {
        showTraces();
        trace.select(2);
        var cards = trace.cardsProperty().get();
        assertEquals(List.of(false, true), cards.stream().map(StateCard::changed).toList());
        assertEquals(Optional.of("false"), cards.get(1).fields().getFirst().before());
        var packets = trace.networkProperty().get();
        assertEquals(List.of(Field.Kind.REMOVED), packets.stream().map(PacketLine::kind).toList());
    }

    @Test
    void selectedActionIsShownInBothModelSourceAndGeneratedCode() {
        showTraces();
        trace.select(1);
        assertEquals(
                "Generating the implementation…", reason(trace.code().generatedProperty().get()));
        executors.runBackgroundTasks();
        executors.runFxTasks();
        var model = assertInstanceOf(CodeSpot.Found.class, trace.code().modelProperty().get());
        assertEquals("Hand", model.name());
        var firstLine = model.span().file().lines().get(model.span().firstLine() - 1);
        assertEquals("/// A runner passes the token on.", firstLine.strip());
        assertInstanceOf(CodeSpot.Found.class, trace.code().generatedProperty().get());
        trace.select(2);
        assertTrue(
                reason(trace.code().generatedProperty().get()).startsWith("Take has no generated"));
        trace.select(4);
        assertEquals(
                "The network lost a packet; no model code runs.",
                reason(trace.code().modelProperty().get()));
    }

    @Test
    void codePaneShowsTheReasonWhenGenerationFails() {
        var failing =
                new TraceViewModel(
                        whyNot,
                        _ -> {
                            throw new IllegalStateException("shared variables");
                        },
                        executors.threads());
        failing.showTraces(traces());
        failing.select(1);
        executors.runBackgroundTasks();
        executors.runFxTasks();
        assertEquals(
                "No code was generated: shared variables",
                reason(failing.code().generatedProperty().get()));
    }

    @Test
    void disabledActionsAreComputedOnlyWhileTheirPaneIsVisible() {
        showTraces();
        executors.runBackgroundTasks();
        assertEquals(0, queryCount);
        trace.whyNot().setVisible(true);
        executors.runBackgroundTasks();
        executors.runFxTasks();
        assertEquals(1, queryCount);
        assertEquals(
                List.of(new WhyNotViewModel.Row("Hand", "runner0", "", "has no token")),
                trace.whyNot().rows().get());
        trace.whyNot().filterProperty().set("runner1");
        assertEquals(List.of(), trace.whyNot().rows().get());
        trace.whyNot().filterProperty().set("token hand");
        assertEquals(1, trace.whyNot().rows().get().size());
    }

    @Test
    void disabledActionsAreRecomputedForEachSelectedState() {
        showTraces();
        trace.whyNot().setVisible(true);
        trace.select(1);
        trace.select(2);
        executors.runBackgroundTasks();
        executors.runFxTasks();
        assertEquals(3, queryCount);
        assertInstanceOf(
                WhyNotViewModel.Status.Result.class, trace.whyNot().statusProperty().get());
    }

    @Test
    void goalTracesAreListedAfterTheCounterexample() {
        showTraces();
        assertEquals(
                List.of("violates NeverTwice", "reaches Started"),
                trace.choicesProperty().get().stream().map(DisplayedTrace::title).toList());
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
                        network: + runner0→runner1 Pass[lap=1]
                   3  runner1  Take  received Pass[lap=1] from runner0
                        runner1.token: false → true
                        runner1.had: 0 → 1
                        network: - runner0→runner1 Pass[lap=1]
                   4  runner1  Hand  sent Pass[lap=2] to runner0
                        runner1.token: true → false
                        network: + runner1→runner0 Pass[lap=2]
                   5  the network drops runner1→runner0 Pass[lap=2]
                        network: - runner1→runner0 Pass[lap=2]
                """,
                trace.text());
    }

    private void showTraces() {
        trace.showTraces(traces());
    }

    private static List<DisplayedTrace> traces() {
        return DisplayedTrace.of(SUBJECT, Relays.report(Relays.violated()));
    }

    private static String reason(CodeSpot spot) {
        return spot instanceof CodeSpot.Unavailable(var reason) ? reason : spot.toString();
    }
}
