package dev.ironwright.workbench.trace;

import dev.ironwright.diagrams.SequenceDiagram;
import dev.ironwright.diagrams.SequenceDiagramBuilder;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.intervention.ManualExecution;
import dev.ironwright.workbench.trace.model.AbstractTraceSelection;
import dev.ironwright.workbench.trace.model.PacketLine;
import dev.ironwright.workbench.trace.model.StateCard;
import dev.ironwright.workbench.trace.model.StepRow;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;

/// A trace display whose contents and selection are controlled by its owner, such as a cluster.
public final class ControlledTraceViewModel extends AbstractTraceSelection {

    private final IntConsumer onStateSelected;

    /// The display data for a trace and its selected state.
    public record TraceContent(
            List<StepRow> stepRows,
            SequenceDiagram sequenceDiagram,
            List<StateCard> stateCards,
            List<PacketLine> packetLines) {

        /// Formats a trace. Takes time linear in its length, so call it in the background.
        public static TraceContent of(Instance instance, Trace trace, int selectedIndex) {
            return of(instance, trace, selectedIndex, SequenceDiagramBuilder.of(trace, instance));
        }

        /// Formats a trace that contains only some of a running cluster's steps.
        public static TraceContent ofPartialTrace(ManualExecution execution, int selectedIndex) {
            return of(
                    execution.instance(),
                    execution.trace(),
                    selectedIndex,
                    SequenceDiagramBuilder.ofPartialTrace(execution));
        }

        private static TraceContent of(
                Instance instance,
                Trace trace,
                int selectedIndex,
                SequenceDiagram sequenceDiagram) {
            var selectedState =
                    selectedIndex == 0
                            ? trace.initial()
                            : trace.transitions().get(selectedIndex - 1).after();
            return new TraceContent(
                    StepRow.withPacketsRead(
                            StepRow.rowsOf(trace, instance, Optional.empty()), sequenceDiagram),
                    sequenceDiagram,
                    StateCard.cardsFor(previousState(trace, selectedIndex), selectedState),
                    PacketLine.linesFor(previousState(trace, selectedIndex), selectedState));
        }

        public TraceContent withInitialTitle(String title) {
            var rows = new ArrayList<>(stepRows);
            rows.set(0, stepRows.getFirst().withTitle(title));
            return new TraceContent(
                    rows, sequenceDiagram.withFirstRowTitle(title), stateCards, packetLines);
        }

        private static Optional<GlobalState> previousState(Trace trace, int selectedIndex) {
            return switch (selectedIndex) {
                case 0 -> Optional.empty();
                case 1 -> Optional.of(trace.initial());
                default -> Optional.of(trace.transitions().get(selectedIndex - 2).after());
            };
        }
    }

    /// @param onStateSelected receives the index of the state that the user selects
    public ControlledTraceViewModel(IntConsumer onStateSelected) {
        this.onStateSelected = onStateSelected;
    }

    public void show(TraceContent content, int selectedIndex) {
        // Set the selection after the sequence, so that the row to scroll to exists.
        stepRows.set(content.stepRows());
        if (selectedStateIndex.get() >= content.stepRows().size()) {
            selectedStateIndex.set(selectedIndex);
        }
        sequenceDiagram.set(content.sequenceDiagram());
        selectedStateIndex.set(selectedIndex);
        stateCards.set(content.stateCards());
        packetLines.set(content.packetLines());
    }

    /// Sets whether the path's last state violates a claim.
    public void setEndsInViolation(boolean endsInViolation) {
        endsInFailure.set(endsInViolation);
    }

    public void clear() {
        show(new TraceContent(List.of(), SequenceDiagram.EMPTY, List.of(), List.of()), 0);
        setEndsInViolation(false);
    }

    @Override
    public void selectState(int stateIndex) {
        boolean isCollapsed = collapsedRuns.get().stream().anyMatch(it -> it.contains(stateIndex));
        if (stateIndex >= 0
                && stateIndex < stepRows.get().size()
                && (isCollapsed || stateIndex != selectedStateIndex.get())) {
            onStateSelected.accept(stateIndex);
        }
    }
}
