package dev.ironwright.workbench.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.reports.intervention.InterventionDirectives;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationTree;
import dev.ironwright.workbench.files.ExportWriter;
import dev.ironwright.workbench.fixtures.ManualExecutors;
import dev.ironwright.workbench.questions.ConfirmationViewModel;
import dev.ironwright.workbench.services.BackendServices;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.util.List;

/// Opens explorations that earlier releases saved. Their files must not be regenerated.
@Tag("integration")
class ReleasedExplorationsTest {
    private static final Path FOLDER = Path.of("src/test/resources/released-explorations");

    private final ManualExecutors executors = new ManualExecutors();
    private final ExploreViewModel explore =
            new ExploreViewModel(
                    BackendServices.production(),
                    executors.threads(),
                    new ExportWriter(executors.threads(), new ConfirmationViewModel()));

    @ParameterizedTest
    @CsvSource({
        "next-leader-by-hand, 25, 0",
        "primary-crashes-by-hand, 10, 0",
        "crash, 10, 0",
        "lifted, 10, 1"
    })
    void singlePathOpensWithAllItsStates(String name, int stateCount, int outOfBoundsCount) {
        var tree = openExploration(name);
        assertEquals(stateCount, tree.nodeCount());
        assertEquals(stateCount, tree.activePath().size());
        assertEquals(
                outOfBoundsCount,
                tree.allNodes().stream().filter(ExplorationNode::isOutOfBounds).count());
    }

    @Test
    void treeOpensWithItsBranchInterventionNoteAndCurrentState() {
        var tree = openExploration("tree");
        var mainPath = tree.activePath();
        assertEquals(6, tree.nodeCount());
        assertEquals(5, mainPath.size());
        assertEquals(mainPath.get(3), tree.currentNode());
        assertEquals(List.of("The write is not synced yet."), mainPath.get(2).notes());
        mainPath.forEach(node -> assertEquals(List.of("none"), directivesOf(node)));
        assertEquals(
                List.of(List.of("stopped store0")),
                mainPath.get(1).children().stream()
                        .filter(node -> !mainPath.contains(node))
                        .map(ReleasedExplorationsTest::directivesOf)
                        .toList());
    }

    private static List<String> directivesOf(ExplorationNode node) {
        return InterventionDirectives.format(node.interventions());
    }

    private ExplorationTree openExploration(String name) {
        explore.scenario().openScenario(FOLDER.resolve(name + ".scenario").toAbsolutePath());
        while (executors.runBackgroundTasks() + executors.runFxTasks() > 0) {}
        assertEquals(List.of(), executors.failures());
        assertEquals("", explore.errorMessageProperty().get());
        assertEquals("", explore.scenario().statusMessageProperty().get());
        var tree = explore.explorationTree().orElseThrow();
        tree.allNodes().forEach(node -> assertEquals(List.of(), node.droppedBranchMessages()));
        return tree;
    }
}
