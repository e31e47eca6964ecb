package dev.ironwright.workbench.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.invariants.report.diagram.Sequence;
import dev.ironwright.workbench.explore.hosts.Choice;
import dev.ironwright.workbench.explore.hosts.ChoicesViewModel.LoadStatus;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.files.Outputs;
import dev.ironwright.workbench.fixtures.ManualExecutors;
import dev.ironwright.workbench.fixtures.Relays;
import dev.ironwright.workbench.questions.QuestionsViewModel;
import dev.ironwright.workbench.services.Exploration.Target;
import dev.ironwright.workbench.services.Services;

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
                    new Outputs(executors.threads(), new QuestionsViewModel()));

    private static Services services() {
        var real = Services.real();
        return new Services(
                real.catalog(),
                _ -> Relays.loaded(),
                real.check(),
                real.disabledActions(),
                real.codeGenerator(),
                real.explore(),
                real.cluster());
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
        explore.choices().showDisabledProperty().set(false);
        assertEquals(List.of("Head runner0 1", "Step Hand → runner1  Pass(lap=1)"), lines());
        explore.choices().showDisabledProperty().set(true);
        explore.choices().filterProperty().set("runner1 HAS");
        assertEquals(List.of("Head runner1 0", "Refused Hand: has no token"), lines());
    }

    @Test
    void takingAStepExtendsTheSequenceDiagram() {
        begin();
        take("Hand");
        take("Take");
        assertEquals(2, current().depth());
        assertEquals(3, explore.path().stepsProperty().get().size());
        assertEquals(2, explore.path().selectedProperty().get());
        var arrow = explore.path().sequenceProperty().get().arrows().getFirst();
        assertEquals(Sequence.Fate.RECEIVED, arrow.fate());
        assertEquals(
                List.of(false, true),
                explore.path().cardsProperty().get().stream().map(it -> it.changed()).toList());
    }

    @Test
    void stepFromAnOutdatedActionListIsIgnored() {
        begin();
        var hand = step("Hand");
        explore.choices().take(hand);
        assertEquals(LoadStatus.WAITING, explore.choices().statusProperty().get());
        explore.choices().take(hand);
        settle();
        assertEquals(1, current().depth());
        assertEquals(LoadStatus.ALL, explore.choices().statusProperty().get());
    }

    @Test
    void inFlightPacketCanBeDroppedOrDelivered() {
        begin();
        take("Hand");
        var packet = explore.choices().packets().get().getFirst();
        assertEquals("Pass(lap=1)", packet.message());
        assertEquals(1, packet.deliveries().size());
        explore.take(packet.drop().orElseThrow());
        settle();
        assertEquals(List.of("REMOVED"), kinds());
        explore.back();
        settle();
        explore.take(explore.choices().packets().get().getFirst().deliveries().getFirst());
        settle();
        assertEquals(4, explore.tree().orElseThrow().count());
    }

    @Test
    void violationsAndGoalsAreReportedAfterEachStep() {
        begin();
        take("Hand");
        take("Take");
        var first = current().claimResults().orElseThrow();
        assertEquals(List.of("Started"), first.goals());
        assertEquals(List.of(), first.violations());
        for (var action : List.of("Hand", "Take", "Hand", "Take")) {
            take(action);
        }
        var violations = current().claimResults().orElseThrow().violations();
        assertEquals(List.of("NeverTwice"), violations.stream().map(it -> it.property()).toList());
        assertTrue(explore.path().failingProperty().get());
    }

    @Test
    void shortestPathSearchMovesToTheViolatingState() {
        begin();
        assertEquals(
                List.of(new Target.Goal("Started"), new Target.Violation("NeverTwice")),
                explore.shortestPath().targets());
        explore.shortestPath().search(new Target.Violation("NeverTwice"));
        settle();
        var finished =
                assertInstanceOf(
                        ShortestPathViewModel.State.Finished.class,
                        explore.shortestPath().stateProperty().get());
        assertEquals("After 4 steps, NeverTwice is violated.", finished.text());
        assertEquals(4, current().depth());
        assertEquals(
                "./ironwright scenario Relay.java --violation NeverTwice",
                explore.scenario().commandProperty().get());
    }

    @Test
    void cancelledPathSearchReportsNoResult() {
        begin();
        explore.shortestPath().search(new Target.Goal("Started"));
        explore.shortestPath().cancel();
        settle();
        assertInstanceOf(
                ShortestPathViewModel.State.Idle.class,
                explore.shortestPath().stateProperty().get());
        assertEquals(0, current().depth());
    }

    @Test
    void finishedPathSearchKeepsAStateThatTheUserSelectedMeanwhile() {
        begin();
        explore.shortestPath().search(new Target.Goal("Started"));
        explore.choices().take(step("Hand"));
        settle();
        assertEquals(1, current().depth());
        assertEquals(3, explore.tree().orElseThrow().count());
    }

    @Test
    void explorationFromATraceStartsAtItsLastState() {
        explore.begin(Relays.subject(), Relays.lostToken());
        settle();
        assertEquals(4, current().depth());
        explore.path().select(1);
        settle();
        assertEquals(1, current().depth());
        assertEquals(5, explore.path().stepsProperty().get().size());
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
        explore.scenario().open(file);
        settle();
        assertEquals("", explore.scenario().messageProperty().get());
        assertEquals(0, current().depth());
        assertEquals(List.of("runner0 begins"), current().notes());
        explore.forward();
        settle();
        assertEquals(List.of("it is under way"), current().notes());
        assertEquals("./ironwright scenario " + file, explore.scenario().commandProperty().get());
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
        explore.scenario().open(file);
        settle();
        assertTrue(explore.tree().isEmpty());
        var answers = explore.scenario().questions();
        answers.answer("false");
        settle();
        assertEquals("false is incorrect.", answers.feedbackProperty().get());
        answers.answer("tr(ue");
        settle();
        assertTrue(answers.feedbackProperty().get().startsWith("expected ="));
        answers.answer("true");
        settle();
        assertEquals(1, explore.tree().orElseThrow().path().size());
        assertTrue(explore.isSearchDisabled());
        answers.answer("0");
        settle();
        assertEquals(1, current().depth());
        assertFalse(explore.isSearchDisabled());
    }

    @Test
    void malformedScenarioReportsFileAndLine(@TempDir Path folder) throws IOException {
        var file = folder.resolve("odd.scenario");
        Files.writeString(file, "Odd\n\nmodel: Relay.java\n\nrunner0 Hand\n");
        explore.scenario().open(file);
        settle();
        assertTrue(
                explore.scenario().messageProperty().get().contains("odd.scenario:5"),
                explore.scenario().messageProperty()::get);
    }

    @Test
    void restartingExplorationCreatesAnEmptyTree() {
        begin();
        take("Hand");
        var before = current();
        begin();
        assertEquals(1, explore.tree().orElseThrow().count());
        explore.moveTo(current());
        assertTrue(current() != before);
        assertSame(current(), explore.tree().orElseThrow().roots().getFirst());
    }

    private void begin() {
        explore.begin(Relays.subject());
        settle();
    }

    private void settle() {
        while (executors.runBackgroundTasks() + executors.runFxTasks() > 0) {}
        assertEquals(List.of(), executors.failures());
        assertEquals("", explore.problemProperty().get());
    }

    private ExplorationNode current() {
        return explore.tree().orElseThrow().current();
    }

    private void take(String action) {
        explore.choices().take(step(action));
        settle();
    }

    private Choice step(String action) {
        return explore.choices().lines().get().stream()
                .filter(line -> line instanceof Choice.Step it && it.title().equals(action))
                .findFirst()
                .orElseThrow();
    }

    private List<String> kinds() {
        return explore.choices().packets().get().stream().map(it -> it.kind().name()).toList();
    }

    private List<String> lines() {
        return explore.choices().lines().get().stream()
                .map(line ->
                        switch (line) {
                            case Choice.Header(var name, var _, var count) ->
                                    "Head " + name + " " + count;
                            case Choice.Step step -> "Step " + step.title() + " " + step.detail();
                            case Choice.DisabledAction it ->
                                    "Refused " + it.title() + ": " + it.reason();
                        })
                .toList();
    }
}
