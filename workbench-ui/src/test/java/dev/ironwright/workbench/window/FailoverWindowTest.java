package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.operations.status.ClaimVerdict;
import dev.ironwright.workbench.cluster.ClusterViewModel;
import dev.ironwright.workbench.services.ServerCluster.ServerStatus;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.theme.Theme;

import javafx.scene.input.KeyCode;

import org.fxmisc.richtext.CodeArea;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;

/// Follows `docs/exporting.md` in the window, and takes its screenshots.
class FailoverWindowTest {

    private static final Path MODEL =
            Path.of(System.getProperty("tests.root"), "samples/tutorial/Failover.java");

    @TempDir private Path folder;

    private String correctedModel() throws IOException {
        return Files.writeString(
                        folder.resolve("Failover.java"),
                        Files.readString(MODEL).replace("(term < self", "(term <= self"))
                .toString();
    }

    @Tag("long")
    @Test
    void claimIsViolatedAndThenProved() throws IOException {
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            var guide = new GuideReader(window);
            window.chooseFiles(folder.resolve("copy"));
            window.chooseFolder(folder);
            window.click("#example-failover");
            guide.follow(1);
            window.await(window.model().pageProperty(), Page.EXPLORE::equals);
            Fx.run(() -> window.model().trace().selectState(5));
            window.until(
                    "the step's conditions",
                    () ->
                            window.all("#step-code .code-area").stream()
                                    .map(it -> ((CodeArea) it).getText())
                                    .anyMatch(it ->
                                            it.contains("GrantVote") && it.contains("is false")));

            window.until(
                    "the generated code",
                    () ->
                            window.all(".code-area").stream()
                                    .anyMatch(it ->
                                            ((CodeArea) it).getText().contains("Step grantVote(")));
            WindowTest.awaitGeneratedPath(window);
            window.screenshot("failover-counterexample");

            guide.follow(2);
            guide.follow(3);
            awaitVerdict(window, ClaimVerdict.PROVED);
            guide.follow(4);
            guide.awaitInstruction(5);
            var readme = Files.readAllLines(folder.resolve("failover-generated/README.md"));
            assertTrue(
                    readme.stream().anyMatch(it -> it.matches("(?i).*OneLeader.*\\| \\**proved.*")),
                    readme::toString);
            window.screenshot("guide-export");
            guide.follow(5);
            var leader = awaitLeader(window, "");
            window.click("#toggle-" + leader);
            awaitLeader(window, leader);
            window.click("#end-cluster");
            window.click("#close-guide");

            window.click("#page-claims");
            window.screenshot("failover-proof");
            ProofWindowTest.saveLemmas(window);
            awaitVerdict(window, ClaimVerdict.PROVED);
        }
    }

    private static void awaitVerdict(OpenWindow window, ClaimVerdict verdict) {
        var proof = window.model().claims().proof();
        ProofWindowTest.awaitResult(window, _ -> proof.currentResult().isPresent());
        window.await(
                window.model().claims().rowsProperty(),
                rows -> rows.size() == 1 && rows.getFirst().status().verdict() == verdict);
    }

    @Tag("extended")
    @Test
    void clusterPageShowsTheNewLeaderAndHidesHeartbeats() throws IOException {
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            window.open(correctedModel());
            window.press(KeyCode.F10);
            var cluster = window.model().cluster();
            var trace = cluster.stepsViewModel().traceViewModel();
            var first = awaitLeader(window, "");
            window.click("#toggle-" + first);
            var second = awaitLeader(window, first);
            var diagram =
                    window.await(
                            trace.sequenceDiagramProperty(),
                            it ->
                                    !it.events().sections().isEmpty()
                                            && it.events()
                                                    .notes()
                                                    .getLast()
                                                    .text()
                                                    .equals(second + ": CANDIDATE → LEADER"));
            assertEquals("stopped", diagram.events().sections().getFirst().condition().text());
            assertTrue(
                    diagram.rows().stream().noneMatch(row -> row.title().equals("SendHeartbeat")));
            assertTrue(Fx.call(() -> window.shows("#leader-" + second)));
            window.screenshot("failover-cluster");

            Fx.run(() -> cluster.stepsViewModel().showsIdleStepsProperty().set(true));
            window.await(
                    trace.stepRowsProperty(),
                    rows -> rows.stream().anyMatch(row -> row.title().equals("SendHeartbeat")));
            window.click("#end-cluster");
            window.await(cluster.phaseProperty(), ClusterViewModel.Phase.NONE::equals);
        }
    }

    @Tag("extended")
    @Test
    void clusterPageWarnsOfATimerThatOnlyANameSelects() throws IOException {
        var file = Path.of(correctedModel());
        Files.writeString(file, Files.readString(file).replace("@Triggered(Trigger.PERIODIC)", ""));
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            window.open(file.toString());
            window.press(KeyCode.F10);
            var cluster = window.model().cluster();
            window.await(cluster.phaseProperty(), ClusterViewModel.Phase.RUNNING::equals);
            var warning = Fx.call(cluster.startupErrorProperty()::get);
            assertTrue(warning.startsWith("Warning: SendHeartbeat has a timer"), warning);
            window.screenshot("cluster-timer-warning");
            window.click("#end-cluster");
            window.await(cluster.phaseProperty(), ClusterViewModel.Phase.NONE::equals);
        }
    }

    private static String awaitLeader(OpenWindow window, String formerLeader) {
        Predicate<ServerStatus> isNewLeader =
                it -> it.isLeader() && !it.name().equals(formerLeader);
        var servers =
                window.await(
                        window.model().cluster().serversProperty(),
                        all -> all.stream().anyMatch(isNewLeader));
        return servers.stream().filter(isNewLeader).findFirst().orElseThrow().name();
    }
}
