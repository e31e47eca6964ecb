package dev.ironwright.workbench.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.operations.explore.Answer;
import dev.ironwright.protocols.HostId;
import dev.ironwright.workbench.explore.AskViewModel.Status;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.files.ExportWriter;
import dev.ironwright.workbench.fixtures.ManualExecutors;
import dev.ironwright.workbench.questions.ConfirmationViewModel;
import dev.ironwright.workbench.services.BackendServices;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;

class AskViewModelTest {
    private static final String SPLIT_VOTE =
            """
            model: raft
            server0: StartElection
            server1: GrantVote <- server0 RequestVote
            server0: BecomeLeader
            server2: GrantVote <- server0 RequestVote
            server0: ClientRequest
            server1: StartElection
            server2: StartElection
            """;
    private static final String STOPPED_PRIMARY =
            """
            model: viewstamped-replication
            replica0: ReceiveRequest <- client0 Request
            replica1: ReceivePrepare <- replica0 Prepare
            #@ stopped replica0
            """;

    private final ManualExecutors executors = new ManualExecutors();
    private final ExploreViewModel explore =
            new ExploreViewModel(
                    BackendServices.production(),
                    executors.threads(),
                    new ExportWriter(executors.threads(), new ConfirmationViewModel()));
    private final AskViewModel ask = explore.ask();

    @Test
    void negativeAnswerNamesItsBoundsAndRaisesTheOneThatMattered() {
        open(SPLIT_VOTE);
        assertEquals(
                "No, with terms ≤ 2, entries ≤ 2, heartbeats = false (40 states)",
                ask("EntryIsOverwritten").text());
        run(ask::widen);
        assertTrue(answer().text().endsWith("steps, outside the checked bounds"), answer().text());
        run(ask::goToEnd);
        assertTrue(
                current()
                        .claimResults()
                        .orElseThrow()
                        .reachedGoals()
                        .contains("EntryIsOverwritten"));
    }

    @Test
    void answerKeepsAStoppedHostAndIsPlayedToItsEnd() {
        open(STOPPED_PRIMARY);
        var start = current();
        assertEquals("Yes, in 7 steps", ask("OperationCommits").text());
        assertSame(start, current());
        run(ask::play);
        for (int i = 0; i < 7; i++) {
            assertTrue(explore.playback().playingProperty().get());
            run(explore.playback()::playNextStep);
            assertEquals(
                    Set.of(new HostId("replica", 0)), current().interventions().stoppedHosts());
        }
        assertFalse(explore.playback().playingProperty().get());
        assertEquals(start.depth() + 7, current().depth());
        assertEquals("Yes, in this state", ask("OperationCommits").text());
    }

    @Test
    void answerWithoutFaultsResumesTheHostBeforeItActs() {
        open("model: lock\nhost0: Grant\n#@ stopped host1\n");
        var start = current();
        assertEquals(
                "Not while host1 is stopped. Yes, 1 step after it resumes",
                ask("host1.held == true").text());
        run(ask::goToEnd);
        assertEquals(Set.of(), current().parent().orElseThrow().interventions().stoppedHosts());
        assertEquals(Set.of(new HostId("host", 1)), start.interventions().stoppedHosts());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    isolated host1               | host1 is isolated. Yes, 1 step after it reconnects
                    group host1                  | the network is partitioned. Yes, 1 step after it heals
                    cut host0 -> host1           | a link is cut. Yes, 1 step after it is restored
                    stopped host1;stopped host2  | host1 and host2 are stopped. Yes, 1 step after they resume
                    stopped host0;isolated host1 | host0 is stopped and host1 is isolated. Yes, 1 step after these faults end
                    """)
    void negativeAnswerNamesTheFaultsThatHideTheTarget(String faults, String answer) {
        open("model: lock\nhost0: Grant\n#@ " + faults.replace(";", "\n#@ ") + "\n");
        assertEquals("Not while " + answer, ask("host1.held == true").text());
    }

    @Test
    void answerThatWasSavedWithoutFaultsStillOpens() {
        var answer = "Yes, in 1 step, without the injected faults";
        open(
                "model: lock\nhost0: Grant\n#@ stopped host1\n#@ asked host1.held == true => "
                        + answer);
        run(explore::stepForward);
        assertEquals(new Status.Earlier(answer), status());
    }

    @Test
    void answerStaysOnItsStateUntilItsFaultsChangeAndIsSaved(@TempDir Path folder) {
        open("model: lock\nhost0: Grant\n#@ stopped host2\n");
        run(explore.playback()::runUntilQuiescent);
        var no = assertInstanceOf(Answer.No.class, ask("host2.held == true"));
        run(explore::stepBack);
        assertInstanceOf(Status.Unasked.class, status());
        ask.textProperty().set("");
        run(explore::stepForward);
        assertEquals(no, answer());
        var file = folder.resolve("asked.scenario");
        run(() -> explore.scenario().save(file, () -> {}));
        run(() ->
                explore.hosts()
                        .updateInterventions(it -> it.withStopToggled(new HostId("host", 0))));
        assertEquals(new Status.Earlier(no.text()), status());
        run(() -> explore.scenario().openScenario(file));
        assertEquals("host2.held == true", ask.textProperty().get());
        assertEquals(new Status.Earlier(no.text()), status());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    server0.lgo.size == 0     | there is no lgo
                    server7.term == 1         | there is no server7
                    server0.term == 1 and server0.part == LEADR | cannot have the value LEADR
                    network has RequestVot    | there is no message RequestVot
                    network has -> server7    | there is no host server7
                    term == 2                 | there is no term
                    is violated               | matches several
                    nonsense                  | is not a goal
                    """)
    void misspelledQuestionIsRejectedInsteadOfAnsweredWithNo(String text, String problem) {
        open("model: raft\n");
        ask.textProperty().set(text);
        run(ask::ask);
        var rejected = assertInstanceOf(Status.Rejected.class, status());
        assertTrue(rejected.problem().contains(problem), rejected.problem());
    }

    @Test
    void claimIsFoundByItsDescription() {
        open("model: lock:keeps-the-lock\n");
        var choice = ask.choices("MutualExclusion").getFirst();
        assertInstanceOf(Answer.Yes.class, ask(choice.detail()));
        assertEquals("MutualExclusion is violated", ask.textProperty().get());
        run(ask::goToEnd);
        assertTrue(current().violatesClaim());
    }

    @Test
    void cancelledSearchLeavesNoAnswer() {
        open("model: lock\n");
        ask.textProperty().set("host1.held == true");
        ask.ask();
        run(ask::cancel);
        assertInstanceOf(Status.Unasked.class, status());
        assertEquals(List.of(), current().children());
    }

    @Test
    void answerArrivesOnItsOwnStateIfTheUserHasMoved() {
        open("model: lock\nhost0: Grant\n");
        ask.textProperty().set("host2.held == true");
        ask.ask();
        run(explore::stepBack);
        assertEquals(0, current().depth());
        assertInstanceOf(Status.Unasked.class, status());
        run(explore::stepForward);
        assertEquals("Yes, in 3 steps", answer().text());
    }

    @Tag("integration")
    @Test
    void randomWalksFindADistantTargetBeyondTheBounds() {
        open(STOPPED_PRIMARY + "lift bounds\nreplica1: SuspectPrimary\n");
        assertTrue(assertInstanceOf(Answer.Yes.class, ask("replica1.log.size >= 4")).isFromWalk());
        run(ask::goToEnd);
        assertEquals("Yes, in this state", ask("replica1.log.size >= 4").text());
    }

    private void open(String scenario) {
        run(() -> explore.scenario().openScenario("test", "Test\n\n" + scenario));
        run(() -> explore.moveTo(explore.explorationTree().orElseThrow().activePath().getLast()));
    }

    private Answer ask(String text) {
        ask.textProperty().set(text);
        run(ask::ask);
        return answer();
    }

    private Answer answer() {
        return assertInstanceOf(Status.Answered.class, status(), status()::toString).answer();
    }

    private Status status() {
        return ask.statusProperty().get();
    }

    private ExplorationNode current() {
        return explore.explorationTree().orElseThrow().currentNode();
    }

    /// Runs a command, and all the tasks that it starts.
    private void run(Runnable command) {
        command.run();
        while (executors.runBackgroundTasks() + executors.runFxTasks() > 0) {}
        assertEquals(List.of(), executors.failures());
    }
}
