package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;

import dev.ironwright.workbench.WorkbenchViewModel.Page;
import dev.ironwright.workbench.explore.ShortestPathViewModel;
import dev.ironwright.workbench.explore.hosts.Choice;
import dev.ironwright.workbench.explore.hosts.ChoicesViewModel.Knowing;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationTree;
import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.services.Exploration.Aim;
import dev.ironwright.workbench.source.ModelState;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.input.KeyCode;
import javafx.stage.Window;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Tests the Explore page with mouse and keyboard input, and saves screenshots.
class ExploreWindowTest {

    @Test
    void aProtocolIsExploredByClicksAndKeys() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            explore(window, "paxos");
            window.picture("20-explore");
            fourSteps(window);
            assertEquals(4, current(window).depth());
            assertEquals(5, window.model().explore().path().stepsProperty().get().size());
            window.press(KeyCode.ALT, KeyCode.LEFT);
            window.press(KeyCode.CONTROL, KeyCode.Z);
            settle(window);
            assertEquals(2, current(window).depth());
            window.picture("21-back");
            window.press(KeyCode.CONTROL, KeyCode.SHIFT, KeyCode.Z);
            settle(window);
            assertEquals(3, current(window).depth());
            window.press(KeyCode.ALT, KeyCode.LEFT);
            settle(window);
            window.clickLine(".choice-list", "StartBallot");
            settle(window);
            assertEquals(6, visits(window).count(), "the first branch is kept");
            window.clickLine(".visit-tree", "HearPromise");
            settle(window);
            assertEquals(4, current(window).depth());
            Fx.run(() -> window.tab(1));
            window.picture("22-packets");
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
    void theShortestWayToAGoalIsKeptAsAScenario(@TempDir Path folder) throws IOException {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            explore(window, "paxos");
            fourSteps(window);
            var goal = Fx.call(() -> window.model().explore().way().aims().getFirst());
            seek(window, goal);
            window.until("the goal", () -> met(window));
            window.picture("23-shortest-way");
            Fx.run(() -> window.appearance().toggle());
            window.picture("24-shortest-way-dark", 2560, 1440);
            Fx.run(() -> window.tab(2));
            window.clickInto("#story-note");
            window.type("chosen");
            window.picture("25-story-dark");
            var file = folder.resolve("chosen.scenario");
            window.chooseScenario(file);
            window.click("#save-scenario");
            var story = window.model().explore().scenario();
            window.await(story.toldProperty(), text -> text.startsWith("Saved"));
            assertTrue(Files.readString(file).contains("note: chosen"), Files.readString(file));
            Fx.run(() -> story.open(file));
            window.until("the beginning of the scenario", () -> current(window).depth() == 0);
            settle(window);
            assertTrue(window.notices().notices().isEmpty(), window.notices().notices()::toString);
        }
    }

    @Test
    void whatCanHappenComesFirstAndAnyOfItAtRandom() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            explore(window, "raft");
            for (int i = 1; i < 5; i++) {
                window.press(KeyCode.CONTROL, KeyCode.R);
                settle(window);
                assertEquals(i, current(window).depth());
            }
            var choices = window.model().explore().choices();
            var lines = Fx.call(() -> choices.lines().get());
            int refused = Iterables.indexOf(lines, Choice.Refused.class::isInstance);
            var later = lines.subList(refused, lines.size());
            assertTrue(later.stream().noneMatch(Choice.Step.class::isInstance));
            Fx.run(() -> window.tab(1));
            window.picture("74-random-steps");
            int shown = Fx.call(() -> choices.usefulPackets().get().size());
            window.click("#idle-packets");
            window.until("all packets", () -> choices.usefulPackets().get().size() > shown);

            window.click("#ways");
            window.until(
                    "the filter of the menu",
                    () -> inMenu("#menu-filter").filter(Node::isFocused).isPresent());
            window.type("committed");
            window.picture("75-filtered-ways");
            window.press(KeyCode.ENTER);
            window.await(
                    window.model().explore().way().stateProperty(),
                    ShortestPathViewModel.State.Told.class::isInstance);
        }
    }

    @Test
    void anExplorationSurvivesAnEdit(@TempDir Path folder) throws IOException {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            var file = folder.resolve("Ticket.java");
            Files.writeString(file, GettingStartedWindowTest.block("java"));
            explore(window, file.toString());
            window.clickLine(".choice-list", "HandOn");
            settle(window);
            window.clickLine(".choice-list", "Take");
            settle(window);
            window.press(KeyCode.CONTROL, KeyCode.DIGIT1);
            Fx.run(() -> {
                var text =
                        window.model().source().fileProperty().get().orElseThrow().textProperty();
                text.set(
                        text.get().replace("return to(new Host(true))", "return skip(\"is shy\")"));
            });
            window.press(KeyCode.CONTROL, KeyCode.S);
            window.await(window.model().source().dirtyProperty(), dirty -> !dirty);
            window.await(
                    window.model().source().stateProperty(), ModelState.Ready.class::isInstance);
            window.press(KeyCode.CONTROL, KeyCode.DIGIT4);
            window.click("#explore-replay");
            window.until("the new version", () -> !current(window).lost().isEmpty());
            settle(window);
            assertEquals(1, current(window).depth());
            assertEquals(
                    List.of("host1 Take is no longer possible: is shy"), current(window).lost());
            window.picture("76-survived-an-edit");

            var saved = folder.resolve("mine.scenario");
            window.chooseScenario(saved);
            window.click("#save-scenario");
            window.await(
                    window.model().explore().scenario().toldProperty(),
                    it -> it.startsWith("Saved"));
            assertTrue(Files.readString(saved).contains("\nmodel: Ticket.java\n"));
        }
    }

    @Test
    void fromACounterexampleOnByHand() {
        try (var window = new OpenWindow(Theme.DARK, 1280, 800)) {
            open(window, "paxos:forgets-vote");
            window.press(KeyCode.F5);
            window.await(window.model().run().stateProperty(), RunState.Finished.class::isInstance);
            window.focused(".trace");
            window.press(KeyCode.UP);
            window.click("#explore-from-here");
            window.until("the explorer", () -> window.model().explore().visits().isPresent());
            settle(window);
            int depth = window.model().trace().selectedProperty().get();
            assertEquals(depth, current(window).depth());
            window.picture("26-from-a-trace-dark");
            seek(window, new Aim.AnyFailure());
            window.until("the claim", () -> broken(window));
            window.picture("27-broken-claim-dark");
            Fx.run(() -> window.appearance().toggle());
            window.picture("28-broken-claim", 2560, 1440);
        }
    }

    @Test
    void aScenarioOfTheLibraryIsGoneThrough() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            explore(window, "paxos");
            scenario(window, "paxos/duelling-proposers");
            window.picture("29-scenario");
            assertEquals(List.of("proposer0 starts ballot 1."), current(window).notes());
            assertEquals(19, visits(window).path().size());

            for (int depth = 1; depth <= 5; depth++) {
                window.press(KeyCode.ALT, KeyCode.RIGHT);
                settle(window);
                assertEquals(depth, current(window).depth());
            }

            var note =
                    "Before proposer0 proposes, the same acceptors promise ballot 2 to proposer1.";
            assertEquals(List.of(note), current(window).notes());
            assertEquals(note, window.text(".standing-note > .label"));
            window.picture("30-scenario-step", 1440, 900);
        }
    }

    @Test
    void largeReplicasAreExploredInAViewChange() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            explore(window, "iron-rsl");
            scenario(window, "iron-rsl/view-suspected");
            Fx.run(() -> {
                var explore = window.model().explore();
                explore.go(explore.visits().orElseThrow().path().getLast());
            });
            settle(window);
            assertEquals(
                    current(window).state().hosts().size(),
                    Fx.call(() -> window.all(".host-card").size()));
            assertEquals(List.of(), current(window).standing().orElseThrow().broken());
            window.picture("32-view-change");
            Fx.run(() -> window.appearance().toggle());
            window.picture("33-view-change-dark", 2560, 1440);
        }
    }

    @Test
    void aSpecificationStandsBesideTheTraceThatLeavesIt() {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            open(window, "two-phase-commit:commits-early");
            window.press(KeyCode.F5);
            window.await(window.model().run().stateProperty(), RunState.Finished.class::isInstance);
            window.focused(".trace");
            var displayed = window.model().trace().showingProperty().get().orElseThrow();
            assertTrue(displayed.beside().isPresent(), displayed::title);
            window.picture("31-refinement", 1440, 900);
        }
    }

    /// What the selector finds in a menu that is open.
    private static Optional<Node> inMenu(String selector) {
        return Window.getWindows().stream()
                .filter(ContextMenu.class::isInstance)
                .flatMap(menu -> menu.getScene().getRoot().lookupAll(selector).stream())
                .findFirst();
    }

    static void explore(OpenWindow window, String spec) {
        open(window, spec);
        window.press(KeyCode.CONTROL, KeyCode.DIGIT4);
        window.until("the explorer", () -> window.model().explore().visits().isPresent());
        settle(window);
        assertEquals(Page.EXPLORE, window.model().pageProperty().get());
    }

    static void scenario(OpenWindow window, String name) {
        var tale =
                window.model().library().protocolsProperty().get().stream()
                        .flatMap(each -> each.tales().stream())
                        .filter(each -> each.name().equals(name))
                        .findFirst()
                        .orElseThrow();
        var before = Fx.call(() -> visits(window));
        Fx.run(() -> window.model().explore().scenario().open(tale.name(), tale.text()));
        window.until("the scenario", () -> visits(window) != before);
        settle(window);
        assertEquals("", window.model().explore().scenario().toldProperty().get());
    }

    static void fourSteps(OpenWindow window) {
        window.clickLine(".choice-list", "StartBallot");
        settle(window);
        window.clickInto("#choice-filter");
        window.type("promise");
        window.click("#disabled-too");
        for (var action : List.of("GivePromise", "GivePromise", "HearPromise")) {
            window.clickLine(".choice-list", action);
            settle(window);
        }
        Fx.run(() -> window.model().explore().choices().filterProperty().set(""));
        window.click("#disabled-too");
    }

    private static void seek(OpenWindow window, Aim aim) {
        var way = window.model().explore().way();
        Fx.run(() -> way.seek(aim));
        window.await(way.stateProperty(), ShortestPathViewModel.State.Told.class::isInstance);
        settle(window);
    }

    private static boolean met(OpenWindow window) {
        return current(window).standing().filter(it -> !it.goals().isEmpty()).isPresent();
    }

    private static boolean broken(OpenWindow window) {
        return current(window).standing().filter(it -> !it.broken().isEmpty()).isPresent();
    }

    static ExplorationTree visits(OpenWindow window) {
        return window.model().explore().visits().orElseThrow();
    }

    static ExplorationNode current(OpenWindow window) {
        return visits(window).current();
    }

    /// Waits until everything is shown of where one stands.
    static void settle(OpenWindow window) {
        var explore = window.model().explore();
        window.await(explore.choices().knowingProperty(), Knowing.ALL::equals);
        window.until(
                "the path",
                () -> {
                    var now = explore.visits().orElseThrow();
                    int shown =
                            explore.presentingProperty().get()
                                    ? now.current().depth() + 1
                                    : now.path().size();
                    return explore.path().stepsProperty().get().size() == shown
                            && !explore.playback().runningProperty().get()
                            && explore.choices().knowingProperty().get() == Knowing.ALL
                            && explore.path().selectedProperty().get() == now.current().depth()
                            && now.current().standing().isPresent();
                });
    }

    private static void open(OpenWindow window, String spec) {
        Fx.run(() -> window.model().open(spec));
        window.await(window.model().source().stateProperty(), ModelState.Ready.class::isInstance);
    }
}
