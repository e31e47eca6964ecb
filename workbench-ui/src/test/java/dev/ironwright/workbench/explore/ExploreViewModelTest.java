package dev.ironwright.workbench.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.diagrams.SequenceDiagram;
import dev.ironwright.workbench.explore.hosts.ActionListRow;
import dev.ironwright.workbench.explore.hosts.ActionListViewModel.LoadStatus;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.files.ExportWriter;
import dev.ironwright.workbench.fixtures.ManualExecutors;
import dev.ironwright.workbench.fixtures.Relays;
import dev.ironwright.workbench.questions.ConfirmationViewModel;
import dev.ironwright.workbench.services.BackendServices;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

class ExploreViewModelTest {

    private final ManualExecutors executors = new ManualExecutors();
    private final ExploreViewModel explore =
            new ExploreViewModel(
                    services(),
                    executors.threads(),
                    new ExportWriter(executors.threads(), new ConfirmationViewModel()));

    private static BackendServices services() {
        var real = BackendServices.production();
        return new BackendServices(
                real.protocolCatalog(),
                _ -> Relays.loaded(),
                real.modelChecker(),
                real.codeGenerator(),
                real.explorerFactory(),
                real.clusterStarter());
    }

    @Test
    void actionListGroupsByHostAndExplainsWhyActionsAreDisabled() {
        begin();
        assertEquals(
                List.of(
                        "Head runner0 1",
                        "Step Hand → runner1  Pass(lap=1)",
                        "Head runner0 0",
                        "Refused Take: there is no Pass to receive",
                        "Head runner1 0",
                        "Refused Hand: has no token",
                        "Refused Take: there is no Pass to receive"),
                lines());
        explore.actionList().showDisabledActionsProperty().set(false);
        assertEquals(List.of("Head runner0 1", "Step Hand → runner1  Pass(lap=1)"), lines());
        explore.actionList().showDisabledActionsProperty().set(true);
        explore.actionList().filterTextProperty().set("runner1 HAS");
        assertEquals(List.of("Head runner1 0", "Refused Hand: has no token"), lines());
    }

    @Test
    void takingAStepExtendsTheSequenceDiagram() {
        begin();
        take("Hand");
        take("Take");
        assertEquals(2, current().depth());
        assertEquals(3, explore.traceViewModel().stepRowsProperty().get().size());
        assertEquals(2, explore.traceViewModel().selectedStateIndexProperty().get());
        var arrow = explore.traceViewModel().sequenceDiagramProperty().get().arrows().getFirst();
        assertEquals(SequenceDiagram.PacketOutcome.RECEIVED, arrow.outcome());
        assertEquals(
                List.of(false, true),
                explore.traceViewModel().stateCardsProperty().get().stream()
                        .map(it -> it.hasChanges())
                        .toList());
    }

    @Test
    void stepFromAnOutdatedActionListIsIgnored() {
        begin();
        var hand = step("Hand");
        explore.actionList().takeStep(hand);
        assertEquals(LoadStatus.WAITING, explore.actionList().loadStatusProperty().get());
        explore.actionList().takeStep(hand);
        settle();
        assertEquals(1, current().depth());
        assertEquals(LoadStatus.ALL, explore.actionList().loadStatusProperty().get());
    }

    @Test
    void inFlightPacketCanBeDroppedOrDelivered() {
        begin();
        take("Hand");
        var packet = explore.actionList().packetRows().get().getFirst();
        assertEquals("Pass(lap=1)", packet.messageText());
        assertEquals(1, packet.deliverySteps().size());
        explore.takeStep(packet.dropStep().orElseThrow());
        settle();
        assertEquals(List.of("REMOVED"), kinds());
        explore.stepBack();
        settle();
        explore.takeStep(
                explore.actionList().packetRows().get().getFirst().deliverySteps().getFirst());
        settle();
        assertEquals(4, explore.explorationTree().orElseThrow().nodeCount());
    }

    @Test
    void violationsAndGoalsAreReportedAfterEachStep() {
        begin();
        take("Hand");
        take("Take");
        var first = current().claimResults().orElseThrow();
        assertEquals(List.of("Started"), first.reachedGoals());
        assertEquals(List.of(), first.violations());
        for (var action : List.of("Hand", "Take", "Hand", "Take")) {
            take(action);
        }
        var violations = current().claimResults().orElseThrow().violations();
        assertEquals(List.of("NeverTwice"), violations.stream().map(it -> it.property()).toList());
        assertTrue(explore.traceViewModel().endsInFailureProperty().get());
    }

    @Test
    void explorationFromATraceStartsAtItsLastState() {
        explore.beginExploration(Relays.subject(), Relays.lostToken());
        settle();
        assertEquals(4, current().depth());
        explore.traceViewModel().selectState(1);
        settle();
        assertEquals(1, current().depth());
        assertEquals(5, explore.traceViewModel().stepRowsProperty().get().size());
    }

    @Test
    void savedScenarioReopensWithItsNotes(@TempDir Path folder) throws IOException {
        begin();
        explore.scenario().titleProperty().set("Once around");
        explore.scenario().setNote("runner0 begins");
        take("Hand");
        explore.scenario().setNote("it is under way");
        take("Take");
        var file = folder.resolve("around.scenario");
        explore.scenario().save(file, () -> {});
        settle();
        assertEquals(
                """
                Once around

                model: Relay.java

                note: runner0 begins
                runner0: Hand
                note: it is under way
                runner1: Take <- runner0 Pass
                """,
                Files.readString(file));
        explore.scenario().openScenario(file);
        settle();
        assertEquals("", explore.scenario().statusMessageProperty().get());
        assertEquals(0, current().depth());
        assertEquals(List.of("runner0 begins"), current().notes());
        explore.stepForward();
        settle();
        assertEquals(List.of("it is under way"), current().notes());
        assertEquals(
                "./ironwright scenario " + file, explore.scenario().commandLineProperty().get());
    }

    @Test
    void initialStateIsHiddenUntilItsQuizQuestionIsAnswered(@TempDir Path folder)
            throws IOException {
        var file = folder.resolve("asked.scenario");
        Files.writeString(
                file,
                """
                Who begins?

                model: Relay.java

                ask: runner0.token
                runner0: Hand
                ask: runner1.had
                """);
        explore.scenario().setGradedFiles(file::equals);
        explore.scenario().openScenario(file);
        settle();
        assertTrue(explore.explorationTree().isEmpty());
        var answers = explore.scenario().questions();
        answers.submitAnswer(answers.currentQuestion().orElseThrow(), "false");
        settle();
        assertEquals("false is incorrect.", answers.feedbackProperty().get());
        answers.submitAnswer(answers.currentQuestion().orElseThrow(), "tr(ue");
        settle();
        assertTrue(answers.feedbackProperty().get().endsWith("Write one of true, false."));
        answers.submitAnswer(answers.currentQuestion().orElseThrow(), "true");
        settle();
        assertEquals(1, explore.explorationTree().orElseThrow().activePath().size());
        assertTrue(explore.isSearchDisabled());
        explore.presentation().goForward();
        explore.presentation().submitAnswer("0");
        settle();
        assertEquals(1, current().depth());
        assertFalse(explore.isSearchDisabled());
    }

    @Test
    void malformedScenarioReportsFileAndLine(@TempDir Path folder) throws IOException {
        var file = folder.resolve("odd.scenario");
        Files.writeString(file, "Odd\n\nmodel: Relay.java\n\nrunner0 Hand\n");
        explore.scenario().openScenario(file);
        settle();
        assertTrue(
                explore.scenario().statusMessageProperty().get().contains("odd.scenario:5"),
                explore.scenario().statusMessageProperty()::get);
    }

    @Test
    void restartingExplorationCreatesAnEmptyTree() {
        begin();
        take("Hand");
        var before = current();
        begin();
        assertEquals(1, explore.explorationTree().orElseThrow().nodeCount());
        explore.moveTo(current());
        assertTrue(current() != before);
        assertSame(current(), explore.explorationTree().orElseThrow().roots().getFirst());
    }

    private void begin() {
        explore.beginExploration(Relays.subject());
        settle();
    }

    private void settle() {
        while (executors.runBackgroundTasks() + executors.runFxTasks() > 0) {}
        assertEquals(List.of(), executors.failures());
        assertEquals("", explore.errorMessageProperty().get());
    }

    private ExplorationNode current() {
        return explore.explorationTree().orElseThrow().currentNode();
    }

    private void take(String action) {
        explore.actionList().takeStep(step(action));
        settle();
    }

    private ActionListRow step(String action) {
        return explore.actionList().visibleRows().get().stream()
                .filter(line ->
                        line instanceof ActionListRow.StepEntry it && it.title().equals(action))
                .findFirst()
                .orElseThrow();
    }

    private List<String> kinds() {
        return explore.actionList().packetRows().get().stream()
                .map(it -> it.changeKind().name())
                .toList();
    }

    private List<String> lines() {
        return explore.actionList().visibleRows().get().stream()
                .map(line ->
                        switch (line) {
                            case ActionListRow.GroupHeader(var name, var _, var count) ->
                                    "Head " + name + " " + count;
                            case ActionListRow.StepEntry step ->
                                    "Step " + step.title() + " " + step.messageDetail();
                            case ActionListRow.DisabledAction it ->
                                    "Refused " + it.title() + ": " + it.disabledReason();
                        })
                .toList();
    }
}
