package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.reports.suspects.Suspect;
import dev.ironwright.workbench.explore.SuspectsViewModel;
import dev.ironwright.workbench.explore.SuspectsViewModel.Status;
import dev.ironwright.workbench.services.Settings;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Tests the suspects of a counterexample, and their experiments.
@Tag("extended")
class SuspectsWindowTest {

    private static SuspectsViewModel suspectsOf(OpenWindow window) {
        return window.model().explore().suspects();
    }

    private static void check(OpenWindow window, String model) {
        window.open(model);
        window.press(KeyCode.F5);
        window.await(window.model().trace().displayedTraceProperty(), Optional::isPresent);
    }

    private static List<Suspect> awaitSuspects(OpenWindow window) {
        window.until("a suspect", () -> window.shows("#suspect-1"));
        var status = Fx.call(() -> suspectsOf(window).statusProperty().get());
        return assertInstanceOf(Status.Finished.class, status).suspects().ranked();
    }

    private static int selectedIndex(OpenWindow window) {
        return Fx.call(() -> window.model().trace().selectedStateIndexProperty().get());
    }

    @Tag("long")
    @Test
    void suspectsAreMarkedAndOneClickAppliesAnExperiment(@TempDir Path folder) throws IOException {
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            Fx.run(() -> suspectsOf(window).enabledProperty().set(true));
            check(window, "paxos:forgets-vote");
            var suspects = awaitSuspects(window);
            var first = suspects.getFirst();
            assertTrue(
                    window.text("#experiment-1")
                            .matches("\\w+\\.java:\\d+: No violation remains if .*"));
            assertTrue(window.text("#suspects-status").contains(" graph"));

            window.click("#show-overview");
            window.until(
                    "the marks", () -> window.all(".overview-suspect").size() == suspects.size());
            window.click("#suspect-" + suspects.size());
            assertEquals(suspects.getLast().stateIndex(), selectedIndex(window));
            window.click("#suspect-1");
            window.until("the code", () -> window.shows("#step-code .code-area"));
            LaptopScreen.capture(window, "suspects");

            window.press(KeyCode.HOME);
            window.click("#show-sequence");
            window.click("#apply-experiment-1");
            window.until("the difference", () -> window.shows("#divergence"));
            int number = first.stateIndex() + 1;
            assertEquals(first.stateIndex(), selectedIndex(window));
            assertEquals("Traces differ from state " + number, window.text("#divergence"));
            var result = window.text("#experiment-result");
            assertTrue(result.startsWith("The experiment forbids step " + number), result);
            assertTrue(result.endsWith("violate no claim."), result);
            LaptopScreen.capture(window, "suspects-experiment");

            var page = folder.resolve("bug.html");
            window.chooseFiles(page);
            window.press(KeyCode.CONTROL, KeyCode.T);
            window.until("the page", () -> Files.exists(page));
            assertTrue(Files.readString(page).contains("<div id=\"suspects\">"));
        }
    }

    @Test
    void experimentAppliesToAnExecutionOfTheUser() {
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            Fx.run(() -> suspectsOf(window).enabledProperty().set(true));
            check(window, "lock:keeps-the-lock");
            var first = awaitSuspects(window).getFirst();
            var explore = window.model().explore();
            var host =
                    Fx.call(() ->
                            explore.configuredModel().orElseThrow().instance().hosts().getLast());
            Runnable branchOff =
                    () -> explore.hosts().updateInterventions(it -> it.withStopToggled(host));
            Fx.run(branchOff);
            window.until(
                    "an own path",
                    () ->
                            window.model()
                                    .trace()
                                    .shownPathProperty()
                                    .get()
                                    .filter(it -> it.claimName().isEmpty())
                                    .isPresent());
            window.click("#apply-experiment-1");
            window.until("the difference", () -> window.shows("#divergence"));
            assertEquals(first.stateIndex(), selectedIndex(window));

            assertEquals(
                    "The experiment forbids step 2, host0 Grant. The remaining steps violate no"
                            + " claim.",
                    window.text("#experiment-result"));

            Fx.run(explore::goToInitialState);
            Fx.run(branchOff);
            window.until(
                    "a path without steps",
                    () -> window.model().trace().stepRowsProperty().get().size() == 1);
            window.click("#apply-experiment-1");
            window.until("the result", () -> window.shows("#experiment-result"));
            assertEquals(
                    "The experiment forbids no step of this execution.",
                    window.text("#experiment-result"));

            window.click("#suspect-1");
            assertTrue(Fx.call(() -> explore.branches().isOnCheckedTrace()));
            assertEquals(first.stateIndex(), selectedIndex(window));
        }
    }

    @Test
    void searchIsCancelledAndRepeated() {
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            check(window, "lock:keeps-the-lock");
            window.whileBusy(() -> {
                window.chooseMore("Find suspects");
                window.until("the search", () -> window.shows("#stop-suspects"));
                window.press(KeyCode.SHIFT, KeyCode.F5);
                window.until("the offer", () -> window.shows("#find-suspects"));
            });
            assertEquals(
                    "No suspects: the experiments were stopped.", window.text("#suspects-status"));
            window.click("#find-suspects");
            assertFalse(awaitSuspects(window).isEmpty());
        }
    }

    @Test
    void presentationAndTheUserTurnSuspectsOff() {
        var settings = Settings.inMemory();
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768, settings)) {
            Fx.run(() -> suspectsOf(window).enabledProperty().set(true));
            check(window, "lock:keeps-the-lock");
            window.click("#show-overview");
            var explore = window.model().explore();
            window.until("the marks", () -> window.shows(".overview-suspect"));
            Fx.run(() -> explore.presentationModeProperty().set(true));
            assertInstanceOf(
                    Status.Absent.class, Fx.call(() -> suspectsOf(window).statusProperty().get()));
            Fx.run(() -> explore.presentationModeProperty().set(false));
            awaitSuspects(window);

            window.click("#show-overview");
            window.until("the marks", () -> window.shows(".overview-suspect"));
            window.chooseMore("Find suspects");
            window.until(
                    "no suspects",
                    () -> !window.shows("#suspects") && !window.shows(".overview-suspect"));
            assertEquals(Optional.of("false"), settings.get("suspects.enabled"));
        }
    }
}
