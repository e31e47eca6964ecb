package dev.ironwright.operations.prove;

import dev.ironwright.invariants.internal.advice.Advice;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.ModelDescriptions;
import dev.ironwright.reports.document.DocumentBuilder;

import java.util.Collection;
import java.util.List;

/// Finds the bounds of a counterexample that exceed their `@Range` maximum.
record ExceededMaximums(Loaded loadedModel) {

    /// Warns if a counterexample has bounds that the other commands reject.
    void addWarnings(Instance instance, DocumentBuilder out) {
        var valuesByBound = ModelDescriptions.boundValues(instance);
        for (var bound : ProofAttempt.boundsWithMaximum(loadedModel.model())) {
            if (exceedsMaximum(valuesByBound.getOrDefault(bound.name(), List.of()), bound.max())) {
                out.addWarning(
                        "%s exceeds its @Range maximum of %s in this counterexample. If the protocol relies on that maximum, %s"
                                .formatted(
                                        bound.name(),
                                        bound.max(),
                                        Advice.KEEP_MAXIMUM.text(bound.name())));
            }
        }
    }

    private static boolean exceedsMaximum(Object boundValue, long maximum) {
        return boundValue instanceof Collection<?> elements
                ? elements.stream().anyMatch(element -> exceedsMaximum(element, maximum))
                : boundValue instanceof Number number && number.longValue() > maximum;
    }
}
