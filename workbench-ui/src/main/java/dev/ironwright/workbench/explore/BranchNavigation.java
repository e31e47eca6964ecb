package dev.ironwright.workbench.explore;

import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationSession;
import dev.ironwright.workbench.explore.tree.ExplorationTree;
import dev.ironwright.workbench.trace.TraceViewModel;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Opens the checker's traces as branches of an exploration, and moves along the active branch.
public final class BranchNavigation implements TraceViewModel.Navigation {

    private final ExploreViewModel explore;

    BranchNavigation(ExploreViewModel explore) {
        this.explore = explore;
        explore.positionChangeCountProperty().subscribe((_, _) -> stopPlayingAtVerdict());
    }

    /// A replay of the checker's trace must not continue with automatic steps.
    private void stopPlayingAtVerdict() {
        if (isOnCheckedTrace()
                && explore.explorationTree()
                        .flatMap(it -> it.currentNode().lastVisitedChild())
                        .isEmpty()) {
            explore.playback().playingProperty().set(false);
        }
    }

    /// Shows a trace at its opening state. It joins the current exploration if it belongs to the
    /// same model and bounds. Otherwise, the history keeps that exploration.
    @Override
    public void open(DisplayedTrace trace) {
        var current = explore.sessionProperty().get().filter(it -> it.accepts(trace));
        if (current.isPresent()) {
            showBranch(current.get().tree(), trace, nodes -> nodes.get(trace.openingStateIndex()));
            return;
        }
        var model = trace.configuredModel();
        var tree = new ExplorationTree(trace);
        tree.moveTo(tree.activePath().get(trace.openingStateIndex()));
        // The other initial states are omitted, because a proof's bounds may allow too many.
        explore.openSession(
                new ExplorationSession(
                        model,
                        explore.exploredModelOf(model),
                        List.of(trace.trace().initial()),
                        tree));
        explore.scenario().onStartedFromTrace(model, tree);
    }

    private void showBranch(
            ExplorationTree tree,
            DisplayedTrace trace,
            Function<List<ExplorationNode>, ExplorationNode> nodeSelector) {
        explore.playback().pause();
        explore.scenario()
                .runWithoutMarkingUnsaved(
                        tree, () -> tree.moveTo(nodeSelector.apply(tree.addCheckedTrace(trace))));
        explore.traceViewModel().showsCodeProperty().set(!explore.presentationModeProperty().get());
        explore.onPositionChanged();
    }

    /// Returns the checker's trace in this exploration, if the user has left it.
    public Optional<DisplayedTrace> leftTrace() {
        return explore.explorationTree()
                .filter(tree -> tree.checkedTraceEndingIn(tree.activePath().getLast()).isEmpty())
                .flatMap(ExplorationTree::latestCheckedTrace);
    }

    /// Returns to the checker's branch, at the last state that it shares with the current path.
    public void returnToTrace() {
        leftTrace()
                .ifPresent(trace -> {
                    var tree = explore.explorationTree().orElseThrow();
                    var ownPath = Set.copyOf(tree.currentNode().pathFromRoot());
                    showBranch(
                            tree,
                            trace,
                            nodes ->
                                    nodes.reversed().stream()
                                            .filter(ownPath::contains)
                                            .findFirst()
                                            .orElse(nodes.getFirst()));
                });
    }

    /// Withdraws the traces of the last run, and closes the exploration if it shows one. The
    /// history keeps an exploration that also has steps of the user.
    public void dismissTraces() {
        explore.traceViewModel().offerTraces(List.of());
        if (isOnCheckedTrace()) {
            explore.closeExploration();
        }
    }

    /// Closes the exploration if any of its branches is a trace of the checker.
    public void closeIfChecked() {
        if (explore.explorationTree().flatMap(ExplorationTree::latestCheckedTrace).isPresent()) {
            explore.closeExploration();
        }
    }

    @Override
    public void moveTo(int stateIndex) {
        explore.moveAlongPath(stateIndex);
    }

    /// Moves to the next row of a checker's trace, or else to the next state or question.
    public void goForward() {
        if (isOnCheckedTrace()) {
            explore.traceViewModel().selectNextStep();
        } else {
            explore.presentation().goForward();
        }
    }

    public void goBack() {
        if (isOnCheckedTrace()) {
            explore.traceViewModel().selectPreviousStep();
        } else {
            explore.presentation().goBack();
        }
    }

    public void goToLastState() {
        explore.explorationTree().ifPresent(tree -> explore.moveTo(tree.activePath().getLast()));
    }

    /// Returns true if the active branch is a trace of the checker, and is shown as one.
    public boolean isOnCheckedTrace() {
        return explore.traceViewModel().displayedTraceProperty().get().isPresent();
    }
}
