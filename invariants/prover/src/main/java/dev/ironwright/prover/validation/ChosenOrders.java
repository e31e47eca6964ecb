package dev.ironwright.prover.validation;

import dev.ironwright.prover.logic.Interpretation;
import dev.ironwright.prover.value.Chosen;
import dev.ironwright.prover.value.StatePaths;

/// Validation visits a set in an order of its own, so a loop may give another result than in Java.
final class ChosenOrders {
    private ChosenOrders() {}

    /// Returns true if an evaluation has put two or more elements into some order.
    static boolean mayDifferFromJava(Interpretation interpretation) {
        return Chosen.all().stream()
                .filter(it -> !it.isLoop())
                .flatMap(it ->
                        interpretation.tableOf(StatePaths.length(it.pathOf(0))).values().stream())
                .anyMatch(length -> length > 1);
    }
}
