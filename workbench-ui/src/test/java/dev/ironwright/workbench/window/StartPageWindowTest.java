package dev.ironwright.workbench.window;

import static dev.ironwright.workbench.window.ExploreWindowTest.current;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.fixtures.Relays;
import dev.ironwright.workbench.source.CompilationState;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.control.Labeled;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Tests the start page's examples and buttons.
@Tag("extended")
class StartPageWindowTest {

    @Test
    void viewChangeExamplesOpenOnTheExplorePageWithTheLibraryHidden() {
        // Wide enough that the Explore page would otherwise keep the library.
        try (var window = new OpenWindow(Theme.LIGHT, 1700, 800)) {
            for (var spec : List.of("iron-rsl", "viewstamped-replication", "raft")) {
                window.until("the library", () -> window.shows(".library"));
                window.click("#example-" + spec);
                assertEquals(Page.EXPLORE, window.model().pageProperty().get());
                var explore = window.model().explore();
                window.until(
                        "an exploration of " + spec,
                        () ->
                                explore.configuredModel()
                                        .filter(it -> it.modelNameOrPath().equals(spec))
                                        .isPresent());
                assertFalse(Fx.call(() -> window.shows(".library")));
                Fx.run(() -> window.model().pageProperty().set(Page.START));
            }
            assertEquals(List.of(), window.notices().notices());
        }
    }

    @Test
    void smallExamplesOpenInTheEditor() {
        try (var window = new OpenWindow(Theme.LIGHT, 1097, 617)) {
            window.screenshot("start-page-small");
            for (var spec : List.of("lock", "two-phase-commit", "paxos")) {
                window.click("#example-" + spec);
                var source = window.model().source();
                window.await(
                        source.compilationStateProperty(),
                        CompilationState.Ready.class::isInstance);
                assertEquals(spec, source.modelNameOrPathProperty().get());
                assertEquals(Page.MODEL, window.model().pageProperty().get());
                assertTrue(Fx.call(() -> window.shows(".library")));
                window.click("#page-start");
            }
        }
    }

    @Test
    void paxosBugLeadsToItsViolationWithoutBlankRows() {
        followPaxosScenarios("forgotten-vote");
    }

    @Tag("long")
    @Test
    void otherPaxosScenariosLeadToTheirEnd() {
        followPaxosScenarios("vote-carried-over", "chosen-and-unknown", "duelling-proposers");
    }

    private static void followPaxosScenarios(String... names) {
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            var blankRows = watchForBlankRows(window);
            for (var name : names) {
                window.click("#example-paxos-" + name);
                window.until("the scenario", () -> window.shows("#next-slide"));
                while (Fx.call(() -> window.shows("#next-slide"))) {
                    PartitionWindowTest.click(window, "#next-slide");
                }
                assertEquals(List.of(), current(window).children());
                assertEquals(name.equals("forgotten-vote"), current(window).violatesClaim());
                window.click("#page-start");
            }
            assertEquals(List.of(), Fx.call(() -> List.copyOf(blankRows)));
        }
    }

    /// Collects the labels of Visited that any frame paints before they are laid out.
    private static List<String> watchForBlankRows(OpenWindow window) {
        var blankRows = new ArrayList<String>();
        Runnable inspect =
                () ->
                        window.all(".visit-tree .step-index").stream()
                                .map(Labeled.class::cast)
                                .filter(label -> label.getWidth() == 0)
                                .forEach(label -> blankRows.add(label.getText()));
        Fx.run(() -> {
            var root = window.node(".workbench");
            root.getScene().addPreLayoutPulseListener(() -> Panes.runAfterLayout(root, inspect));
        });
        return blankRows;
    }

    @Tag("long")
    @Test
    void smallExamplesLeadToAnExport(@TempDir Path folder) {
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            window.chooseFolder(folder);
            for (var name : List.of("lock", "two-phase-commit", "paxos")) {
                window.click("#example-" + name);
                new GuideReader(window).followAll();
                assertTrue(Files.exists(folder.resolve(name + "-generated/README.md")));
                window.click("#page-start");
            }
        }
    }

    @Test
    void tutorialLeadsToTheFixAndKeepsItWhenReopened(@TempDir Path folder) throws IOException {
        var copy = folder.resolve("failover");
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            var guide = new GuideReader(window);
            window.chooseFiles(copy, copy);
            window.click("#example-failover");
            guide.follow(1);
            guide.awaitInstruction(2);
            LaptopScreen.capture(window, "guide-counterexample");
            guide.follow(2);
            guide.awaitInstruction(3);
            window.click("#page-start");
            window.click("#example-failover");
            window.until("the guide", () -> window.shows(".guide"));
            assertTrue(Files.readString(copy.resolve("Failover.java")).contains("term <= self"));
            window.open("lock");
            assertFalse(Fx.call(() -> window.shows(".guide")));
        }
    }

    @Test
    void openingAnExampleAsksBeforeDiscardingEdits(@TempDir Path folder) throws IOException {
        var file = Files.writeString(folder.resolve("Relay.java"), Relays.text());
        try (var window = new OpenWindow(Theme.DARK, 1280, 800)) {
            window.screenshot("start-page-dark");
            window.chooseFiles(file);
            window.click("#start-open");
            var source = window.model().source();
            window.await(
                    source.compilationStateProperty(), CompilationState.Ready.class::isInstance);
            Fx.run(() ->
                    source.displayedFileProperty()
                            .get()
                            .orElseThrow()
                            .textProperty()
                            .set("edited"));
            window.click("#page-start");
            window.click("#example-raft");
            window.click("#answer-cancel");
            assertEquals(Page.START, window.model().pageProperty().get());
            assertEquals("edited", window.text());
        }
    }
}
