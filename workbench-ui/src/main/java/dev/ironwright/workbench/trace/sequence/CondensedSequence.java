package dev.ironwright.workbench.trace.sequence;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.invariants.report.diagram.Sequence;
import dev.ironwright.invariants.report.diagram.Sequence.Arrow;
import dev.ironwright.invariants.report.diagram.Sequence.Row;
import dev.ironwright.workbench.trace.model.RepeatedSteps;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;

/// A sequence diagram with hidden hosts removed and repeated steps collapsed into single rows.
///
/// @param sequence the diagram, with renumbered rows
/// @param steps each row's original step index; for a collapsed row, that of its last step
record CondensedSequence(Sequence sequence, ImmutableIntArray steps) {

    /// @param hidden the names of lanes
    static CondensedSequence of(Sequence whole, Set<String> hidden, List<RepeatedSteps> folded) {
        if (folded.isEmpty()
                && whole.lanes().stream().noneMatch(it -> hidden.contains(it.name()))) {
            return new CondensedSequence(
                    whole, ImmutableIntArray.copyOf(IntStream.range(0, whole.rows().size())));
        }
        return new Selection(whole, hidden, folded).condensed();
    }

    /// The step that a row shows; the number itself where there is no such row.
    int step(int row) {
        return row >= 0 && row < steps.length() ? steps.get(row) : row;
    }

    /// The row that shows a step, or the one before it when none does.
    int near(int step) {
        int low = 0;
        int high = steps.length();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (steps.get(middle) <= step) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return Math.max(0, low - 1);
    }

    /// The row that shows this step; -1 when none does.
    int row(int step) {
        int near = near(step);
        return near < steps.length() && steps.get(near) == step ? near : -1;
    }

    /// Selects and renumbers the visible lanes and rows of a sequence diagram.
    private static final class Selection {

        private final Sequence whole;
        private final List<RepeatedSteps> folded;
        private final int[] lanes;
        private final int[] rows;
        private final List<Row> shown = new ArrayList<>();
        private final ImmutableIntArray.Builder steps = ImmutableIntArray.builder();

        Selection(Sequence whole, Set<String> hidden, List<RepeatedSteps> folded) {
            this.whole = whole;
            this.folded = folded;
            lanes = new int[whole.lanes().size()];
            int lane = 0;
            for (int i = 0; i < lanes.length; i++) {
                lanes[i] = hidden.contains(whole.lanes().get(i).name()) ? -1 : lane++;
            }
            rows = new int[whole.rows().size() + 1];
            number();
        }

        /// A row for each repetition, and one for each other step, unless all of their hosts are hidden.
        private void number() {
            var next = folded.iterator();
            var repetition = next.hasNext() ? next.next() : null;
            for (var row : whole.rows()) {
                int step = row.index();
                rows[step] = shown.size();
                if (repetition != null && repetition.contains(step)) {
                    if (step == repetition.last()) {
                        add(repetition);
                        repetition = next.hasNext() ? next.next() : null;
                    }
                } else if (!isHidden(row.lane())) {
                    add(step, row.lane(), row.title());
                }
            }
            rows[whole.rows().size()] = shown.size();
        }

        private boolean isHidden(int lane) {
            return lane >= 0 && lanes[lane] < 0;
        }

        /// Steps of one host stand in its lane.
        private void add(RepeatedSteps repetition) {
            var hosts =
                    whole.rows().subList(repetition.first(), repetition.last() + 1).stream()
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
            shown.add(new Row(shown.size(), lane < 0 ? -1 : lanes[lane], title));
            steps.add(step);
        }

        CondensedSequence condensed() {
            var kept =
                    IntStream.range(0, lanes.length)
                            .filter(i -> lanes[i] >= 0)
                            .mapToObj(whole.lanes()::get)
                            .toList();
            var loop =
                    whole.loop().isPresent()
                            ? OptionalInt.of(rows[whole.loop().getAsInt()])
                            : OptionalInt.empty();
            return new CondensedSequence(
                    new Sequence(kept, shown, arrows(), beside(), loop), steps.build());
        }

        private List<Arrow> arrows() {
            return whole.arrows().stream()
                    .filter(it -> lanes[it.from()] >= 0 && lanes[it.to()] >= 0)
                    .filter(it -> !isWithin(it))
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

        /// What is sent and received in one repetition is part of it, and so is what it leaves behind.
        private boolean isWithin(Arrow arrow) {
            return folded.stream()
                    .anyMatch(it ->
                            it.contains(arrow.sentAt())
                                    && (it.contains(arrow.endsAt())
                                            || arrow.fate() == Sequence.Fate.PENDING));
        }

        private List<Row> beside() {
            return whole.beside().stream()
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
