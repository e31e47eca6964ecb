package dev.ironwright.reports.overview;

import com.google.common.collect.HashMultiset;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.Inboxes;
import dev.ironwright.reports.flow.ValuePath;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// What one step of a trace reads and changes. Steps are indexed from 0.
///
/// @param actorState the state of the step's host after the step, or else the shared variables
/// @param previous the previous step of the same host, or of any host if this step has none
/// @param inputs the packets that the step received, or needed from its inbox
/// @param senders the steps that first sent those packets
/// @param losses the changes that lose data
record OverviewStep(
        Step step,
        Optional<Object> actorState,
        OptionalInt previous,
        List<Packet<?>> inputs,
        List<Integer> senders,
        List<FieldChange> changes,
        List<FieldChange> losses) {

    static final String SHARED = ValuePath.SHARED;
    static final String GHOST = ValuePath.GHOST;

    /// A field that shrinks more often is meant to, like a balance or a queue.
    private static final int MAX_LOSSES_PER_FIELD = 2;

    /// Analyses all steps. Runs model code, to find the packets that they needed.
    static List<OverviewStep> of(
            Instance instance, Trace trace, Predicate<RecordComponent> isRead) {
        var states = trace.states();
        var changes =
                IntStream.range(1, states.size())
                        .mapToObj(i -> changesBetween(states.get(i - 1), states.get(i), isRead))
                        .toList();
        var isLoss = lossTest(changes.stream().flatMap(List::stream).toList());
        var steps = new ArrayList<OverviewStep>();
        var firstSenders = new HashMap<Packet<?>, Integer>();
        var latestSteps = new HashMap<HostId, Integer>();
        for (var transition : trace.transitions()) {
            int index = steps.size();
            var step = transition.step();
            var host = hostOf(step);
            var after = transition.after();
            var actorState =
                    host.<Object>map(it -> after.hosts().get(instance.indexOf(it)).state())
                            .or(after::shared);
            int previous = host.map(it -> latestSteps.getOrDefault(it, -1)).orElse(index - 1);
            var inputs = Inboxes.packetsRead(instance, states.get(index), step);
            var senders =
                    inputs.stream()
                            .map(it -> firstSenders.getOrDefault(it, -1))
                            .filter(it -> it >= 0)
                            .distinct()
                            .toList();
            var losses = changes.get(index).stream().filter(isLoss).toList();
            steps.add(
                    new OverviewStep(
                            step,
                            actorState,
                            previous < 0 ? OptionalInt.empty() : OptionalInt.of(previous),
                            inputs,
                            senders,
                            changes.get(index),
                            losses));
            host.ifPresent(it -> latestSteps.put(it, index));
            steps.getLast().sent().forEach(it -> firstSenders.putIfAbsent(it, index));
        }
        return steps;
    }

    private static Predicate<FieldChange> lossTest(List<FieldChange> changes) {
        var logs =
                changes.stream()
                        .filter(FieldChange::resizesList)
                        .map(FieldChange::path)
                        .collect(Collectors.toSet());
        Predicate<FieldChange> shrinks =
                it -> !it.owner().equals(GHOST) && it.isLoss(logs.contains(it.path()));
        var counts = HashMultiset.<List<String>>create();
        changes.stream().filter(shrinks).forEach(it -> counts.add(List.of(it.owner(), it.path())));
        return shrinks.and(
                it -> counts.count(List.of(it.owner(), it.path())) <= MAX_LOSSES_PER_FIELD);
    }

    private static List<FieldChange> changesBetween(
            GlobalState before, GlobalState after, Predicate<RecordComponent> isRead) {
        var changes = new ArrayList<FieldChange>();
        for (int i = 0; i < after.hosts().size(); i++) {
            var host = after.hosts().get(i);
            changes.addAll(
                    FieldChange.between(
                            host.id().toString(),
                            before.hosts().get(i).state(),
                            host.state(),
                            isRead));
        }
        changes.addAll(
                FieldChange.between(
                        SHARED, before.shared().orElse(""), after.shared().orElse(""), isRead));
        changes.addAll(
                FieldChange.between(
                        GHOST, before.ghost().orElse(""), after.ghost().orElse(""), isRead));
        return changes;
    }

    private static Optional<HostId> hostOf(Step step) {
        return switch (step) {
            case Step.Taken it -> Optional.of(it.host());
            case Step.Crash it -> Optional.of(it.host());
            case Step.Restart it -> Optional.of(it.host());
            case Step.Tick it -> Optional.of(it.host());
            case Step.Shared _,
                    Step.Drop _,
                    Step.Duplicate _,
                    Step.Partition _,
                    Step.Heal _,
                    Step.Reset _,
                    Step.Close _ ->
                    Optional.empty();
        };
    }

    Optional<HostId> host() {
        return hostOf(step);
    }

    List<Packet<?>> sent() {
        return step instanceof Step.Taken it ? it.sent() : List.of();
    }

    OverviewStep withoutLosses() {
        return new OverviewStep(step, actorState, previous, inputs, senders, changes, List.of());
    }

    /// Returns the steps that this one must follow.
    IntStream causes() {
        return IntStream.concat(previous.stream(), senders.stream().mapToInt(it -> it));
    }
}
