package dev.ironwright.workbench.explore;

import dev.ironwright.diagrams.DiagramEvents;
import dev.ironwright.diagrams.SequenceDiagram;
import dev.ironwright.diagrams.SequenceDiagramBuilder;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.intervention.UserInterventions;
import dev.ironwright.reports.overview.TraceOverview;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationSession;
import dev.ironwright.workbench.picture.ExecutionDiagrams;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.trace.TraceViewModel;
import dev.ironwright.workbench.trace.model.DisplayedTrace;
import dev.ironwright.workbench.trace.model.StepRow;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Keeps the diagrams on the visible path. A move along that path only changes their selection.
final class PathDiagrams {

    private final TraceViewModel trace;
    private final ExecutionDiagrams stateDiagrams;
    private final BackgroundSteps backgroundSteps;
    private final BackgroundJob<Void> job;
    private final Runnable onShown;
    private final Consumer<Throwable> onFailure;
    private Optional<PathKey> requestedPath = Optional.empty();
    private boolean isLoaded;

    /// Identifies a path. The faults are part of it, because those of a leaf can change.
    private record PathKey(
            ExplorationNode lastNode,
            List<UserInterventions> faults,
            Optional<DisplayedTrace> checked) {}

    /// @param onShown runs when the role changes of a path have been stored in its nodes
    PathDiagrams(
            TraceViewModel trace,
            ExecutionDiagrams stateDiagrams,
            Threads threads,
            Runnable onShown,
            Consumer<Throwable> onFailure) {
        this.trace = trace;
        this.stateDiagrams = stateDiagrams;
        this.onShown = onShown;
        this.onFailure = onFailure;
        backgroundSteps = new BackgroundSteps(trace);
        job = new BackgroundJob<>(threads);
    }

    /// @param checked the trace of the checker that the path is, if it is one
    void show(
            ExplorationSession session,
            List<ExplorationNode> pathNodes,
            Optional<DisplayedTrace> checked) {
        int stateIndex = session.tree().currentNode().depth();
        var key =
                new PathKey(
                        pathNodes.getLast(),
                        Values.map(pathNodes, ExplorationNode::interventions),
                        checked);
        if (requestedPath.equals(Optional.of(key))) {
            if (isLoaded) {
                trace.showState(stateIndex);
                stateDiagrams.selectState(stateIndex);
                backgroundSteps.followSelection();
            }
            return;
        }
        requestedPath = Optional.of(key);
        job.discardRun();
        isLoaded = checked.isPresent();
        if (checked.isPresent()) {
            backgroundSteps.clear();
            trace.showCheckedTrace(
                    checked.get(), stateIndex, it -> storeRoleChanges(it, pathNodes));
            stateDiagrams.showTrace(checked.get().overviewSubject(), stateIndex);
        } else {
            trace.leaveCheckedTrace();
            loadOwnPath(session, pathNodes);
        }
    }

    private void loadOwnPath(ExplorationSession session, List<ExplorationNode> pathNodes) {
        record Content(Instance instance, List<StepRow> rows, SequenceDiagram diagram) {}
        var execution = session.executionOf(pathNodes);
        var lastNode = pathNodes.getLast();
        var path =
                new DisplayedTrace(
                        session.configuredModel(),
                        execution.trace(),
                        DisplayedTrace.TraceOutcome.REACHED,
                        "explored by hand",
                        "",
                        Optional.empty());
        job.start(
                () -> {
                    var diagram = SequenceDiagramBuilder.of(execution);
                    var rows =
                            StepRow.rowsOf(
                                    execution.trace(), execution.instance(), Optional.empty());
                    return new Content(
                            session.exploredModel().instance(lastNode.isOutOfBounds()),
                            StepRow.withPacketsRead(rows, diagram),
                            diagram);
                },
                content -> {
                    // The user may have moved along the path in the meantime.
                    int stateIndex = session.tree().currentNode().depth();
                    isLoaded = true;
                    trace.showOwnPath(
                            path,
                            content.instance(),
                            content.rows(),
                            content.diagram(),
                            stateIndex);
                    backgroundSteps.showPath(execution.trace());
                    stateDiagrams.showTrace(TraceOverview.Subject.of(execution), stateIndex);
                    trace.endsInFailure.set(lastNode.violatesClaim());
                    storeRoleChanges(content.diagram(), pathNodes);
                },
                failure -> {
                    requestedPath = Optional.empty();
                    onFailure.accept(failure);
                });
    }

    /// Expands the row of background steps that contains a step.
    void expandRunAt(int stepIndex) {
        backgroundSteps.expandRunAt(stepIndex);
    }

    void clear() {
        job.discardRun();
        requestedPath = Optional.empty();
        backgroundSteps.clear();
        trace.clear();
        stateDiagrams.clear();
    }

    private void storeRoleChanges(SequenceDiagram diagram, List<ExplorationNode> pathNodes) {
        diagram.events().notes().stream()
                .filter(note -> note.kind() == DiagramEvents.EventKind.ROLE_CHANGE)
                .collect(
                        Collectors.groupingBy(
                                DiagramEvents.EventNote::rowIndex,
                                Collectors.mapping(
                                        DiagramEvents.EventNote::text, Collectors.toList())))
                .forEach((stateIndex, descriptions) ->
                        pathNodes.get(stateIndex).setRoleChanges(descriptions));
        onShown.run();
    }
}
