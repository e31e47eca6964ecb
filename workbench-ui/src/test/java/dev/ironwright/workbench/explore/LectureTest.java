package dev.ironwright.workbench.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.files.ExportWriter;
import dev.ironwright.workbench.fixtures.ManualExecutors;
import dev.ironwright.workbench.questions.ConfirmationViewModel;
import dev.ironwright.workbench.services.BackendServices;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Leaves the Paxos lecture in several ways, and returns to it.
@Tag("integration")
class LectureTest {
    private static final Path LECTURE = Path.of("..", "course", "paxos", "two-ballots.scenario");

    private final ManualExecutors executors = new ManualExecutors();
    private final ExploreViewModel explore =
            new ExploreViewModel(
                    BackendServices.production(),
                    executors.threads(),
                    new ExportWriter(executors.threads(), new ConfirmationViewModel()));
    private final PresentationViewModel presentation = explore.presentation();

    @TempDir private Path folder;

    @Test
    void aFaultInTheLastUncoveredStateIsADetourThatTheLectureDoesNotKeep() {
        present(7);
        var host = current().state().hosts().getFirst().id();
        explore.hosts().updateInterventions(it -> it.withStopToggled(host));
        settle();
        assertTrue(presentation.isOnDetour());

        turnPage();
        assertFalse(presentation.isOnDetour());
        assertEquals(7, current().depth());
        assertTrue(current().notes().contains("One of three acceptors is not a majority."));
        pageTo(19);
        assertEquals(List.of(), List.copyOf(current().interventions().stoppedHosts()));
        assertFalse(presentation.canGoForward());
    }

    @Test
    void pagingFollowsTheLectureAfterSteppingBackOutOfADetourOrRemovingItsStates() {
        present(2);
        deliverAll();
        while (presentation.isOnDetour()) {
            presentation.goBack();
        }
        pageTo(5);
        assertTrue(current().notes().getFirst().startsWith("Two of three acceptors"));

        explore.removeBranch(current());
        turnPage();
        assertTrue(current().notes().getFirst().startsWith("Two of three acceptors"));
    }

    @Test
    void aSavedDetourIsABranchOfTheWholeLecture() throws IOException {
        present(10);
        deliverAll();
        int nodeCount = explore.explorationTree().orElseThrow().nodeCount();
        var file = folder.resolve("saved.scenario");
        var text = saveAndReopen(file);
        assertEquals(nodeCount, explore.explorationTree().orElseThrow().nodeCount());
        assertTrue(presentation.isOnDetour());
        assertEquals(text, saveAndReopen(folder.resolve("again.scenario")));

        pageTo(19);
        assertTrue(current().notes().getFirst().endsWith("and learns RED."));
    }

    @Test
    void aDetourFromAQuestionReturnsToThatQuestion() {
        present(6);
        while (presentation.slideProperty().get().askedQuestion().isEmpty()) {
            turnPage();
        }
        var slide = presentation.slideProperty().get();
        deliverAll();
        assertTrue(presentation.isOnDetour());

        turnPage();
        assertEquals(slide, presentation.slideProperty().get());
    }

    @Test
    void playbackStopsAtTheNextQuestion() {
        present(0);
        var isPlaying = explore.playback().playingProperty();
        isPlaying.set(true);
        for (int i = 0; i < 10 && isPlaying.get(); i++) {
            explore.playback().playNextStep();
            settle();
        }
        assertEquals(6, current().depth());
        assertTrue(presentation.slideProperty().get().askedQuestion().isPresent());
    }

    @Test
    void onlyAGradedScenarioLocksSteps() {
        explore.scenario().openScenario(LECTURE);
        settle();
        assertTrue(explore.hosts().allowsSteps());
        assertTrue(presentation.whatIf().isOffered());

        explore.scenario().setGradedFiles(LECTURE::equals);
        explore.scenario().openScenario(LECTURE);
        settle();
        assertFalse(explore.hosts().allowsSteps());
        assertTrue(explore.isSearchDisabled());
        assertFalse(presentation.whatIf().isOffered());
    }

    @Test
    void aVariantWithoutAGuardStopsAtTheFirstStepThatTheModelRefuses() {
        present(3);
        var origin = current();
        replayUnder("paxos:breaks-promise");
        assertEquals(11, current().depth());
        assertEquals(
                List.of(
                        "An acceptor votes in any ballot, ignoring its promises. A new step is"
                            + " possible: acceptor2 receives Accept(ballot=1, value=RED) from"
                            + " proposer0, sets promised to 1, sets vote to (ballot=1, value=RED),"
                            + " and sends Accepted(ballot=1, value=RED) to learner0. In the"
                            + " original model, CastVote is disabled (has promised a newer"
                            + " ballot)."),
                current().notes());

        turnPage();
        assertSame(origin, current());
    }

    @Test
    void aVariantCanBeTriedOnOwnStepsBeyondTheBounds() {
        explore.scenario()
                .openScenario(
                        "own",
                        """
                        Own steps

                        model: paxos
                        set: lastBallot=1

                        proposer0: StartBallot
                        lift bounds
                        proposer0: StartBallot
                        acceptor0: GivePromise <- proposer0 Prepare[ballot=3]
                        proposer0: HearPromise <- acceptor0 Promise
                        """);
        settle();
        replayUnder("paxos:small-quorum");
        assertEquals(5, current().depth(), current().notes()::toString);
        assertTrue(
                current().notes().getFirst().contains("no majority has promised"),
                current().notes()::toString);
        turnPage();
        assertEquals("paxos", explore.configuredModel().orElseThrow().name());
    }

    private void replayUnder(String model) {
        var whatIf = presentation.whatIf();
        whatIf.replayUnder(
                whatIf.alternativesProperty().get().stream()
                        .filter(it -> it.modelNameOrPath().equals(model))
                        .findFirst()
                        .orElseThrow());
        settle();
        assertEquals("", whatIf.statusProperty().get());
    }

    private String saveAndReopen(Path file) throws IOException {
        explore.scenario().save(file, () -> {});
        settle();
        explore.openScenario(file);
        settle();
        return Files.readString(file);
    }

    private void present(int depth) {
        explore.scenario().openScenario(LECTURE);
        settle();
        explore.presentationModeProperty().set(true);
        pageTo(depth);
    }

    private void deliverAll() {
        explore.playback().deliverAllPackets();
        settle();
        assertTrue(presentation.isOnDetour());
    }

    private void pageTo(int depth) {
        for (int i = 0; i < 30 && (presentation.isOnDetour() || current().depth() < depth); i++) {
            turnPage();
        }
        assertEquals(depth, current().depth());
    }

    private void turnPage() {
        presentation.turnPage();
        settle();
    }

    private ExplorationNode current() {
        return explore.explorationTree().orElseThrow().currentNode();
    }

    private void settle() {
        while (executors.runBackgroundTasks() + executors.runFxTasks() > 0) {}
        assertEquals(List.of(), executors.failures());
        assertEquals("", explore.errorMessageProperty().get());
    }
}
