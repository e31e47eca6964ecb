package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.theme.Theme;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Tests how the Cluster page shows the results for stored, partial step logs.
@Tag("integration")
class PartialLogsWindowTest {

    @TempDir Path folder;

    private void follow(OpenWindow window, String model, String host, String bounds, String lines)
            throws IOException {
        var header = "{'host':'%s','protocol':'%s','bounds':{%s}}\n".formatted(host, model, bounds);
        Files.writeString(
                folder.resolve(host + ".steps.jsonl"), (header + lines).replace('\'', '"'));
        window.open(model);
        window.click("#page-cluster");
        window.chooseFolder(folder);
        window.click("#follow-logs");
        var steps = window.model().cluster().stepsViewModel();
        window.until(
                "the logs are open",
                () ->
                        steps.hasStepsProperty().get()
                                || !steps.errorMessageProperty().get().isEmpty());
        assertEquals("", steps.errorMessageProperty().get());
    }

    /// In these tests, the last step that is shown fits the model.
    private static void awaitResult(OpenWindow window) {
        var trace =
                window.await(
                        window.model().cluster().stepsViewModel().counterexampleProperty(),
                        Optional::isPresent);
        assertFalse(trace.orElseThrow().endsInFailure());
    }

    @Tag("extended")
    @Test
    void listsTheFailedCandidates() throws IOException {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            follow(
                    window,
                    "iron-kv",
                    "administrator0",
                    "'shards':2",
                    "{'action':'MoveRange'}\n{'action':'MoveRange','state':{'shards':7}}\n");
            awaitResult(window);
            window.screenshot("88-cluster-candidates");
            assertTrue(window.text("#cluster-verdict").startsWith("After 1 step,"));
            assertTrue(window.text("#conformance-details").contains("next step:\n• MoveRange("));
            assertTrue(window.shows(".cluster-bad"));
            window.click("#open-difference");
            window.await(window.model().pageProperty(), Page.EXPLORE::equals);
            window.screenshot("88-cluster-candidates-trace");
        }
    }

    @Test
    void inconclusiveResultIsNotShownAsAFailure() throws IOException {
        try (var window = new OpenWindow(Theme.DARK, 1280, 800)) {
            follow(
                    window,
                    "lock",
                    "host0",
                    "'hosts':3",
                    "{'action':'Grant'}\n{'action':'Accept'}\n");
            awaitResult(window);
            window.screenshot("89-cluster-inconclusive-dark");
            assertTrue(window.shows(".cluster-caution"));
            window.click("#open-difference");
            window.await(window.model().pageProperty(), Page.EXPLORE::equals);
            window.screenshot("89-cluster-inconclusive-trace-dark");
        }
    }

    /// The log predates the parameter `legacy`, and its host is not among the default ones.
    @Test
    void infersTheBoundsThatAnOlderLogLacks() throws IOException {
        try (var window = new OpenWindow(Theme.LIGHT, 1280, 800)) {
            follow(window, "raft-service", "server3", "'members':3", "");
            var instance =
                    window.model()
                            .cluster()
                            .stepsViewModel()
                            .conformanceProperty()
                            .get()
                            .orElseThrow()
                            .instance();
            assertEquals(true, instance.model().bounds().values(instance.bounds()).get("legacy"));
        }
    }
}
