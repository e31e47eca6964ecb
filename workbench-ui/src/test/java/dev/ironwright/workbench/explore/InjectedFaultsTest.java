package dev.ironwright.workbench.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.diagrams.SequenceDiagram;
import dev.ironwright.diagrams.SequenceDiagramBuilder;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Step;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.reports.intervention.NetworkFaults;
import dev.ironwright.reports.intervention.UserInterventions;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationTree;
import dev.ironwright.workbench.files.ExportWriter;
import dev.ironwright.workbench.fixtures.ManualExecutors;
import dev.ironwright.workbench.questions.ConfirmationViewModel;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.services.BackendServices;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Tests partitions, cut links, refusals and the outline of visited states without a window.
class InjectedFaultsTest {
    private static final HostId SERVER0 = new HostId("server", 0);
    private static final HostId SERVER1 = new HostId("server", 1);
    private static final HostId SERVER2 = new HostId("server", 2);

    private final ManualExecutors executors = new ManualExecutors();
    private final ExploreViewModel explore =
            new ExploreViewModel(
                    BackendServices.production(),
                    executors.threads(),
                    new ExportWriter(executors.threads(), new ConfirmationViewModel()));

    @Test
    void heartbeatThatChangesNothingIsNotRefused() {
        begin("raft");
        run(() -> explore.playback().fireTimeout(SERVER0));
        run(explore.playback()::runUntilQuiescent);

        var request =
                explore.availableSteps().orElseThrow().enabledSteps().stream()
                        .map(it -> it.transition())
                        .filter(it -> it.step().toString().contains("ClientRequest"))
                        .findFirst()
                        .orElseThrow();
        run(() -> explore.takeStep(request));
        run(explore.playback()::runUntilQuiescent);

        assertTrue(statusTexts().contains("unused: the heartbeat changes nothing"));
        assertTrue(statusTexts().stream().noneMatch(it -> it.contains("refused")));
        assertTrue(
                explore.availableSteps().orElseThrow().packetsInFlightOrRefused().stream()
                        .noneMatch(it -> it.isRefused()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void packetOfALaterViewIsDeliveredAfterItsInboxWasRead(boolean untilQuiet) {
        begin("viewstamped-replication");
        run(() ->
                explore.hosts()
                        .updateInterventions(it -> it.withStopToggled(new HostId("replica", 0))));
        IntStream.of(1, 2, 2)
                .forEach(i -> run(() -> explore.playback().fireTimeout(new HostId("replica", i))));
        for (int i = 0; i < (untilQuiet ? 1 : 5); i++) {
            run(
                    untilQuiet
                            ? explore.playback()::runUntilQuiescent
                            : explore.playback()::deliverAllPackets);
        }
        assertTrue(
                currentNode().traceFromRoot().transitions().stream()
                        .anyMatch(it ->
                                it.step() instanceof Step.Taken step
                                        && step.host().equals(new HostId("replica", 2))
                                        && step.action()
                                                .getClass()
                                                .getSimpleName()
                                                .equals("BeginView")));
    }

    @Test
    void linkThatIsCutOneWayBlocksOnlyThatDirection() {
        begin("raft");
        run(() ->
                explore.network()
                        .cutLinks(
                                Set.of(
                                        new NetworkFaults.Link(SERVER1, SERVER0),
                                        new NetworkFaults.Link(SERVER0, SERVER2))));
        run(() -> explore.playback().fireTimeout(SERVER0));
        run(explore.playback()::runUntilQuiescent);
        assertEquals(
                List.of(
                        "",
                        "blocked: the link server0 → server2 is cut",
                        "blocked: the link server1 → server0 is cut"),
                statusTexts());
        run(explore.network()::healAndDeliver);
        assertEquals(
                1,
                statusTexts().stream().filter("blocked until state 3"::equals).count(),
                statusTexts()::toString);
        assertEquals(List.of("server0: CANDIDATE → LEADER"), currentNode().roleChanges());
        var withoutFaults =
                SequenceDiagramBuilder.of(
                        currentNode().traceFromRoot(),
                        explore.configuredModel().orElseThrow().instance());
        assertEquals(
                List.of("server0: FOLLOWER → CANDIDATE", "server0: CANDIDATE → LEADER"),
                withoutFaults.events().notes().stream().map(it -> it.text()).toList());
    }

    @Test
    void packetsDiscardedWhenAPartitionHealsAreMarkedDiscardedAndNeverDelivered() {
        begin("raft");
        run(() -> explore.network().moveToNextGroup(SERVER0));
        run(() -> explore.playback().fireTimeout(SERVER0));
        run(explore.network()::healAndDiscard);
        run(explore.playback()::runUntilQuiescent);
        assertEquals(1, currentNode().depth());
        assertEquals(
                List.of(
                        SequenceDiagram.PacketOutcome.DISCARDED,
                        SequenceDiagram.PacketOutcome.DISCARDED),
                diagram().arrows().stream().map(SequenceDiagram.Arrow::outcome).toList());
        assertEquals(
                List.of("0-1 [0, 1, 1]"),
                diagram().events().cuts().stream()
                        .map(it -> it.startRow() + "-" + it.endRow() + " " + it.cuts().groups())
                        .toList());
    }

    @Test
    void refusedVoteRequestKeepsItsRefusalReasonAfterTheNextElection() {
        begin("raft");
        List.of(SERVER0, SERVER1, SERVER2, SERVER0)
                .forEach(host -> run(() -> explore.playback().fireTimeout(host)));
        run(explore.playback()::runUntilQuiescent);
        var lastRequestsOfSplitVote =
                diagram().arrows().stream().filter(arrow -> arrow.sendRow() == 3).toList();
        assertEquals(2, lastRequestsOfSplitVote.size());
        lastRequestsOfSplitVote.forEach(
                arrow -> assertEquals("refused: has voted in this term", arrow.statusText()));
    }

    @Test
    void onlyAPacketThatWasNeverAcceptableEndsInABar() {
        begin("raft");
        List.of(SERVER0, SERVER1, SERVER2)
                .forEach(host -> run(() -> explore.playback().fireTimeout(host)));
        assertEquals(
                List.of("REFUSED: refused", "PENDING: not delivered"),
                diagram().arrows().stream()
                        .filter(arrow -> arrow.sendRow() == 2)
                        .map(arrow -> arrow.outcome() + ": " + arrow.status().briefText())
                        .toList());
    }

    @Test
    void packetRefusedBeforeAPartitionKeepsItsReasonWhenItIsDiscarded() {
        begin("raft");
        List.of(SERVER0, SERVER1, SERVER2, SERVER1)
                .forEach(host -> run(() -> explore.playback().fireTimeout(host)));
        run(() -> explore.network().moveToNextGroup(SERVER0));
        run(() -> explore.playback().fireTimeout(SERVER2));
        run(explore.network()::healAndDiscard);
        var firstRequestStatuses =
                diagram().arrows().stream()
                        .filter(arrow -> arrow.sendRow() == 1)
                        .map(SequenceDiagram.Arrow::statusText)
                        .toList();
        assertEquals(
                List.of(
                        "not delivered; refused from state 3: has voted in this term",
                        "not delivered; refused from state 4: has voted in this term"),
                firstRequestStatuses);
        assertTrue(
                statusTexts().contains("blocked, then dropped after state 6"),
                statusTexts()::toString);
    }

    @Test
    void injectingAFaultInAnEarlierStateStartsABranchThatCanBeUndoneAndSaved(@TempDir Path folder) {
        begin("raft");
        run(() -> explore.playback().fireTimeout(SERVER0));
        var originalNode = currentNode();
        run(explore.playback()::runUntilQuiescent);
        int originalCount = tree().nodeCount();
        run(() -> explore.moveTo(originalNode));
        run(() -> explore.network().moveToNextGroup(SERVER2));
        assertEquals(UserInterventions.NONE, originalNode.interventions());
        assertEquals(List.of(), currentNode().children());
        run(explore::undo);
        assertSame(originalNode, currentNode());
        assertEquals(originalCount, tree().nodeCount());
        run(explore::redo);
        run(explore.playback()::runUntilQuiescent);

        var savedTree = tree();
        var savedOutline = outlineTexts(Set.of());
        var file = folder.resolve("branches.scenario");
        run(() -> explore.scenario().save(file, () -> {}));
        run(() -> explore.scenario().openScenario(file));
        assertNotSame(savedTree, tree());
        assertEquals(savedTree.nodeCount(), tree().nodeCount());
        assertEquals(savedTree.currentNode().interventions(), currentNode().interventions());
        assertEquals(2, savedOutline.stream().filter("Run until quiet"::equals).count());
        assertEquals(2, outlineTexts(Set.of()).stream().filter("Run until quiet"::equals).count());
    }

    @Test
    void historyOutlineGroupsTheStepsOfOneCommandAndOmitsHiddenActions() {
        begin("raft");
        run(() -> explore.playback().fireTimeout(SERVER0));
        run(explore.playback()::runUntilQuiescent);
        run(() -> explore.hosts().updateInterventions(it -> it.withStopToggled(SERVER0)));
        assertEquals(
                List.of(
                        "state 0",
                        "server0: FOLLOWER → CANDIDATE",
                        "Run until quiet",
                        "state " + currentNode().depth(),
                        "server0: CANDIDATE → LEADER",
                        "server0 is stopped"),
                outlineTexts(Set.of("StartElection", "GrantVote", "BecomeLeader", "CopyEntry")));
    }

    @Tag("integration")
    @Test
    void clientContinuesWithAnAlreadyArrivedReplyAfterItsSenderIsIsolated() {
        begin("viewstamped-replication");
        run(explore.playback()::runUntilQuiescent);
        assertTrue(
                explore.playback()
                        .resultMessageProperty()
                        .get()
                        .startsWith("The system is quiet."));
        run(() ->
                explore.hosts()
                        .updateInterventions(
                                it -> it.withIsolationToggled(new HostId("replica", 0))));
        run(() -> explore.playback().fireTimeout(new HostId("replica", 1)));
        run(explore.playback()::runUntilQuiescent);
        var clientStep =
                explore.availableSteps().orElseThrow().enabledSteps().stream()
                        .filter(step ->
                                step.actingHost().equals(Optional.of(new HostId("client", 0))))
                        .findFirst()
                        .orElseThrow();
        run(() -> explore.takeStep(clientStep.transition()));
        run(explore.playback()::runUntilQuiescent);
        assertEquals(
                Set.of(new HostId("replica", 0)), currentNode().interventions().isolatedHosts());
        assertTrue(
                diagram().arrows().stream()
                        .anyMatch(arrow -> arrow.label().startsWith("Reply(view=1")));
        assertEquals(
                1,
                tree().activePath().stream()
                        .filter(node -> node.firstReachedGoals().contains("OperationCommits"))
                        .count());
    }

    private List<String> outlineTexts(Set<String> hiddenActions) {
        return VisitedOutline.of(tree(), hiddenActions).stream()
                .flatMap(InjectedFaultsTest::textsOf)
                .toList();
    }

    private static Stream<String> textsOf(VisitedOutline outline) {
        var text =
                switch (outline.row()) {
                    case VisitedRow.StateRow(var node) -> "state " + node.depth();
                    case VisitedRow.CommandRow(var title, var _) -> title;
                    case VisitedRow.FaultRow(var _, var event) -> event.description();
                    case VisitedRow.RoleChangeRow(var _, var description) -> description;
                };
        return Stream.concat(
                Stream.of(text), outline.children().stream().flatMap(InjectedFaultsTest::textsOf));
    }

    private List<String> statusTexts() {
        return diagram().arrows().stream().map(SequenceDiagram.Arrow::statusText).toList();
    }

    private SequenceDiagram diagram() {
        return explore.traceViewModel().sequenceDiagramProperty().get();
    }

    private ExplorationTree tree() {
        return explore.explorationTree().orElseThrow();
    }

    private ExplorationNode currentNode() {
        return tree().currentNode();
    }

    private void begin(String modelName) {
        var loadedModel = Loader.load(modelName);
        var instance = loadedModel.model().within(Map.of(), Optional.empty());
        run(() ->
                explore.beginExploration(
                        new ConfiguredModel(modelName, loadedModel, instance, Plan.DEFAULT, "")));
    }

    /// Runs a command, and all the tasks that it starts.
    private void run(Runnable command) {
        command.run();
        while (executors.runBackgroundTasks() + executors.runFxTasks() > 0) {}
        assertEquals(List.of(), executors.failures());
        assertEquals("", explore.errorMessageProperty().get());
    }
}
