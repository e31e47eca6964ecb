package dev.ironwright.prover.liveness;

import dev.ironwright.protocols.Values;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;

/// Reduces the facts of a finished proof to those that it needs, and writes them as numbered steps.
final class Argument {
    private Argument() {}

    /// Returns the argument, given all facts in the order of their derivation.
    static LivenessResult of(TemporalClaim claim, List<Fact> facts) {
        var reasons = new HashMap<Fact, List<Fact>>();
        var pending =
                new ArrayDeque<>(
                        Values.filter(
                                facts,
                                it ->
                                        EnumSet.of(
                                                        Fact.Kind.HYPOTHESIS,
                                                        Fact.Kind.CASE,
                                                        Fact.Kind.CONTRADICTION)
                                                .contains(it.kind())));
        while (!pending.isEmpty()) {
            var fact = pending.remove();
            if (!reasons.containsKey(fact)) {
                var needed = fact.reasons();
                reasons.put(fact, needed);
                pending.addAll(needed);
            }
        }

        var used = Values.filter(facts, reasons::containsKey);
        var shown = Values.filter(used, it -> it.kind() != Fact.Kind.BOUND);
        var steps = new ArrayList<String>();
        for (var fact : shown) {
            var references =
                    used.stream()
                            .filter(it ->
                                    !it.equals(fact)
                                            && reasons.getOrDefault(fact, List.of()).contains(it))
                            .map(it ->
                                    shown.contains(it)
                                            ? Integer.toString(shown.indexOf(it) + 1)
                                            : it.text())
                            .toList();
            steps.add(
                    (steps.size() + 1)
                            + ". "
                            + fact.text()
                            + (references.isEmpty()
                                    ? "."
                                    : " (by " + String.join(", ", references) + ")."));
        }
        var remarks = used.stream().flatMap(it -> it.bound().stream()).map(Remark::boundAsRank);
        return new LivenessResult.Proved(
                claim,
                steps,
                used.stream().flatMap(it -> it.fairness().stream()).distinct().toList(),
                remarks.toList());
    }
}
