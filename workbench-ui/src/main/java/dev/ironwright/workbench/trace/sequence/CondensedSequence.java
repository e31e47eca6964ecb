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
        var full = trace.sequenceProperty().get();
        var visible = of(full, trace.hiddenHosts(), trace.foldedProperty().get());
        boolean showsLastStep = visible.row(full.rows().size() - 1) >= 0;
        return visible.withFailing(trace.failingProperty().get() && showsLastStep);
    }

    /// @param hidden the names of lanes
    static VisibleSequence of(Sequence full, Set<String> hidden, List<RepeatedSteps> folded) {
        if (folded.isEmpty() && full.lanes().stream().noneMatch(it -> hidden.contains(it.name()))) {
            return VisibleSequence.of(full);
        }
        return new Selection(full, hidden, folded).condensed();
    }

    /// Selects and renumbers the visible lanes and rows of a sequence diagram.
    private static final class Selection {

        private final Sequence full;
        private final List<RepeatedSteps> folded;
        private final int[] lanes;
        private final int[] rows;
        private final List<Row> visibleRows = new ArrayList<>();
        private final ImmutableIntArray.Builder steps = ImmutableIntArray.builder();

        Selection(Sequence full, Set<String> hidden, List<RepeatedSteps> folded) {
            this.full = full;
            this.folded = folded;
            lanes = new int[full.lanes().size()];
            int lane = 0;
            for (int i = 0; i < lanes.length; i++) {
                lanes[i] = hidden.contains(full.lanes().get(i).name()) ? -1 : lane++;
            }
            rows = new int[full.rows().size() + 1];
            numberRows();
        }

        /// Assigns one row to each collapsed run and to each other step, skipping those whose
        /// hosts are all hidden.
        private void numberRows() {
            var next = folded.iterator();
            var repetition = next.hasNext() ? next.next() : null;
            for (var row : full.rows()) {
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
            rows[full.rows().size()] = visibleRows.size();
        }

        private boolean isHidden(int lane) {
            return lane >= 0 && lanes[lane] < 0;
        }

        /// Adds the row of a collapsed run, in its host's lane if only one host takes its
        /// steps.
        private void add(RepeatedSteps repetition) {
            var hosts =
                    full.rows().subList(repetition.first(), repetition.last() + 1).stream()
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
                            .mapToObj(full.lanes()::get)
                            .toList();
            var loop =
                    full.loop().isPresent()
                            ? OptionalInt.of(rows[full.loop().getAsInt()])
                            : OptionalInt.empty();
            return new VisibleSequence(
                    new Sequence(visibleLanes, visibleRows, arrows(), specificationRows(), loop),
                    steps.build(),
                    false);
        }

        private List<Arrow> arrows() {
            return full.arrows().stream()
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

        /// Returns true if a packet is sent in a collapsed run, and either ends in the same
        /// run or is still in flight at the end of the trace.
        private boolean isInsideFold(Arrow arrow) {
            return folded.stream()
                    .anyMatch(it ->
                            it.contains(arrow.sentAt())
                                    && (it.contains(arrow.endsAt())
                                            || arrow.fate() == Sequence.Fate.PENDING));
        }

        private List<Row> specificationRows() {
            return full.beside().stream()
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
