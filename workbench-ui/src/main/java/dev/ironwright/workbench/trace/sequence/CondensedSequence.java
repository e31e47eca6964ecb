package dev.ironwright.workbench.trace.sequence;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.invariants.report.diagram.Sequence;
import dev.ironwright.invariants.report.diagram.Sequence.Arrow;
import dev.ironwright.invariants.report.diagram.Sequence.Row;
import dev.ironwright.invariants.report.diagram.VisibleSequence;
import dev.ironwright.workbench.trace.model.RepeatedSteps;
import dev.ironwright.workbench.trace.model.TraceSelection;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;

/// Removes the hidden hosts from a sequence diagram, and collapses repeated steps into single rows.
public final class CondensedSequence {

    private CondensedSequence() {}

    /// Returns the diagram that is displayed for a trace.
    public static VisibleSequence of(TraceSelection trace) {
        var fullSequence = trace.sequenceProperty().get();
        var visible = of(fullSequence, trace.hiddenHosts(), trace.foldedProperty().get());
        boolean showsLastStep = visible.row(fullSequence.rows().size() - 1) >= 0;
        return visible.withFailing(trace.failingProperty().get() && showsLastStep);
    }

    /// @param hiddenHosts the names of lanes
    static VisibleSequence of(
            Sequence fullSequence, Set<String> hiddenHosts, List<RepeatedSteps> folded) {
        if (folded.isEmpty()
                && fullSequence.lanes().stream().noneMatch(it -> hiddenHosts.contains(it.name()))) {
            return VisibleSequence.of(fullSequence);
        }
        return new Selection(fullSequence, hiddenHosts, folded).condensed();
    }

    /// Selects and renumbers the visible lanes and rows of a sequence diagram.
    private static final class Selection {

        private final Sequence fullSequence;
        private final List<RepeatedSteps> folded;
        private final int[] lanes;
        private final int[] rows;
        private final List<Row> visibleRows = new ArrayList<>();
        private final ImmutableIntArray.Builder steps = ImmutableIntArray.builder();

        Selection(Sequence fullSequence, Set<String> hiddenHosts, List<RepeatedSteps> folded) {
            this.fullSequence = fullSequence;
            this.folded = folded;
            lanes = new int[fullSequence.lanes().size()];
            int lane = 0;
            for (int i = 0; i < lanes.length; i++) {
                lanes[i] = hiddenHosts.contains(fullSequence.lanes().get(i).name()) ? -1 : lane++;
            }
            rows = new int[fullSequence.rows().size() + 1];
            numberRows();
        }

        /// Assigns diagram rows to the steps. A collapsed group of repeated steps shares one
        /// row, and steps of hidden hosts get none.
        private void numberRows() {
            var next = folded.iterator();
            var repetition = next.hasNext() ? next.next() : null;
            for (var row : fullSequence.rows()) {
                int step = row.index();
                rows[step] = visibleRows.size();
                if (repetition != null && repetition.contains(step)) {
                    if (step == repetition.last()) {
                        add(repetition);
                        repetition = next.hasNext() ? next.next() : null;
                    }
                } else if (!isHidden(row.lane())) {
                    add(step, row.lane(), row.title());
                }
            }
            rows[fullSequence.rows().size()] = visibleRows.size();
        }

        private boolean isHidden(int lane) {
            return lane >= 0 && lanes[lane] < 0;
        }

        /// Adds one diagram row for a collapsed group of repeated steps. If a single host
        /// takes all these steps, the row is drawn in that host's lane.
        private void add(RepeatedSteps repetition) {
            var hosts =
                    fullSequence.rows().subList(repetition.first(), repetition.last() + 1).stream()
                            .map(Row::lane)
                            .distinct()
                            .toList();
            if (!hosts.stream().allMatch(this::isHidden)) {
                add(
                        repetition.last(),
                        hosts.size() == 1 ? hosts.getFirst() : -1,
                        repetition.title());
            }
        }

        private void add(int step, int lane, String title) {
            visibleRows.add(new Row(visibleRows.size(), lane < 0 ? -1 : lanes[lane], title));
            steps.add(step);
        }

        VisibleSequence condensed() {
            var visibleLanes =
                    IntStream.range(0, lanes.length)
                            .filter(i -> lanes[i] >= 0)
                            .mapToObj(fullSequence.lanes()::get)
                            .toList();
            var loop =
                    fullSequence.loop().isPresent()
                            ? OptionalInt.of(rows[fullSequence.loop().getAsInt()])
                            : OptionalInt.empty();
            return new VisibleSequence(
                    new Sequence(visibleLanes, visibleRows, arrows(), specificationRows(), loop),
                    steps.build(),
                    false);
        }

        private List<Arrow> arrows() {
            return fullSequence.arrows().stream()
                    .filter(it -> lanes[it.from()] >= 0 && lanes[it.to()] >= 0)
                    .filter(it -> !isInsideFold(it))
                    .map(it ->
                            new Arrow(
                                    it.label(),
                                    lanes[it.from()],
                                    rows[it.sentAt()],
                                    lanes[it.to()],
                                    rows[it.endsAt()],
                                    it.fate()))
                    .toList();
        }

        /// Returns true if a packet's arrow is hidden by a collapsed group of steps. That is
        /// the case if the packet is sent within the group, and either its arrow also ends
        /// there or it stays in flight until the trace ends.
        private boolean isInsideFold(Arrow arrow) {
            return folded.stream()
                    .anyMatch(it ->
                            it.contains(arrow.sentAt())
                                    && (it.contains(arrow.endsAt())
                                            || arrow.fate() == Sequence.Fate.PENDING));
        }

        private List<Row> specificationRows() {
            return fullSequence.beside().stream()
                    .filter(row -> lanes[row.lane()] >= 0)
                    .filter(row -> folded.stream().noneMatch(it -> it.contains(row.index())))
                    .filter(row -> isShown(row.index()))
                    .map(row -> new Row(rows[row.index()], lanes[row.lane()], row.title()))
                    .toList();
        }

        private boolean isShown(int step) {
            return rows[step] < rows[step + 1];
        }
    }
}
