package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.ids.AppendOnlyArray;
import dev.ironwright.explorer.internal.graph.IntStack;
import dev.ironwright.explorer.rows.Event;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Fairness;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.ObjIntConsumer;

/// The edges of a complete [StateGraph] that evaluates steps directly. The cycle searches visit a
/// state several times, so its edges are stored on the first visit. Thread-safe.
///
/// Events would retain too much. An edge has only a *label*, which it shares with all steps that
/// the model's fairness cannot tell from its own.
final class StoredEdges {
    private final StateGraph graph;
    private final List<Fairness.OneOf> jointFairness;
    private final AtomicReferenceArray<int @Nullable []> edgesByState;
    private final Map<Object, Integer> labelsByKey = new ConcurrentHashMap<>();
    private final AppendOnlyArray<Event> eventsByLabel = new AppendOnlyArray<>();

    /// Everything that [FairnessConditions] reads from the step of an action.
    private record ActionKey(
            int actionType,
            @Nullable HostId host,
            Optional<Packet<?>> received,
            BitSet jointConditions) {}

    StoredEdges(StateGraph graph) {
        this.graph = graph;
        edgesByState = new AtomicReferenceArray<>(graph.size());
        jointFairness =
                graph.transitionTables().instance().setup().fairness().stream()
                        .filter(Fairness.OneOf.class::isInstance)
                        .map(Fairness.OneOf.class::cast)
                        .toList();
    }

    /// Returns pairs of a target state, or -1 if a bound removes it, and a label. The array must not
    /// be modified.
    int[] edgesOf(int stateIndex) {
        var edges = edgesByState.getAcquire(stateIndex);
        if (edges == null) {
            var pairs = new IntStack();
            evaluate(
                    stateIndex,
                    (event, target) -> {
                        pairs.push(target);
                        pairs.push(labelOf(event));
                    });
            edges = Arrays.copyOf(pairs.backingArray(), pairs.size());
            edgesByState.setRelease(stateIndex, edges);
        }
        return edges;
    }

    /// Evaluates the steps of a state, and passes on the event and the target of each edge.
    void evaluate(int stateIndex, ObjIntConsumer<Event> consumer) {
        long fingerprint = graph.fingerprint(stateIndex);
        graph.forEachTransition(
                stateIndex,
                (event, delta) -> {
                    int target = graph.indexOfFingerprint(fingerprint + delta);
                    if (delta != 0
                            && (target >= 0
                                    || !graph.truncations()
                                            .isExcludedByAssumption(fingerprint + delta))) {
                        consumer.accept(event, target);
                    }
                });
    }

    /// Returns the first event that had a label.
    Event eventWithLabel(int label) {
        return eventsByLabel.get(label);
    }

    int labelOf(Event event) {
        Object key =
                switch (event.step()) {
                    case Step.Taken step ->
                            new ActionKey(
                                    event.action(),
                                    step.host(),
                                    step.received(),
                                    jointConditionsOf(step.action(), event));
                    case Step.Shared step ->
                            new ActionKey(
                                    event.action(),
                                    null,
                                    Optional.empty(),
                                    jointConditionsOf(step.action(), event));
                    case Step.Environmental step -> step;
                };
        var label = labelsByKey.get(key);
        return label != null ? label : addLabel(key, event);
    }

    private synchronized int addLabel(Object key, Event event) {
        return labelsByKey.computeIfAbsent(key, _ -> eventsByLabel.add(event));
    }

    private BitSet jointConditionsOf(Action<?> action, Event event) {
        var conditions = new BitSet(jointFairness.size());
        for (int i = 0; i < jointFairness.size(); i++) {
            conditions.set(i, jointFairness.get(i).includes(action, event.moved().orElseThrow()));
        }
        return conditions;
    }
}
