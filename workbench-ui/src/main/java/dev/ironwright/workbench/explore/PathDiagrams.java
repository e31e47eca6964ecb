package dev.ironwright.workbench.explore;

import dev.ironwright.diagrams.DiagramEvents;
import dev.ironwright.diagrams.SequenceDiagram;
import dev.ironwright.reports.overview.TraceOverview;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationSession;
import dev.ironwright.workbench.picture.ExecutionDiagrams;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.trace.ControlledTraceViewModel;
import dev.ironwright.workbench.trace.detail.ProofChainsViewModel;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// The diagrams of the explored path, which are computed together in the background.
record PathDiagrams(
        ControlledTraceViewModel traceViewModel,
        BackgroundSteps backgroundSteps,
        ProofChainsViewModel proofChains,
        ExecutionDiagrams stateDiagrams) {

    /// Computes and shows the diagrams of a path, and stores its role changes in its nodes.
    void show(
            BackgroundJob<?> job,
            ExplorationSession session,
            List<ExplorationNode> pathNodes,
            Runnable onShown,
            Consumer<Throwable> onFailure) {
        var execution = session.executionOf(pathNodes);
        int selectedIndex = session.tree().currentNode().depth();
        job.addTask(
                () -> ControlledTraceViewModel.TraceContent.of(execution, selectedIndex),
                content -> {
                    storeRoleChanges(content.sequenceDiagram(), pathNodes);
                    traceViewModel.show(content, selectedIndex);
                    backgroundSteps.showPath(execution.trace());
                    proofChains.showTrace(
                            execution.instance(), execution.trace().states(), selectedIndex);
                    stateDiagrams.showTrace(TraceOverview.Subject.of(execution), selectedIndex);
                    traceViewModel.setEndsInViolation(pathNodes.getLast().violatesClaim());
                    onShown.run();
                },
                onFailure);
    }

    private static void storeRoleChanges(SequenceDiagram diagram, List<ExplorationNode> pathNodes) {
        diagram.events().notes().stream()
                .filter(note -> note.kind() == DiagramEvents.EventKind.ROLE_CHANGE)
                .collect(
                        Collectors.groupingBy(
                                DiagramEvents.EventNote::rowIndex,
                                Collectors.mapping(
                                        DiagramEvents.EventNote::text, Collectors.toList())))
                .forEach((stateIndex, descriptions) ->
                        pathNodes.get(stateIndex).setRoleChanges(descriptions));
    }
}
