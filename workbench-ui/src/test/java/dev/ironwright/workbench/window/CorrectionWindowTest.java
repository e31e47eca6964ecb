package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.Resources;

import dev.ironwright.explorer.Plan;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioReplayer;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.reports.document.TitledTrace;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.theme.Theme;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.scene.text.Text;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;

/// Finds the faulty line of a published bug in its generated code.
@Tag("extended")
class CorrectionWindowTest {
    private static DisplayedTrace replay(String scenarioPath) throws IOException {
        var resource =
                Resources.getResource("dev/ironwright/samples/" + scenarioPath + ".scenario");
        var scenario = Scenario.parse(scenarioPath, Resources.toString(resource, UTF_8));
        var model = Loader.load(scenario.modelName());
        var instance =
                scenario.instantiate(model.model(), model.variant().orElseThrow().settings());
        var trace =
                new ScenarioReplayer(instance)
                        .replayRevealingAnswers(scenario)
                        .trace()
                        .orElseThrow();
        var subject = new ConfiguredModel(model.name(), model, instance, Plan.DEFAULT, "");
        var claims = new StateClaims(instance);
        var violations = trace.states().stream().flatMap(it -> claims.violation(it).stream());
        var title = "violates " + violations.findFirst().orElseThrow().property();
        return DisplayedTrace.of(subject, new TitledTrace(trace, "violated", title, ""));
    }

    /// Only the rows in view have nodes.
    private static String textInView(OpenWindow window, String rows) {
        return window.all(rows + " .text").stream()
                .map(it -> ((Text) it).getText())
                .collect(Collectors.joining());
    }

    @ParameterizedTest
    @CsvSource({
        "vrstatetransfer/lost-operation, replica1.log, .added-line, enterView",
        "raftmembership/disjoint-quorums, has committed no entry, .removed-line, committed.term",
        "zyzzyva/old-certificate, is disabled, .added-line, MAX_VALUE"
    })
    void oneClickShowsTheFaultyLine(String scenario, String reason, String mark, String code)
            throws IOException {
        var trace = replay(scenario);
        var name = "correction-" + trace.configuredModel().instance().model().name();
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            Fx.run(() -> window.model().openTrace(trace));
            window.click("#compare-with-corrected");
            for (var pane : List.of("#step-code ", "#generated-code ")) {
                window.until(
                        "the change in " + pane,
                        () -> textInView(window, pane + mark).contains(code));
            }
            WindowTest.awaitGeneratedPath(window);
            window.screenshot(name);
            var status = window.text("#correction-status");
            assertTrue(status.contains(reason), status);

            window.click("#show-corrected-trace");
            window.until("the divergence", () -> window.shows("#divergence"));
            int step = Fx.call(() -> window.model().trace().selectedStateIndexProperty().get()) + 1;
            assertEquals("Traces differ from state " + step, window.text("#divergence"));

            Fx.run(() -> {
                window.model().setBugHunt(true);
                window.model().openTrace(trace);
                window.model().trace().selectState(step - 1);
            });
            window.until(
                    "unmarked code",
                    () ->
                            window.shows("#step-code .note-line")
                                    && window.all(".changed-gutter").stream()
                                            .noneMatch(Nodes::isShown));
            assertFalse(Fx.call(() -> window.shows("#correction")));
        }
    }
}
