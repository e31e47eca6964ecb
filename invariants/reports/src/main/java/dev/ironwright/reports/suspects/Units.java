package dev.ironwright.reports.suspects;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;

/// Infers which numbers measure the same thing, so that a ballot is not compared with a size. Two
/// fields have the same unit if they have the same name, or if a branch always copies one to the other.
final class Units {
    private static final int SAMPLED_STEPS = 60;
    private static final int STEPS_FOR_TERMS = 8;

    /// A union-find forest of field names.
    private final Map<String, String> parents = new HashMap<>();

    /// Joins the fields that the steps of one branch copy, or copy and increment.
    void observe(List<LocalStep> branchSteps, Terms terms) {
        var shuffled = new ArrayList<>(branchSteps);
        Collections.shuffle(shuffled, new Random(1));
        var steps = shuffled.subList(0, Math.min(shuffled.size(), SAMPLED_STEPS));
        var numbers = new LinkedHashSet<Term>();
        for (var step : steps.subList(0, Math.min(steps.size(), STEPS_FOR_TERMS))) {
            terms.at(step).stream()
                    .filter(it -> it.at(step) instanceof Number)
                    .forEach(numbers::add);
        }
        for (var target : numbers) {
            var before = terms.before(target);
            var writes = steps.stream().filter(it -> isWritten(target, before, it)).toList();
            // A constant follows any other constant.
            if (writes.stream().map(target::at).distinct().count() < 2) {
                continue;
            }
            var sources = numbers.stream().filter(it -> isSource(it, target, writes)).toList();
            if (sources.stream().noneMatch(it -> it.field.equals(target.field))) {
                sources.forEach(it -> parents.put(rootOf(target.field), rootOf(it.field)));
            }
        }
    }

    private static boolean isWritten(Term term, @Nullable Term before, LocalStep step) {
        return term.at(step) != null
                && (before == null || !Objects.equals(term.at(step), before.at(step)));
    }

    private static boolean isSource(Term source, Term target, List<LocalStep> steps) {
        return !source.equals(target)
                && !source.isOutput
                && (differBy(0, source, target, steps)
                        || target.isOutput && differBy(1, source, target, steps));
    }

    private static boolean differBy(int offset, Term source, Term target, List<LocalStep> steps) {
        return steps.stream()
                .allMatch(it ->
                        source.at(it) instanceof Number x
                                && target.at(it) instanceof Number y
                                && y.longValue() == x.longValue() + offset);
    }

    /// Returns true if a condition compares numbers of different units at a step.
    boolean areMixedBy(Condition condition, LocalStep step) {
        return condition.right() instanceof Term right
                && condition.left().at(step) instanceof Number
                && !rootOf(condition.left().field).equals(rootOf(right.field));
    }

    private String rootOf(String field) {
        var parent = parents.getOrDefault(field, field);
        return parent.equals(field) ? field : rootOf(parent);
    }
}
