package dev.ironwright.workbench.explore;

import dev.ironwright.diagrams.SequenceDiagram;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationSession;
import dev.ironwright.workbench.explore.tree.ExplorationTree;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.trace.ControlledTraceViewModel;
import dev.ironwright.workbench.trace.model.PacketLine;
import dev.ironwright.workbench.trace.model.StateCard;

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;

import java.util.List;
import java.util.Optional;

/// The side columns of the Explore page, and the comparison of two of its states.
public final class InspectionViewModel {
    private final BooleanProperty showsSidebar = new SimpleBooleanProperty(true);
    private final BooleanProperty showsCode;
    private final BackgroundJob<Void> differenceJob;
    private final ControlledTraceViewModel differenceViewModel =
            new ControlledTraceViewModel(_ -> {});
    private final ReadOnlyObjectWrapper<Optional<ExplorationNode>> comparedNode =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private Optional<ExplorationSession> session = Optional.empty();

    /// Whether the user has unfolded the code in an exploration without a trace of the checker.
    private boolean showsCodeByHand;

    InspectionViewModel(
            Threads threads, BooleanProperty showsCode, BooleanProperty presentationMode) {
        this.showsCode = showsCode;
        presentationMode.subscribe((_, isPresenting) -> {
            showsSidebar.set(!isPresenting);
            showsCode.set(!isPresenting && showsCodeByDefault());
        });
        differenceJob = new BackgroundJob<>(threads);
        differenceViewModel.showChangesOnlyProperty().set(true);
    }

    /// True while the column of tabs is unfolded.
    public BooleanProperty showsSidebarProperty() {
        return showsSidebar;
    }

    public void toggleSidebar() {
        showsSidebar.set(!showsSidebar.get());
    }

    public void toggleCode() {
        showsCode.set(!showsCode.get());
        if (!hasCheckedTrace()) {
            showsCodeByHand = showsCode.get();
        }
    }

    private boolean showsCodeByDefault() {
        return hasCheckedTrace() || showsCodeByHand;
    }

    private boolean hasCheckedTrace() {
        return session.flatMap(it -> it.tree().latestCheckedTrace()).isPresent();
    }

    /// Folds or unfolds the code for another exploration. Leaving a branch does not, because the
    /// cards would move away from the mouse.
    void showSession(ExplorationSession newSession, boolean isPresenting) {
        session = Optional.of(newSession);
        showsCode.set(!isPresenting && showsCodeByDefault());
    }

    void onPositionChanged(ExplorationTree tree) {
        compareWith(comparedNode.get().filter(it -> tree.allNodes().contains(it)));
    }

    /// The current state, with its changes relative to the compared state.
    public ControlledTraceViewModel differenceViewModel() {
        return differenceViewModel;
    }

    /// The state, usually on another branch, with which the current one is compared.
    ReadOnlyObjectProperty<Optional<ExplorationNode>> comparedNodeProperty() {
        return comparedNode.getReadOnlyProperty();
    }

    void compareWith(Optional<ExplorationNode> nodeToCompare) {
        comparedNode.set(nodeToCompare);
        updateDifference();
    }

    private void updateDifference() {
        differenceJob.discardRun();
        if (session.isPresent() && comparedNode.get().isPresent()) {
            var comparedState = comparedNode.get().map(ExplorationNode::state);
            var currentState = session.get().tree().currentNode().state();
            differenceJob.start(
                    () ->
                            new ControlledTraceViewModel.TraceContent(
                                    List.of(),
                                    SequenceDiagram.EMPTY,
                                    StateCard.cardsFor(comparedState, currentState),
                                    PacketLine.linesFor(comparedState, currentState)),
                    differenceContent -> differenceViewModel.show(differenceContent, 0));
        }
    }
}
