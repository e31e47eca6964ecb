package dev.ironwright.workbench.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Trace;
import dev.ironwright.reports.document.TitledTrace;
import dev.ironwright.reports.intervention.UserInterventions;
import dev.ironwright.workbench.explore.tree.ExplorationTree;
import dev.ironwright.workbench.files.ExportWriter;
import dev.ironwright.workbench.fixtures.ManualExecutors;
import dev.ironwright.workbench.fixtures.Relay;
import dev.ironwright.workbench.fixtures.Relays;
import dev.ironwright.workbench.questions.ConfirmationViewModel;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;

class BranchNavigationTest {

    private static final ConfiguredModel SUBJECT = Relays.subject();
    private static final DisplayedTrace VIOLATION =
            DisplayedTrace.of(SUBJECT, Relays.report(Relays.violated())).getFirst();

    private final ManualExecutors executors = new ManualExecutors();
    private final ExploreViewModel explore =
            new ExploreViewModel(
                    BackendServices.production(),
                    executors.threads(),
                    new ExportWriter(executors.threads(), new ConfirmationViewModel()));

    @Test
    void faultInTheLastStateLeavesTheCounterexampleUnchanged() {
        open(VIOLATION);
        var lastNode = tree().currentNode();
        assertEquals(Optional.empty(), explore.scenario().findUnsavedExploration());
        explore.hosts().updateInterventions(it -> it.withStopToggled(Relay.runner(0)));
        settle();
        assertFalse(explore.branches().isOnCheckedTrace());
        assertTrue(explore.scenario().findUnsavedExploration().isPresent());

        explore.undo();
        assertSame(lastNode, tree().currentNode());
        assertEquals(UserInterventions.NONE, lastNode.interventions());
        assertEquals(
                Optional.of(VIOLATION), explore.traceViewModel().displayedTraceProperty().get());
    }

    @Test
    void traceDoesNotInheritTheFaultsOfTheUser() {
        explore.beginExploration(SUBJECT);
        settle();
        explore.hosts().updateInterventions(it -> it.withStopToggled(Relay.runner(0)));
        var ownRoot = tree().currentNode();
        open(VIOLATION);
        assertTrue(tree().roots().contains(ownRoot));
        assertTrue(tree().activePath().stream().allMatch(it -> it.faultEvents().isEmpty()));
    }

    @Test
    void counterexampleToInductionHasItsOwnTreeAndUndoReturns() {
        open(VIOLATION);
        var reachable = tree();
        var trace = VIOLATION.trace();
        var step = new Trace(trace.stateAt(2), trace.transitions().subList(2, 3));
        open(DisplayedTrace.of(SUBJECT, new TitledTrace(step, "not-inductive", "breaks it", "")));
        assertNotSame(reachable, tree());
        assertTrue(explore.mayStartUnreachable());
        assertEquals(
                "Arbitrary state",
                explore.traceViewModel().stepRowsProperty().get().getFirst().title());

        explore.undo();
        assertSame(reachable, tree());
        assertFalse(explore.mayStartUnreachable());
    }

    @Test
    void replayStopsAtTheVerdict() {
        open(VIOLATION);
        explore.branches().goBack();
        settle();
        explore.playback().playingProperty().set(true);
        explore.playback().playNextStep();
        settle();
        assertEquals(4, tree().currentNode().depth());
        assertFalse(explore.playback().playingProperty().get());
    }

    private void open(DisplayedTrace trace) {
        explore.branches().open(trace);
        settle();
    }

    private ExplorationTree tree() {
        return explore.explorationTree().orElseThrow();
    }

    private void settle() {
        while (executors.runBackgroundTasks() + executors.runFxTasks() > 0) {}
        assertEquals(List.of(), executors.failures());
    }
}
