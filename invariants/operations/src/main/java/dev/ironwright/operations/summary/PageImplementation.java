package dev.ironwright.operations.summary;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.operations.code.GeneratedImplementation;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.ExportableSources;
import dev.ironwright.reports.document.ModelSummary.GeneratedCode;
import dev.ironwright.reports.explain.ChangedLines;
import dev.ironwright.reports.explain.Explanation;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// Collects the generated code that an exported page shows.
final class PageImplementation {
    private PageImplementation() {}

    static GeneratedCode of(
            Loaded model,
            Supplier<GeneratedImplementation> generator,
            Instance instance,
            Optional<Trace> trace,
            boolean marksVariant) {
        if (ExportableSources.of(model).size() < model.sources().files().size()) {
            return GeneratedCode.missing(
                    "The generated code is omitted, because it would reveal omitted sources.");
        }
        GeneratedImplementation implementation;
        try {
            implementation = generator.get();
        } catch (RuntimeException e) {
            return GeneratedCode.missing(GeneratedImplementation.describeFailure(e));
        }
        var changes = marksVariant ? implementation.findChanges() : ChangedLines.NONE;
        var steps =
                trace.map(it -> followSteps(implementation, instance, it, changes))
                        .orElse(Map.of());
        return new GeneratedCode(implementation.files(), changes, steps, "");
    }

    private static Map<Integer, Explanation> followSteps(
            GeneratedImplementation implementation,
            Instance instance,
            Trace trace,
            ChangedLines changes) {
        var stepsByState = new HashMap<Integer, Explanation>();
        var states = trace.states();
        for (int i = 1; i < states.size(); i++) {
            var transition = trace.transitions().get(i - 1);
            if (transition.step() instanceof Step.Taken taken) {
                var name = taken.action().getClass().getSimpleName();
                var method = implementation.methodSpanOf(name);
                if (method.isPresent()) {
                    var path =
                            implementation.followStep(
                                    instance, states.get(i - 1), transition, changes);
                    stepsByState.put(
                            i, path.orElseGet(() -> Explanation.plain(name, method.get())));
                }
            }
        }
        return stepsByState;
    }
}
