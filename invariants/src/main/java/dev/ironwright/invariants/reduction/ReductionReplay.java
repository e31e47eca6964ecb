package dev.ironwright.invariants.reduction;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.SuccessorGenerator;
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

    private final SuccessorGenerator stepper;

    public ReductionReplay(Instance modelInstance) {
        stepper = new SuccessorGenerator(modelInstance);
    }

    /// Returns the execution with the reordered steps, in which every host passes through its
    /// original states. Returns empty if the model has none, which would refute the
    /// reduction.
    public Optional<Trace> replayReordered(Trace originalTrace, List<AtomicStep> atomicSteps) {
        var stepsByHost = transitionsByHost(originalTrace);
        var replayedTrace = new Trace(originalTrace.initial(), List.of());
        for (var nextStep : withSilentSteps(stepsByHost, atomicSteps)) {
            var expectedTransition =
                    stepsByHost
                            .getOrDefault(nextStep.host(), List.of())
                            .get(nextStep.stepNumber() - 1);
            var matchingTransition =
                    stepper.successors(replayedTrace.last()).stream()
                            .filter(it -> it.step().equals(expectedTransition.step()))
                            .filter(it ->
                                    hostStateAfter(it, nextStep)
                                            .equals(hostStateAfter(expectedTransition, nextStep)))
                            .findFirst();
            if (matchingTransition.isEmpty()) {
                return Optional.empty();
            }
            replayedTrace = replayedTrace.then(matchingTransition.get());
        }
        return Optional.of(replayedTrace)
                .filter(it -> it.last().hosts().equals(originalTrace.last().hosts()));
    }

    /// Returns the logged steps with the silent steps added back. A silent step neither sends
    /// nor receives, so it is missing from the log. Each is inserted before its host's next
    /// logged step.
    private static List<AtomicStep> withSilentSteps(
            Map<String, List<Trace.Transition>> stepsByHost, List<AtomicStep> atomicSteps) {
        var lastStepNumberByHost = new HashMap<String, Integer>();
        var mergedSteps = new ArrayList<AtomicStep>();
        for (var step : atomicSteps) {
            addSilentSteps(step.host(), lastStepNumberByHost, step.stepNumber() - 1, mergedSteps);
            mergedSteps.add(step);
            lastStepNumberByHost.put(step.host(), step.stepNumber());
        }
        stepsByHost.forEach((hostName, hostSteps) ->
                addSilentSteps(hostName, lastStepNumberByHost, hostSteps.size(), mergedSteps));
        return mergedSteps;
    }

    private static void addSilentSteps(
            String hostName,
            Map<String, Integer> lastStepNumberByHost,
            int lastStepNumber,
            List<AtomicStep> mergedSteps) {
        for (int stepNumber = lastStepNumberByHost.getOrDefault(hostName, 0) + 1;
                stepNumber <= lastStepNumber;
                stepNumber++) {
            mergedSteps.add(new AtomicStep(hostName, stepNumber, List.of()));
        }
    }

    private static Object hostStateAfter(Trace.Transition transition, AtomicStep step) {
        return transition.after().hosts().stream()
                .filter(hostState -> hostState.id().toString().equals(step.host()))
                .findFirst()
                .orElseThrow()
                .state();
    }

    private static Map<String, List<Trace.Transition>> transitionsByHost(Trace trace) {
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
