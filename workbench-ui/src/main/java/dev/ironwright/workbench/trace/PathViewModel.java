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

    private final IntConsumer select;

    /// The display data for a trace and its selected state.
    public record Drawn(
            List<StepRow> steps,
            Sequence sequence,
            List<StateCard> cards,
            List<PacketLine> network) {

        /// Takes as long as the path is: for the background.
        public static Drawn of(Instance instance, Trace trace, int at) {
            return of(instance, trace, at, Sequencer.of(trace, instance));
        }

        /// The same for some steps of a running system.
        public static Drawn ofSome(Instance instance, Trace trace, int at) {
            return of(instance, trace, at, Sequencer.ofSome(trace, instance));
        }

        private static Drawn of(Instance instance, Trace trace, int at, Sequence sequence) {
            var state = at == 0 ? trace.initial() : trace.transitions().get(at - 1).after();
            return new Drawn(
                    StepRow.of(trace, instance, Optional.empty()),
                    sequence,
                    StateCard.of(before(trace, at), state),
                    PacketLine.of(before(trace, at), state));
        }

        /// The same, with this title for the first state.
        public Drawn beginning(String title) {
            var rows = new ArrayList<>(steps);
            rows.set(0, steps.getFirst().titled(title));
            return new Drawn(rows, sequence.beginning(title), cards, network);
        }

        private static Optional<GlobalState> before(Trace trace, int at) {
            return switch (at) {
                case 0 -> Optional.empty();
                case 1 -> Optional.of(trace.initial());
                default -> Optional.of(trace.transitions().get(at - 2).after());
            };
        }
    }

    /// @param select what to do when the user selects a state of the path
    public PathViewModel(IntConsumer select) {
        this.select = select;
    }

    public void show(Drawn drawn, int at) {
        // The place last but for the diagram: what it scrolls to has to be there.
        steps.set(drawn.steps());
        if (selected.get() >= drawn.steps().size()) {
            selected.set(at);
        }
        sequence.set(drawn.sequence());
        selected.set(at);
        cards.set(drawn.cards());
        network.set(drawn.network());
    }

    /// Says whether a claim is false at the end of the path.
    public void fail(boolean badly) {
        failing.set(badly);
    }

    public void clear() {
        show(new Drawn(List.of(), Sequence.EMPTY, List.of(), List.of()), 0);
        fail(false);
    }

    @Override
    public void select(int state) {
        if (state >= 0 && state < steps.get().size() && state != selected.get()) {
            select.accept(state);
        }
    }
}
