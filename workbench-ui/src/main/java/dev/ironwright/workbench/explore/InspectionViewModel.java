package dev.ironwright.workbench.explore;

import dev.ironwright.diagrams.SequenceDiagram;
import dev.ironwright.reports.explain.Provenance;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationSession;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.trace.ControlledTraceViewModel;
import dev.ironwright.workbench.trace.detail.StepCodeViewModel;
import dev.ironwright.workbench.trace.detail.ValueOriginViewModel;
import dev.ironwright.workbench.trace.model.PacketLine;
import dev.ironwright.workbench.trace.model.StateCard;
import dev.ironwright.workbench.trace.model.WatchList;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

import java.util.List;
import java.util.Optional;

/// The watches, the code panes and the comparison of two states on the Explore page.
public final class InspectionViewModel {
    private final WatchList watchList;
    private final StepCodeViewModel codeViewModel;
    private final ValueOriginViewModel valueOrigins;
    private final BackgroundJob<Void> differenceJob;
    private final ControlledTraceViewModel differenceViewModel =
            new ControlledTraceViewModel(_ -> {});
    private final ReadOnlyObjectWrapper<Optional<ExplorationNode>> comparedNode =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private Optional<ExplorationSession> session = Optional.empty();
    private List<ExplorationNode> watchedPath = List.of();
    private boolean showsCode;

    InspectionViewModel(
            BackendServices.CodeGenerator codeGenerator,
            Threads threads,
            ControlledTraceViewModel path) {
        valueOrigins =
                new ValueOriginViewModel(
                        threads, path.selectedStateIndexProperty(), path::selectState);
        watchList = new WatchList(threads);
        codeViewModel = new StepCodeViewModel(codeGenerator, threads);
        differenceJob = new BackgroundJob<>(threads);
        differenceViewModel.showChangesOnlyProperty().set(true);
    }

    public WatchList watchList() {
        return watchList;
    }

    ValueOriginViewModel valueOrigins() {
        return valueOrigins;
    }

    public StepCodeViewModel codeViewModel() {
        return codeViewModel;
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

    /// Code is generated only while its panes are visible.
    void setCodeVisible(boolean visible) {
        showsCode = visible;
        showCodeOfCurrentStep();
    }

    /// @param pathNodes the states that the diagram shows
    void showSession(ExplorationSession currentSession, List<ExplorationNode> pathNodes) {
        session = Optional.of(currentSession);
        if (!pathNodes.equals(watchedPath)) {
            watchedPath = pathNodes;
            var instance =
                    currentSession.exploredModel().instance(pathNodes.getLast().isOutOfBounds());
            var trace = pathNodes.getLast().traceFromRoot();
            watchList.evaluateAll(currentSession.configuredModel().loadedModel(), instance, trace);
            valueOrigins.showExecution(Optional.of(new Provenance(instance, trace)));
        }
        compareWith(comparedNode.get().filter(currentSession.tree().allNodes()::contains));
        showCodeOfCurrentStep();
    }

    private void showCodeOfCurrentStep() {
        session.filter(_ -> showsCode)
                .ifPresent(currentSession -> {
                    var trace = currentSession.tree().currentNode().traceFromRoot();
                    codeViewModel.showStep(
                            currentSession.configuredModel(), trace, trace.length() - 1);
                });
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
