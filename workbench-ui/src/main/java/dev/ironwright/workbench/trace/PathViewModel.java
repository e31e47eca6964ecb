package dev.ironwright.workbench.trace;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.report.diagram.Sequence;
import dev.ironwright.invariants.report.diagram.Sequencer;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.workbench.trace.model.AbstractTraceSelection;
import dev.ironwright.workbench.trace.model.PacketLine;
import dev.ironwright.workbench.trace.model.StateCard;
import dev.ironwright.workbench.trace.model.StepRow;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;

/// A trace display whose contents and selection are controlled by the Explore or Cluster page.
public final class PathViewModel extends AbstractTraceSelection {

    private final IntConsumer onSelect;

    /// The display data for a trace and its selected state.
    public record Content(
            List<StepRow> steps,
            Sequence sequence,
            List<StateCard> cards,
            List<PacketLine> network) {

        /// Formats a trace. Takes time linear in its length, so call it in the background.
        public static Content of(Instance instance, Trace trace, int selectedIndex) {
            return of(instance, trace, selectedIndex, Sequencer.of(trace, instance));
        }

        /// Formats a trace that contains only some of a running cluster's steps.
        public static Content ofPartialTrace(Instance instance, Trace trace, int selectedIndex) {
            return of(instance, trace, selectedIndex, Sequencer.ofSome(trace, instance));
        }

        private static Content of(
                Instance instance, Trace trace, int selectedIndex, Sequence sequence) {
            var state =
                    selectedIndex == 0
                            ? trace.initial()
                            : trace.transitions().get(selectedIndex - 1).after();
            return new Content(
                    StepRow.of(trace, instance, Optional.empty()),
                    sequence,
                    StateCard.of(previousState(trace, selectedIndex), state),
                    PacketLine.of(previousState(trace, selectedIndex), state));
        }

        public Content withInitialTitle(String title) {
            var rows = new ArrayList<>(steps);
            rows.set(0, steps.getFirst().withTitle(title));
            return new Content(rows, sequence.beginning(title), cards, network);
        }

        private static Optional<GlobalState> previousState(Trace trace, int selectedIndex) {
            return switch (selectedIndex) {
                case 0 -> Optional.empty();
                case 1 -> Optional.of(trace.initial());
                default -> Optional.of(trace.transitions().get(selectedIndex - 2).after());
            };
        }
    }

    /// @param onSelect receives the index of the state that the user selects
    public PathViewModel(IntConsumer onSelect) {
        this.onSelect = onSelect;
    }

    public void show(Content content, int selectedIndex) {
        // Set the selection after the sequence, so that the row to scroll to exists.
        steps.set(content.steps());
        if (selected.get() >= content.steps().size()) {
            selected.set(selectedIndex);
        }
        sequence.set(content.sequence());
        selected.set(selectedIndex);
        cards.set(content.cards());
        network.set(content.network());
    }

    /// Sets whether the path's last state violates a claim.
    public void setFailing(boolean endsInViolation) {
        failing.set(endsInViolation);
    }

    public void clear() {
        show(new Content(List.of(), Sequence.EMPTY, List.of(), List.of()), 0);
        setFailing(false);
    }

    @Override
    public void select(int state) {
        if (state >= 0 && state < steps.get().size() && state != selected.get()) {
            onSelect.accept(state);
        }
    }
}
