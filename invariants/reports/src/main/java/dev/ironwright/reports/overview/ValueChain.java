package dev.ironwright.reports.overview;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;

import dev.ironwright.reports.explain.Provenance;
import dev.ironwright.reports.flow.ValueLocation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;

/// The steps that wrote the values behind a claim's result: the values of its conditions, their
/// origins, the values that decided each of those steps, and so on. An overview marks them with `*`.
///
/// In a minimized counterexample, that is nearly every step. From eight steps on, the chain
/// therefore keeps at most half of the steps, and at most 15. It prefers the last step, then the
/// steps that remove data, and then the steps around the earlier of the two writes that the claim
/// compares, starting with those after it. This heuristic often omits the faulty step.
final class ValueChain {

    /// The reader of the claim's own values.
    static final int CLAIM = -1;

    private static final int MAX_LENGTH = 15;

    /// Each of these steps is run again, which limits the time for a very long trace.
    private static final int MAX_FOLLOWED_STEPS = 200;

    /// A value that a step wrote.
    ///
    /// @param reader the state after the step that reads it, or [#CLAIM]
    /// @param isTested whether a condition reads it, rather than an assignment
    /// @param conditionCount the number of conditions between the claim and the value
    record Link(ValueLocation value, int reader, boolean isTested, int conditionCount, int order) {}

    private final Provenance provenance;
    private final List<OverviewStep> steps;
    private final Optional<ViewField> viewField;

    /// The most specific link of each step that was reached, by the state after the step.
    private final Map<Integer, Link> links = new HashMap<>();

    private final SetMultimap<Integer, Integer> writersByReader = HashMultimap.create();
    private final Queue<Link> pending =
            new PriorityQueue<>(
                    Comparator.comparingInt(Link::conditionCount).thenComparingInt(Link::order));
    private final Set<Integer> selected = new HashSet<>();
    private int linkCount;

    /// Creates an empty chain.
    ValueChain(Provenance provenance, List<OverviewStep> steps, Optional<ViewField> viewField) {
        this.provenance = provenance;
        this.steps = steps;
        this.viewField = viewField;
    }

    /// Finds the chain of a claim that the end of the trace violates. Runs model code.
    void follow(String claimName) {
        var conditions = provenance.conditionsOfClaim(claimName);
        var deciding = conditions.last().isEmpty() ? conditions.all() : conditions.last();
        enqueue(deciding, CLAIM, true, 0);

        enqueue(conditions.all(), CLAIM, true, 1);
        followPending();
        int olderWriter = olderWriter(deciding);
        select(olderWriter, olderWriter < steps.size() ? historyOf(olderWriter) : Set.of());
    }

    /// Returns the step that completed the value which the newest one contradicts: the last write
    /// of another host, or else the first write.
    private int olderWriter(List<ValueLocation> deciding) {
        var written =
                deciding.stream()
                        .map(provenance::writerOf)
                        .filter(it -> it.stateIndex() > 0)
                        .sorted(Comparator.comparingInt(ValueLocation::stateIndex))
                        .toList();
        return written.reversed().stream()
                .filter(it -> !it.path().owner().equals(written.getLast().path().owner()))
                .findFirst()
                .or(() -> written.stream().findFirst())
                .map(ValueLocation::stateIndex)
                .orElse(steps.size());
    }

    private void followPending() {
        var followed = new HashSet<ValueLocation>();
        while (!pending.isEmpty() && links.size() < MAX_FOLLOWED_STEPS) {
            var link = pending.remove();
            int writer = link.value.stateIndex();
            if (!followed.add(link.value)) {
                continue;
            }
            enqueue(provenance.sourceOf(link.value).origins(), writer, false, link.conditionCount);
            var known = links.putIfAbsent(writer, link);
            if (known != null
                    && link.reader != writer
                    && vagueness(link.value) < vagueness(known.value)) {
                links.put(writer, link);
            } else if (known == null) {
                enqueue(
                        provenance.conditionsOf(writer).all(),
                        writer,
                        true,
                        link.conditionCount + 1);
            }
        }
    }

    private void enqueue(
            List<ValueLocation> values, int reader, boolean isTested, int conditionCount) {
        var ordered =
                values.stream()
                        .sorted(Comparator.comparingInt(this::vagueness))
                        .map(provenance::writerOf)
                        .filter(it -> it.stateIndex() > 0);
        ordered.forEach(it -> {
            writersByReader.put(reader, it.stateIndex());
            pending.add(new Link(it, reader, isTested, conditionCount, linkCount++));
        });
    }

    /// A whole packet says less about a step than its view, which says less than any other field.
    private int vagueness(ValueLocation value) {
        return value.path().parts().isEmpty() ? 2 : isView(value) ? 1 : 0;
    }

    private boolean isView(ValueLocation value) {
        var parts = value.path().parts();
        return viewField
                .filter(it -> !parts.isEmpty() && parts.getLast().equals("." + it.name()))
                .isPresent();
    }

    /// Returns the earlier steps on which a step depends.
    private Set<Integer> historyOf(int stateIndex) {
        var history = new HashSet<>(writersByReader.get(stateIndex));
        for (int i = stateIndex - 1; i > 0; i--) {
            if (history.contains(i)) {
                history.addAll(writersByReader.get(i));
            }
        }
        history.remove(stateIndex);
        return history;
    }

    /// A claim usually compares an older value with a newer one that contradicts it. The steps just
    /// after the older value was written are those that let the two diverge.
    private void select(int olderWriter, Set<Integer> earlierHistory) {
        int last = steps.size();
        int length = last < TraceOverview.MIN_FOLDED_STEPS ? last : Math.min(last / 2, MAX_LENGTH);
        var order =
                Comparator.<Integer, Boolean>comparing(it -> it != last)
                        .thenComparing(it -> steps.get(it - 1).losses().isEmpty())
                        .thenComparing(earlierHistory::contains)
                        .thenComparing(this::isSpontaneous)
                        .thenComparingInt(it -> Math.abs(it - olderWriter))
                        .thenComparing(Comparator.reverseOrder());
        links.keySet().stream().sorted(order).limit(length).forEach(selected::add);
    }

    /// Returns true for a step such as a timeout, which tests nothing but its view.
    private boolean isSpontaneous(int stateIndex) {
        var step = steps.get(stateIndex - 1);
        return step.inputs().isEmpty()
                && !step.step().isFault()
                && provenance.conditionsOf(stateIndex).all().stream()
                        .allMatch(it -> isView(it) || provenance.writerOf(it).stateIndex() == 0);
    }

    boolean isEmpty() {
        return selected.isEmpty();
    }

    /// Returns the link of the step that leads to a state, if that step is in the chain.
    Optional<Link> linkAt(int stateIndex) {
        return Optional.ofNullable(links.get(stateIndex))
                .filter(_ -> selected.contains(stateIndex));
    }

    /// Returns the link's reader, and the omitted steps' readers up to the next step of the chain.
    List<Integer> readersOf(Link link) {
        var readers = new ArrayList<Integer>();
        int reader = link.reader;
        while (reader != CLAIM) {
            readers.add(reader);
            reader =
                    selected.contains(reader)
                            ? CLAIM
                            : Objects.requireNonNull(links.get(reader)).reader;
        }
        return readers;
    }
}
