package dev.ironwright.workbench.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMultiset;

import dev.ironwright.explorer.Plan;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioReplayer;
import dev.ironwright.protocols.Trigger;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.reports.intervention.NetworkFaults;
import dev.ironwright.reports.intervention.UserInterventions;
import dev.ironwright.testing.Seeds;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationTree;
import dev.ironwright.workbench.files.ExportWriter;
import dev.ironwright.workbench.fixtures.ManualExecutors;
import dev.ironwright.workbench.questions.ConfirmationViewModel;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.services.BackendServices;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/// Explores the samples at random, within and beyond their bounds, and saves and reopens the tree.
class SavedTreeTest {
    private final ManualExecutors executors = new ManualExecutors();
    private final ExploreViewModel explore =
            new ExploreViewModel(
                    BackendServices.production(),
                    executors.threads(),
                    new ExportWriter(executors.threads(), new ConfirmationViewModel()));

    @TempDir private Path folder;

    @Tag("integration")
    @ParameterizedTest
    @ValueSource(
            strings = {"raft", "viewstamped-replication", "iron-rsl", "iron-kv", "multi-paxos"})
    void randomTreeIsUnchangedAfterSaveAndReopen(String model) throws IOException {
        roundTrip(model, 1, 40);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(
            strings = {"raft", "viewstamped-replication", "iron-rsl", "iron-kv", "multi-paxos"})
    void largerRandomTreesAreUnchangedAfterSaveAndReopen(String model) throws IOException {
        for (int seed : Seeds.share(2, 8).toArray()) {
            roundTrip(model, seed, 60);
        }
    }

    private void roundTrip(String spec, int seed, int moves) throws IOException {
        var loaded = Loader.load(spec);
        var instance = loaded.model().within(Map.of(), Optional.empty());
        explore.beginExploration(new ConfiguredModel(spec, loaded, instance, Plan.DEFAULT, ""));
        settle();
        var random = new SplittableRandom(Seeds.of(seed));
        // Some seeds need more moves to branch and to leave the bounds.
        for (int i = 0; i < moves || i < 20 * moves && !hasBranchedAndLeftBounds(); i++) {
            makeRandomMove(random);
            settle();
        }
        var tree = explore.explorationTree().orElseThrow();
        assertTrue(
                tree.allNodes().stream().anyMatch(ExplorationNode::isOutOfBounds),
                "the bounds are left");
        assertTrue(tree.nodeCount() > tree.activePath().size(), "there are branches");
        for (var node : tree.allNodes()) {
            assertEquals(List.of(), node.claimResults().orElseThrow().violations());
        }
        assertTrue(explore.scenario().findUnsavedExploration().isPresent());

        var file = folder.resolve(seed + ".scenario");
        explore.scenario().save(file, () -> {});
        settle();
        assertFalse(explore.scenario().findUnsavedExploration().isPresent());
        var replayed =
                new ScenarioReplayer(instance)
                        .replay(Scenario.parse("saved", Files.readString(file)));
        assertEquals(List.of(), replayed.failureMessages());
        assertEquals(tree.activePath().size(), replayed.trace().orElseThrow().length());

        explore.scenario().openScenario(file);
        settle();
        var reopened = explore.explorationTree().orElseThrow();
        assertEquals("", explore.scenario().statusMessageProperty().get());
        assertTrue(tree != reopened);
        assertEquals(contents(tree), contents(reopened));
        assertEquals(describe(tree.currentNode()), describe(reopened.currentNode()));
    }

    private boolean hasBranchedAndLeftBounds() {
        var tree = explore.explorationTree().orElseThrow();
        return tree.nodeCount() > tree.activePath().size()
                && tree.allNodes().stream().anyMatch(ExplorationNode::isOutOfBounds);
    }

    private void makeRandomMove(SplittableRandom random) {
        var node = explore.explorationTree().orElseThrow().currentNode();
        var availableSteps = explore.availableSteps().orElseThrow();
        var host = node.state().hosts().get(random.nextInt(node.state().hosts().size())).id();
        var triggered =
                availableSteps.enabledSteps().stream()
                        .filter(it -> it.trigger() != Trigger.AUTOMATIC)
                        .toList();
        switch (random.nextInt(19)) {
            case 16 -> explore.network().moveToNextGroup(host);
            case 17 ->
                    explore.network()
                            .cutLinks(
                                    Set.of(
                                            new NetworkFaults.Link(
                                                    node.state().hosts().getFirst().id(), host)));
            case 18 -> explore.network().healAndDiscard();
            case 0 -> explore.stepBack();
            case 1 ->
                    explore.hosts()
                            .updateInterventions(it ->
                                    it.stoppedHosts().isEmpty()
                                            ? it.withStopToggled(host)
                                            : UserInterventions.NONE);
            case 2 ->
                    explore.hosts()
                            .updateInterventions(it ->
                                    it.isolatedHosts().isEmpty()
                                            ? it.withIsolationToggled(host)
                                            : UserInterventions.NONE);
            case 3 ->
                    availableSteps.packetsInFlight().stream()
                            .findFirst()
                            .ifPresent(it -> explore.hosts().dropPacket(it.packet()));
            case 4 -> explore.scenario().setNote("first line\n#@ here\n\nlast line");
            case 5 -> explore.moveTo(node.pathFromRoot().get(Math.max(0, node.depth() - 3)));
            case 6, 7 -> explore.playback().deliverAllPackets();
            case 8, 9 -> explore.playback().runUntilQuiescent();
            default -> {
                if (!triggered.isEmpty()) {
                    explore.takeStep(triggered.get(random.nextInt(triggered.size())).transition());
                }
            }
        }
    }

    private static Object contents(ExplorationTree tree) {
        return ImmutableMultiset.copyOf(
                tree.allNodes().stream().map(SavedTreeTest::describe).toList());
    }

    private static Object describe(ExplorationNode node) {
        return List.of(
                node.depth(),
                node.state().hosts(),
                Set.copyOf(node.state().network()),
                node.isOutOfBounds(),
                node.interventions(),
                node.notes(),
                node.completedRun(),
                node.droppedBranchMessages());
    }

    private void settle() {
        while (executors.runBackgroundTasks() + executors.runFxTasks() > 0) {}
        assertEquals(List.of(), executors.failures());
        assertEquals("", explore.errorMessageProperty().get());
    }
}
