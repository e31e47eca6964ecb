package dev.ironwright.invariants.report.overview;

import dev.ironwright.invariants.report.overview.ViewField.View;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;

import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// Ranks the steps of a trace, and selects at most half of them. The rules use only the recorded
/// states and packets; see `docs/decisions/0106-an-overview-ranks-recorded-steps.md`.
final class KeySteps {

    private static final int MAX_KEY_STEPS = 30;

    /// The factor for each selected step of the same action and view.
    private static final double REPETITION_FACTOR = 0.55;

    /// The score of any change. Repetitions of one action soon fall below it.
    private static final double MIN_SCORE = 0.1;

    private final List<OverviewStep> steps;
    private final List<View> views;
    private final ClaimReads claim;

    /// The steps that send a host's first message in a new view, after it has stored data.
    private final BitSet handovers = new BitSet();

    /// The first step that changes each field that the claim reads, other than roles and views.
    private final BitSet firstChanges = new BitSet();

    /// The step that gives each host's claimed fields their final values.
    private final Map<String, Integer> lastChanges = new HashMap<>();

    /// The number of steps that read each step's packets and then store data or read a quorum.
    private final int[] followerCounts;

    KeySteps(List<OverviewStep> steps, List<View> views, ClaimReads claim) {
        assert steps.size() == views.size();
        this.steps = steps;
        this.views = views;
        this.claim = claim;
        followerCounts = new int[steps.size()];
        var changedFields = new HashSet<String>();
        var viewsOfData = new HashMap<Optional<HostId>, View>();
        for (int i = 0; i < steps.size(); i++) {
            var step = steps.get(i);
            var viewOfData = viewsOfData.get(step.host());
            if (viewOfData != null
                    && viewOfData.compareTo(views.get(i)) < 0
                    && !step.sent().isEmpty()) {
                handovers.set(i);
                viewsOfData.remove(step.host());
            }
            for (var change : step.changes()) {
                if (change.isClaimed()) {
                    lastChanges.put(change.owner(), i);
                }
                if (change.isClaimed()
                        && !isRoleOrView(change, i)
                        && changedFields.add(change.path())) {
                    firstChanges.set(i);
                }
            }
            if (storesData(step)) {
                viewsOfData.put(step.host(), views.get(i));
            }
            if (storesData(step) || step.inputs().size() > 1) {
                step.senders().forEach(sender -> followerCounts[sender]++);
            }
        }
    }

    /// Returns the indices of the key steps.
    ///
    /// @param loopStart the first step of a lasso's loop, or else the number of steps
    BitSet select(int loopStart) {
        var selected = new BitSet();
        if (steps.size() < TraceOverview.MIN_FOLDED_STEPS) {
            selected.set(0, steps.size());
            return selected;
        }
        var scores =
                IntStream.range(0, steps.size())
                        .mapToDouble(i -> score(i) + (i >= loopStart ? 4 : 0))
                        .toArray();
        steps.getLast().senders().forEach(sender -> scores[sender] += 2);
        selected.set(steps.size() - 1);
        selected.set(Math.min(loopStart, steps.size() - 1));
        while (selected.cardinality() < Math.min(steps.size() / 2, MAX_KEY_STEPS)) {
            int best =
                    IntStream.range(0, steps.size())
                            .filter(i -> !selected.get(i))
                            .reduce((i, j) -> scores[j] > scores[i] ? j : i)
                            .orElseThrow();
            if (scores[best] < MIN_SCORE) {
                break;
            }
            selected.set(best);
            for (int i = 0; i < steps.size(); i++) {
                if (steps.get(i).kind() == steps.get(best).kind()
                        && views.get(i).equals(views.get(best))) {
                    scores[i] *= REPETITION_FACTOR;
                }
            }
        }
        return selected;
    }

    private double score(int index) {
        var step = steps.get(index);
        double score = step.changes().stream().mapToDouble(it -> weight(it, index)).max().orElse(0);
        score = Math.max(score, step.sent().stream().anyMatch(claim::readsPacket) ? 4 : 0);
        score += step.step().isFault() ? 6 : 0;
        score += step.losses().isEmpty() ? 0 : 6;
        score += firstChanges.get(index) ? 2 : 0;
        score += lastChanges.containsValue(index) ? 0.5 : 0;
        score += handovers.get(index) ? 2.5 : 0;
        score += readsHandover(index) ? 2 : 0;
        score += crossesViews(index) ? 3 : 0;
        score += step.inputs().size() > 1 ? 1 : 0;
        return score + 1.25 * Math.min(followerCounts[index], 2);
    }

    private double weight(FieldChange change, int index) {
        if (!change.isRelevant()) {
            return StateField.holdsData(change.after()) ? 1 : MIN_SCORE;
        }
        return isRoleOrView(change, index) ? 1 : 4;
    }

    private boolean isRoleOrView(FieldChange change, int index) {
        boolean isRole = change.after() instanceof Enum || change.after() instanceof Boolean;
        boolean entersView =
                !views.get(index).equals(previousView(index))
                        && View.of(change.after()).equals(Optional.of(views.get(index)));
        return isRole || entersView;
    }

    /// Returns whether a step reads data that a host reports from an earlier view.
    boolean readsHandover(int index) {
        var step = steps.get(index);
        return step.senders().stream().anyMatch(handovers::get)
                && step.inputs().stream().anyMatch(KeySteps::carriesData);
    }

    /// Returns whether a step returns to an earlier view, stores data from another view, or enters a
    /// view on a message whose sender stored data, and so without taking part in the view change.
    private boolean crossesViews(int index) {
        var step = steps.get(index);
        var view = views.get(index);
        int direction = view.compareTo(previousView(index));
        if (direction < 0) {
            return true;
        }
        if (storesData(step)) {
            return step.senders().stream()
                    .map(views::get)
                    .anyMatch(it -> !it.equals(view) && !it.equals(View.NONE));
        }
        return direction > 0
                && step.senders().stream().map(steps::get).anyMatch(KeySteps::storesData);
    }

    private View previousView(int index) {
        var previous = steps.get(index).previous();
        return previous.isPresent() ? views.get(previous.getAsInt()) : View.NONE;
    }

    private static boolean storesData(OverviewStep step) {
        return step.changes().stream()
                .anyMatch(it ->
                        !it.owner().equals(OverviewStep.GHOST) && StateField.holdsData(it.after()));
    }

    private static boolean carriesData(Packet<?> packet) {
        return StateField.allOf(packet.message(), _ -> false).values().stream()
                .anyMatch(it -> StateField.holdsData(it.value()));
    }
}
