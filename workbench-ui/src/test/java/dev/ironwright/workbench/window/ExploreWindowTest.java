package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;

import dev.ironwright.workbench.explore.AskViewModel;
import dev.ironwright.workbench.explore.hosts.ActionListRow;
import dev.ironwright.workbench.explore.hosts.ActionListViewModel.LoadStatus;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationTree;
import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.source.CompilationState;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Tests the Explore page with mouse and keyboard input, and saves screenshots.
@Tag("integration")
class ExploreWindowTest {

    @Test
    void userCanStepUndoAndBranchWithMouseAndKeyboard() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            explore(window, "paxos");
            window.screenshot("20-explore");
            takeFourSteps(window);
            assertEquals(4, current(window).depth());
            assertEquals(
                    5, window.model().explore().traceViewModel().stepRowsProperty().get().size());
            window.press(KeyCode.ALT, KeyCode.LEFT);
            window.press(KeyCode.CONTROL, KeyCode.Z);
            settle(window);
            assertEquals(2, current(window).depth());
            window.screenshot("21-back");
            window.press(KeyCode.CONTROL, KeyCode.SHIFT, KeyCode.Z);
            settle(window);
            assertEquals(3, current(window).depth());
            window.press(KeyCode.ALT, KeyCode.LEFT);
            settle(window);
            window.clickAction("StartBallot");
            settle(window);
            assertEquals(6, tree(window).nodeCount(), "the first branch is kept");
            window.clickBranch("HearPromise");
            settle(window);
            assertEquals(4, current(window).depth());
            Fx.run(() -> window.tab(2));
            window.screenshot("22-packets");
            window.clickEnabled(".packets .deliver");
            settle(window);
            assertEquals(5, current(window).depth());
            window.click(".explore #shown-hosts");
            window.press(KeyCode.DOWN);
            window.press(KeyCode.ENTER);
            window.until(
                    "a hidden host",
                    () ->
                            window.node(".explore #shown-hosts")
                                    .getAccessibleText()
                                    .endsWith("hidden: proposer0"));
        }
    }

    @Test
    void shortestPathToAGoalCanBeSavedAsAScenario(@TempDir Path folder) throws IOException {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            explore(window, "paxos");
            takeFourSteps(window);
            goToAnswer(window, "ValueIsLearned");
            window.until("the goal", () -> reachesGoal(window));
            window.screenshot("23-shortest-way");
            Fx.run(() -> window.appearance().toggleTheme());
            window.screenshot("24-shortest-way-dark", 2560, 1440);
            window.clickTab("Notes");
            window.clickInto("#story-note");
            window.type("chosen");
            window.screenshot("25-story-dark");
            var file = folder.resolve("chosen.scenario");
            window.chooseScenario(file);
            window.chooseMore("Save all branches");
            var scenario = window.model().explore().scenario();
            window.await(scenario.statusMessageProperty(), text -> text.startsWith("Saved"));
            assertTrue(Files.readString(file).contains("note: chosen"), Files.readString(file));
            Fx.run(() -> scenario.openScenario(file));
            window.until("the beginning of the scenario", () -> current(window).depth() == 0);
            settle(window);
            assertTrue(window.notices().notices().isEmpty(), window.notices().notices()::toString);
        }
    }

    @Test
    void randomStepShortcutTakesAStepAndEnabledActionsPrecedeDisabledOnes() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            explore(window, "raft");
            for (int i = 1; i < 5; i++) {
                window.press(KeyCode.CONTROL, KeyCode.R);
                settle(window);
                assertEquals(i, current(window).depth());
            }
            var choices = window.model().explore().actionList();
            var lines = Fx.call(() -> choices.visibleRows().get());
            int firstDisabled =
                    Iterables.indexOf(lines, ActionListRow.DisabledAction.class::isInstance);
            var later = lines.subList(firstDisabled, lines.size());
            assertTrue(later.stream().noneMatch(ActionListRow.StepEntry.class::isInstance));
            Fx.run(() -> window.tab(2));
            window.screenshot("74-random-steps");
        }
    }

    @Test
    void undeliverablePacketsAreShownOnRequest() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            explore(window, "raft");
            // Two candidates of one term do not accept each other's requests for a vote.
            for (var server : List.of("server0", "server1")) {
                window.click("#host-" + server + " .host-timeout");
                settle(window);
            }
            Fx.run(() -> window.tab(2));
            var choices = window.model().explore().actionList();
            int visibleCount = Fx.call(() -> choices.visiblePackets().get().size());
            window.click("#idle-packets");
            window.until("all packets", () -> choices.visiblePackets().get().size() > visibleCount);
        }
    }

    @Test
    void replayAfterAnEditReportsStepsThatAreNoLongerEnabled(@TempDir Path folder)
            throws IOException {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            var file = folder.resolve("Ticket.java");
            Files.writeString(file, GettingStartedWindowTest.codeBlock("java"));
            explore(window, file.toString());
            window.clickAction("HandOn");
            settle(window);
            window.clickAction("Take");
            settle(window);
            window.press(KeyCode.CONTROL, KeyCode.DIGIT1);
            Fx.run(() -> {
                var text =
                        window.model()
                                .source()
                                .displayedFileProperty()
                                .get()
                                .orElseThrow()
                                .textProperty();
                text.set(
                        text.get().replace("return to(new Host(true))", "return skip(\"is shy\")"));
            });
            window.press(KeyCode.CONTROL, KeyCode.S);
            window.await(window.model().source().hasUnsavedChangesProperty(), dirty -> !dirty);
            window.await(
                    window.model().source().compilationStateProperty(),
                    CompilationState.Ready.class::isInstance);
            window.press(KeyCode.CONTROL, KeyCode.DIGIT4);
            window.click("#explore-replay");
            window.until(
                    "the new version", () -> !current(window).droppedBranchMessages().isEmpty());
            settle(window);
            assertEquals(1, current(window).depth());
            assertEquals(
                    List.of("host1 Take is no longer possible: is shy"),
                    current(window).droppedBranchMessages());
            window.screenshot("76-survived-an-edit");

            var saved = folder.resolve("mine.scenario");
            window.chooseScenario(saved);
            window.chooseMore("Save all branches");
            window.await(
                    window.model().explore().scenario().statusMessageProperty(),
                    it -> it.startsWith("Saved"));
            assertTrue(Files.readString(saved).contains("\nmodel: Ticket.java\n"));
        }
    }

    @Test
    void explorationContinuesFromTheSelectedCounterexampleStep() {
        try (var window = new OpenWindow(Theme.DARK, 1280, 800)) {
            open(window, "paxos:forgets-vote");
            window.press(KeyCode.F5);
            window.await(
                    window.model().searchRun().stateProperty(),
                    RunState.Finished.class::isInstance);
            window.awaitFocus(".explore:checked");
            window.press(KeyCode.UP);

            settle(window);
            int depth = window.model().trace().selectedStateIndexProperty().get();
            assertEquals(depth, current(window).depth());
            window.screenshot("26-from-a-trace-dark");
            goToAnswer(window, "a claim is violated");
            window.until("the claim", () -> violatesClaim(window));
            window.screenshot("27-broken-claim-dark");
            Fx.run(() -> window.appearance().toggleTheme());
            window.screenshot("28-broken-claim", 2560, 1440);
        }
    }

    @Test
    void steppingThroughALibraryScenarioShowsItsNotes() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            explore(window, "paxos");
            openScenario(window, "paxos/duelling-proposers");
            window.screenshot("29-scenario");
            assertEquals(List.of(), current(window).notes());
            assertEquals(19, tree(window).activePath().size());

            for (int depth = 1; depth <= 8; depth++) {
                window.press(KeyCode.ALT, KeyCode.RIGHT);
                settle(window);
                assertEquals(depth, current(window).depth());
            }

            var note =
                    "Before proposer0 proposes, the same acceptors promise ballot 2 to proposer1.";
            assertEquals(List.of(note), current(window).notes());
            assertEquals(note, window.text(".standing-note > .label"));
            window.screenshot("30-scenario-step", 1440, 900);
        }
    }

    @Test
    void viewChangeScenarioShowsACardPerHostAndViolatesNoClaim() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            explore(window, "iron-rsl");
            openScenario(window, "iron-rsl/view-suspected");
            Fx.run(() -> {
                var explore = window.model().explore();
                explore.moveTo(explore.explorationTree().orElseThrow().activePath().getLast());
            });
            settle(window);
            assertEquals(
                    current(window).state().hosts().size(),
                    Fx.call(() -> window.all(".host-card").size()));
            assertEquals(List.of(), current(window).claimResults().orElseThrow().violations());
            window.screenshot("32-view-change");
            Fx.run(() -> window.appearance().toggleTheme());
            window.screenshot("33-view-change-dark", 2560, 1440);
        }
    }

    @Test
    void refinementViolationShowsTheSpecificationNextToTheTrace() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            open(window, "two-phase-commit:commits-early");
            window.press(KeyCode.F5);
            window.await(
                    window.model().searchRun().stateProperty(),
                    RunState.Finished.class::isInstance);
            window.awaitFocus(".explore:checked");
            var displayed = window.model().trace().displayedTraceProperty().get().orElseThrow();
            assertTrue(displayed.specificationRun().isPresent(), displayed::title);
            window.screenshot("31-refinement", 1440, 900);
        }
    }

    /// Returns the first node in an open context menu that matches the selector.
    static void explore(OpenWindow window, String spec) {
        open(window, spec);
        window.press(KeyCode.CONTROL, KeyCode.DIGIT4);
        window.until("the explorer", () -> window.model().explore().explorationTree().isPresent());
        settle(window);
        assertEquals(Page.EXPLORE, window.model().pageProperty().get());
    }

    static void openScenario(OpenWindow window, String name) {
        var bundled =
                window.model().library().protocolsProperty().get().stream()
                        .flatMap(each -> each.scenarios().stream())
                        .filter(each -> each.name().equals(name))
                        .findFirst()
                        .orElseThrow();
        var before = Fx.call(() -> tree(window));
        Fx.run(() ->
                window.model()
                        .explore()
                        .scenario()
                        .openScenario(bundled.name(), bundled.sourceText()));
        awaitOtherTree(window, before);
        settle(window);
        assertEquals("", window.model().explore().scenario().statusMessageProperty().get());
    }

    /// Waits until another exploration is open. There is none while it is loading.
    static void awaitOtherTree(OpenWindow window, ExplorationTree previous) {
        var explore = window.model().explore();
        window.until(
                "another exploration",
                () -> explore.explorationTree().orElse(previous) != previous);
    }

    static void takeFourSteps(OpenWindow window) {
        window.clickAction("StartBallot");
        settle(window);
        window.clickInto("#choice-filter");
        window.type("promise");
        window.click("#disabled-too");
        for (var action : List.of("GivePromise", "GivePromise", "HearPromise")) {
            window.clickAction(action);
            settle(window);
        }
        Fx.run(() -> window.model().explore().actionList().filterTextProperty().set(""));
        window.click("#disabled-too");
    }

    private static void goToAnswer(OpenWindow window, String question) {
        var ask = window.model().explore().ask();
        Fx.run(() -> {
            ask.textProperty().set(question);
            ask.ask();
        });
        window.await(ask.statusProperty(), AskViewModel.Status.Answered.class::isInstance);
        Fx.run(ask::goToEnd);
        settle(window);
    }

    private static boolean reachesGoal(OpenWindow window) {
        return current(window)
                .claimResults()
                .filter(it -> !it.reachedGoals().isEmpty())
                .isPresent();
    }

    private static boolean violatesClaim(OpenWindow window) {
        return current(window).claimResults().filter(it -> !it.violations().isEmpty()).isPresent();
    }

    static ExplorationTree tree(OpenWindow window) {
        return window.model().explore().explorationTree().orElseThrow();
    }

    static ExplorationNode current(OpenWindow window) {
        return tree(window).currentNode();
    }

    /// Waits until the current state's actions, diagram and claim results are displayed.
    static void settle(OpenWindow window) {
        var explore = window.model().explore();
        window.await(explore.actionList().loadStatusProperty(), LoadStatus.ALL::equals);
        window.until(
                "the path",
                () -> {
                    var tree = explore.explorationTree().orElseThrow();
                    int visibleCount =
                            explore.presentationModeProperty().get()
                                            || explore.scenario()
                                                    .questions()
                                                    .currentQuestion()
                                                    .isPresent()
                                    ? tree.currentNode().depth() + 1
                                    : tree.activePath().size();
                    return explore.traceViewModel().stepRowsProperty().get().size() == visibleCount
                            && explore.diagrams()
                                            .strip()
                                            .contentProperty()
                                            .get()
                                            .strip()
                                            .stateCount()
                                    == visibleCount
                            && !explore.playback().schedulerRunningProperty().get()
                            && explore.actionList().loadStatusProperty().get() == LoadStatus.ALL
                            && explore.traceViewModel().selectedStateIndexProperty().get()
                                    == tree.currentNode().depth()
                            && tree.currentNode().claimResults().isPresent();
                });
    }

    private static void open(OpenWindow window, String spec) {
        Fx.run(() -> window.model().open(spec));
        window.await(
                window.model().source().compilationStateProperty(),
                CompilationState.Ready.class::isInstance);
    }
}
