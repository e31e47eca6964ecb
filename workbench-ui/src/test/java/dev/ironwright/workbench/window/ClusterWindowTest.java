package dev.ironwright.workbench.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.cluster.ClusterViewModel.Phase;
import dev.ironwright.workbench.explore.hosts.ActionListViewModel.LoadStatus;
import dev.ironwright.workbench.services.ServerCluster.ServerStatus;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.theme.Theme;
import dev.ironwright.workbench.trace.model.StepRow;

import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Tests starting a cluster, sending requests and restarting a server from the Cluster page.
@Tag("extended")
class ClusterWindowTest {

    @Test
    void clusterKeepsAnsweringWhileOneServerIsStopped() {
        try (var window = new OpenWindow(Theme.LIGHT, 1366, 768)) {
            window.press(KeyCode.CONTROL, KeyCode.DIGIT6);
            assertEquals(Page.CLUSTER, window.model().pageProperty().get());
            window.screenshot("80-cluster-none");
            window.open("iron-rsl");
            window.click("#page-cluster");
            window.click("#start-cluster");
            var cluster = window.model().cluster();
            window.await(cluster.phaseProperty(), Phase.RUNNING::equals);
            window.await(
                    cluster.serversProperty(),
                    servers ->
                            servers.size() == 3
                                    && servers.stream().allMatch(ServerStatus::isResponsive));
            window.click("#ask");
            window.await(
                    cluster.responseLogProperty(),
                    lines -> lines.stream().anyMatch(line -> line.startsWith("increment → 1 ")));
            var steps = cluster.stepsViewModel();
            window.await(
                    steps.traceViewModel().stepRowsProperty(), ClusterWindowTest::answersARequest);
            window.screenshot("81-cluster");
            window.click("#toggle-replica2");
            window.await(cluster.serversProperty(), servers -> !running(servers, "replica2"));
            window.click("#ask");
            window.await(
                    cluster.responseLogProperty(),
                    lines -> lines.stream().anyMatch(line -> line.startsWith("increment → 2 ")));
            exploreFromSelectedStep(window);
            Fx.run(() -> window.appearance().toggleTheme());
            window.screenshot("82-cluster-one-stopped-dark");
            window.click("#toggle-replica1");
            window.await(
                    cluster.serversProperty(),
                    servers -> servers.getFirst().problem().equals("no quorum"));
            window.screenshot("87-cluster-no-quorum-dark");
            window.click("#toggle-replica2");
            window.await(cluster.serversProperty(), servers -> running(servers, "replica2"));
            window.click("#end-cluster");
            window.await(cluster.phaseProperty(), Phase.NONE::equals);
            assertTrue(window.notices().notices().isEmpty(), window.notices().notices()::toString);
        }
    }

    /// In the last line of these stored logs, a host fails to take the lock.
    @Test
    void conformanceMismatchInStepLogsOpensAsATrace() throws URISyntaxException {
        var logs = Path.of(ClusterWindowTest.class.getResource("wrong-steps").toURI());
        try (var window = new OpenWindow(Theme.DARK, 1280, 800)) {
            window.open("lock");
            window.click("#page-cluster");
            window.chooseFolder(logs);
            window.click("#follow-logs");
            var steps = window.model().cluster().stepsViewModel();
            window.await(steps.counterexampleProperty(), Optional::isPresent);
            window.await(steps.traceViewModel().stepRowsProperty(), rows -> rows.size() == 11);
            window.screenshot("85-cluster-differs-dark", 2560, 1440);
            window.click("#open-difference");
            window.await(window.model().pageProperty(), Page.EXPLORE::equals);
            var trace = window.model().trace();
            assertEquals(10, trace.selectedStateIndexProperty().get());
            assertTrue(trace.stepRowsProperty().get().getLast().title().startsWith("Accept"));
            window.screenshot("86-cluster-difference-dark");
        }
    }

    private static boolean answersARequest(List<StepRow> rows) {
        return rows.stream().anyMatch(row -> row.messageDetail().contains("MessageReply"));
    }

    /// Clicks a step in the live sequence diagram, which stops its updates, and hides all
    /// steps of that step's action. Then starts manual exploration from the step that is
    /// selected.
    private static void exploreFromSelectedStep(OpenWindow window) {
        var steps = window.model().cluster().stepsViewModel();
        window.click("#cluster-sequence");
        window.await(steps.liveUpdatesProperty(), live -> !live);
        var action = actionName(selectedStep(window));
        window.click("#hide-action");
        window.await(
                steps.traceViewModel().stepRowsProperty(),
                rows -> rows.stream().noneMatch(row -> actionName(row).equals(action)));
        var chosen = selectedStep(window);
        window.screenshot("83-cluster-moment");
        window.click("#explore-moment");
        window.await(window.model().pageProperty(), Page.EXPLORE::equals);
        var explore = window.model().explore();
        window.await(
                explore.traceViewModel().stepRowsProperty(),
                rows -> !rows.isEmpty() && rows.getLast().title().equals(chosen.title()));
        window.await(explore.actionList().loadStatusProperty(), LoadStatus.ALL::equals);
        assertEquals("", explore.errorMessageProperty().get());
        window.screenshot("84-cluster-explored");
        window.click("#page-cluster");
        window.click("#live");
        window.await(steps.liveUpdatesProperty(), live -> live);
    }

    private static StepRow selectedStep(OpenWindow window) {
        var trace = window.model().cluster().stepsViewModel().traceViewModel();
        return Fx.call(
                () -> trace.stepRowsProperty().get().get(trace.selectedStateIndexProperty().get()));
    }

    private static String actionName(StepRow row) {
        return row.title().split("\\(", 2)[0];
    }

    private static boolean running(List<ServerStatus> servers, String name) {
        return servers.stream().anyMatch(it -> it.name().equals(name) && it.isRunning());
    }
}
