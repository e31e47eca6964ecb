package dev.ironwright.invariants.induction.inference;

import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.induction.sample.StateSample;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/// Samples other instances of a model, once each, and records those in which the model fails.
final class InstanceSamples {
    private final Map<Record, Optional<StateSample>> samplesByBounds = new LinkedHashMap<>();
    private final List<InferenceOutcome.Exploration> failures = new CopyOnWriteArrayList<>();

    /// Returns the instances with a violated property or an error. Any thread may call this.
    List<InferenceOutcome.Exploration> failures() {
        return List.copyOf(failures);
    }

    /// Returns empty if the model fails in a sampled state, because such an instance is
    /// neither evidence for lemmas nor a source of them.
    Optional<StateSample> sampleIfSafe(Instance instance) {
        return samplesByBounds.computeIfAbsent(instance.bounds(), _ -> explore(instance));
    }

    private Optional<StateSample> explore(Instance instance) {
        var sample = new StateSample(instance);
        if (sample.violationTrace().isEmpty() && sample.failure().isEmpty()) {
            return Optional.of(sample);
        }
        var violation = sample.violationTrace().flatMap(trace -> violationAfter(trace, instance));
        var failure = sample.failure().filter(_ -> violation.isEmpty());
        if (violation.isPresent() || failure.isPresent()) {
            failures.add(
                    new InferenceOutcome.Exploration(
                            instance,
                            sample.stateCount(),
                            sample.isComplete(),
                            violation.map(InferenceOutcome.Violated::property).stream().toList(),
                            violation,
                            failure.map(Verdict.Failed::mistake),
                            failure.flatMap(Verdict.Failed::trace).or(sample::violationTrace)));
        }
        return Optional.empty();
    }

    private static Optional<InferenceOutcome.Violated> violationAfter(
            Trace trace, Instance instance) {
        try {
            return new StateClaims(instance)
                    .violation(trace.last())
                    .map(it -> new InferenceOutcome.Violated(it.property(), it.tuple(), trace));
        } catch (MistakeException _) {
            return Optional.empty(); // The sample has recorded this error.
        }
    }
}
