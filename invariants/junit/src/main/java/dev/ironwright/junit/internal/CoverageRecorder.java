package dev.ironwright.junit.internal;

import dev.ironwright.explorer.Step;
import dev.ironwright.junit.internal.ModelGraph.LocalTransition;
import dev.ironwright.protocols.HostId;

import org.opentest4j.AssertionFailedError;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Records the transitions and fields that passing executions tested, and describes the gaps.
public final class CoverageRecorder {

    static final String NONDETERMINISM_WARNING =
            "The implementation is nondeterministic: the same steps gave different results. Control"
                    + " its threads, clocks, random numbers and static state in the driver.";

    private final Set<LocalTransition> targets = new HashSet<>();
    private final Set<LocalTransition> missing = new HashSet<>();
    private final Set<String> modelFields = new TreeSet<>();
    private final Set<String> observedFields = new HashSet<>();
    private final Map<String, Boolean> hasEffectByKind = new TreeMap<>();
    private final Set<String> attemptedKinds = new HashSet<>();
    private final Set<String> coveredKinds = new HashSet<>();
    private boolean isExhaustive;
    private boolean comparesPackets;
    private boolean isNondeterministic;
    private int executionCount;
    private long stepCount;

    void setTargets(Set<LocalTransition> transitions, boolean areAll) {
        targets.addAll(transitions);
        missing.addAll(transitions);
        isExhaustive = areAll;
    }

    boolean isMissing(LocalTransition transition) {
        return missing.contains(transition);
    }

    void recordNondeterminism() {
        isNondeterministic = true;
    }

    /// A transition counts as covered only if no other one explains the observations.
    void record(Execution execution) {
        executionCount++;
        stepCount += execution.inputs.size();
        Observation.valuesByOwner(execution.candidates().getFirst().state)
                .forEach((owner, value) ->
                        Observation.fieldsOf(value)
                                .keySet()
                                .forEach(it -> modelFields.add(owner + "." + it)));
        for (var observation : execution.observations) {
            comparesPackets |= observation.sent().isPresent();
            observation
                    .fieldsByOwner()
                    .forEach((owner, fields) ->
                            fields.keySet().forEach(it -> observedFields.add(owner + "." + it)));
        }
        var observations = execution.observations.iterator();
        var latest = new HashMap<>(observations.next().fieldsByOwner());
        for (var possible : execution.possibleTransitions()) {
            var observation = observations.next();
            boolean hasEffect =
                    !observation.sent().orElse(List.of()).isEmpty()
                            || !latest.entrySet()
                                    .containsAll(observation.fieldsByOwner().entrySet());
            latest.putAll(observation.fieldsByOwner());
            possible.forEach(it -> recordEffect(it.step(), hasEffect));
            possible.forEach(it -> attemptedKinds.add(kindOf(it.step())));
            if (possible.size() == 1) {
                coveredKinds.add(kindOf(possible.iterator().next().step()));
                missing.remove(possible.iterator().next());
            }
        }
    }

    private void recordEffect(Step step, boolean hasEffect) {
        switch (step) {
            case Step.Taken _, Step.Shared _ ->
                    hasEffectByKind.merge(kindOf(step), hasEffect, Boolean::logicalOr);
            case Step.Restart(var host) ->
                    hasEffectByKind.merge(
                            "the crash of a " + host.role(), hasEffect, Boolean::logicalOr);
            default -> {} // The other steps change no running host.
        }
    }

    public int transitionCount() {
        return targets.size();
    }

    public int coveredCount() {
        return targets.size() - missing.size();
    }

    public boolean isExhaustive() {
        return isExhaustive;
    }

    /// Fails if an implementation that does nothing would have passed.
    public void requireObservedEffect() {
        requireObservations();
        if (!hasEffectByKind.containsValue(true)) {
            throw new AssertionFailedError(
                    stepCount == 0
                            ? "No step was tested. Choose bounds that enable one, and observe"
                                    + " enough fields to identify the initial state."
                            : "No step changed anything that the driver observes. Return fields"
                                    + " that change from Driver.observe.");
        }
    }

    /// Describes actions that are not [covered][#isCovered], in one text for each cause, with its
    /// remedy.
    public List<String> describeUntested(List<String> actionNames) {
        return actionNames.stream()
                .collect(Collectors.groupingBy(this::remedyFor, TreeMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(it ->
                        "no transition of %s was covered, %s"
                                .formatted(String.join(", ", it.getValue()), it.getKey()))
                .toList();
    }

    /// Returns true if an execution or a walk has covered a transition of the action.
    public boolean isCovered(String actionName) {
        return coveredKinds.contains(actionName);
    }

    private String remedyFor(String actionName) {
        if (attemptedKinds.contains(actionName)) {
            return "because the driver cannot tell which one was taken. Return more fields from"
                    + " Driver.observe, or the packets from Driver.takeSent.";
        }
        if (targets.stream().anyMatch(it -> kindOf(it.step()).equals(actionName))) {
            return "because no execution was seen to reach a state that enables one. If an outcome"
                    + " of a oneOf leads there, such as a timeout, make that choice a parameter of"
                    + " its action, so that the driver can produce it, and observe the fields that"
                    + " it changes.";
        }
        return isExhaustive
                ? "because the model enables none within these bounds. Raise the bounds, or add"
                        + " walks at larger ones."
                : "because the exploration stopped before it found one. Raise maxStates, lower"
                        + " the bounds, or add longer walks.";
    }

    void requireObservations() {
        if (observedFields.isEmpty() && !comparesPackets) {
            throw new AssertionFailedError(
                    "The driver observes nothing. Return fields from Driver.observe, or packets"
                            + " from Driver.takeSent.");
        }
    }

    /// Describes the coverage in total and for each host, followed by all gaps.
    public List<String> reportLines() {
        var lines = new ArrayList<String>();
        if (!isExhaustive) {
            lines.add(
                    "Exploration stopped at the state limit. Raise maxStates or lower the bounds.");
        }
        lines.add(
                "Covered %s of %s explored transitions in %s executions with %s steps."
                        .formatted(coveredCount(), targets.size(), executionCount, stepCount));
        var missingCounts = countByHostAndKind(missing);
        countByHostAndKind(targets)
                .forEach((host, counts) -> {
                    var parts = new ArrayList<String>();
                    counts.forEach((kind, total) ->
                            parts.add(
                                    "%s %s/%s"
                                            .formatted(
                                                    kind,
                                                    total
                                                            - missingCounts
                                                                    .getOrDefault(host, Map.of())
                                                                    .getOrDefault(kind, 0),
                                                    total)));
                    lines.add("  " + host + ": " + String.join(", ", parts));
                });
        if (!missing.isEmpty()) {
            lines.add(
                    "The other transitions need outcomes that the implementation did not choose, or"
                            + " that the driver cannot distinguish.");
        }

        describeUncompared().ifPresent(lines::add);
        var withoutEffect = new TreeMap<>(hasEffectByKind);
        withoutEffect.values().removeIf(it -> it);
        if (!withoutEffect.isEmpty()) {
            lines.add("No observed effect: " + String.join(", ", withoutEffect.keySet()) + ".");
        }
        if (isNondeterministic) {
            lines.add(NONDETERMINISM_WARNING);
        }
        return lines;
    }

    Optional<String> describeUncompared() {
        var names = new ArrayList<String>();
        for (var field : modelFields) {
            if (!observedFields.contains(field)) {
                boolean isPartial =
                        observedFields.stream().anyMatch(it -> it.startsWith(field + "."));
                names.add(isPartial ? "any other part of " + field : field);
            }
        }
        if (!comparesPackets) {
            names.add("sent packets");
        }
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("Not compared: " + String.join(", ", names) + ".");
    }

    /// Returns the name of a step's action or fault.
    static String kindOf(Step step) {
        Object named =
                switch (step) {
                    case Step.Taken taken -> taken.action();
                    case Step.Shared(var action) -> action;
                    case Step.Environmental _ -> step;
                };
        return named.getClass().getSimpleName();
    }

    private static Map<String, Map<String, Integer>> countByHostAndKind(
            Set<LocalTransition> transitions) {
        var counts = new TreeMap<String, Map<String, Integer>>();
        for (var transition : transitions) {
            var step = transition.step();
            var host =
                    ModelGraph.hostOf(step)
                            .map(HostId::toString)
                            .orElse(step instanceof Step.Shared ? "shared" : "network");
            counts.computeIfAbsent(host, _ -> new TreeMap<>()).merge(kindOf(step), 1, Integer::sum);
        }
        return counts;
    }
}
