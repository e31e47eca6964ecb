package dev.ironwright.invariants.reduction;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.Stepper;
import dev.ironwright.invariants.reduction.LiptonReduction.AtomicStep;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Validates a [LiptonReduction] by replaying the reordered atomic steps in the model. Every host
/// must pass through the same states as in the original trace.
public final class ReductionReplay {

    private final Stepper stepper;

    public ReductionReplay(Instance instance) {
        stepper = new Stepper(instance);
    }

    /// Returns the execution with the reordered steps, in which every host passes through its
    /// original states. Returns empty if the model has none, which would refute the
    /// reduction.
    public Optional<Trace> of(Trace original, List<AtomicStep> steps) {
        var stepsByHost = byHost(original);
        var trace = new Trace(original.initial(), List.of());
        for (var next : withSilentSteps(stepsByHost, steps)) {
            var expected = stepsByHost.getOrDefault(next.host(), List.of()).get(next.step() - 1);
            var match =
                    stepper.successors(trace.last()).stream()
                            .filter(it -> it.step().equals(expected.step()))
                            .filter(it -> stateOf(it, next).equals(stateOf(expected, next)))
                            .findFirst();
            if (match.isEmpty()) {
                return Optional.empty();
            }
            trace = trace.then(match.get());
        }
        return Optional.of(trace).filter(it -> it.last().hosts().equals(original.last().hosts()));
    }

    /// Returns the logged steps with the silent steps added back. A silent step neither sends
    /// nor receives, so it is missing from the log. Each is inserted before its host's next
    /// logged step.
    private static List<AtomicStep> withSilentSteps(
            Map<String, List<Trace.Transition>> stepsByHost, List<AtomicStep> steps) {
        var lastStepOfHost = new HashMap<String, Integer>();
        var mergedSteps = new ArrayList<AtomicStep>();
        for (var step : steps) {
            addSilentSteps(step.host(), lastStepOfHost, step.step() - 1, mergedSteps);
            mergedSteps.add(step);
            lastStepOfHost.put(step.host(), step.step());
        }
        stepsByHost.forEach((host, hostSteps) ->
                addSilentSteps(host, lastStepOfHost, hostSteps.size(), mergedSteps));
        return mergedSteps;
    }

    private static void addSilentSteps(
            String host,
            Map<String, Integer> lastStepOfHost,
            int last,
            List<AtomicStep> targetList) {
        for (int step = lastStepOfHost.getOrDefault(host, 0) + 1; step <= last; step++) {
            targetList.add(new AtomicStep(host, step, List.of()));
        }
    }

    private static Object stateOf(Trace.Transition transition, AtomicStep step) {
        return transition.after().hosts().stream()
                .filter(at -> at.id().toString().equals(step.host()))
                .findFirst()
                .orElseThrow()
                .state();
    }

    private static Map<String, List<Trace.Transition>> byHost(Trace trace) {
        var transitionsByHost = new LinkedHashMap<String, List<Trace.Transition>>();
        for (var transition : trace.transitions()) {
            if (transition.step() instanceof Step.Taken hostStep) {
                transitionsByHost
                        .computeIfAbsent(hostStep.host().toString(), _ -> new ArrayList<>())
                        .add(transition);
            }
        }
        return transitionsByHost;
    }
}
