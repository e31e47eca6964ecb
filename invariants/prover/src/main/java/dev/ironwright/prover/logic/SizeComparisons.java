package dev.ironwright.prover.logic;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// Classifies sets by the comparisons in which formulas use their sizes.
///
/// If `2 * votes.size() > members.size()` may be asserted, `members` is a configuration and
/// `votes` is large. If it may be denied, `votes` is small. This only selects the sets for
/// which axioms are stated, so an error can lose a proof but cannot cause one.
public final class SizeComparisons {
    private final Predicate<Term> isSize;
    private final Set<Term> configurations = new LinkedHashSet<>();
    private final SetMultimap<Term, Term> configurationsBySize = LinkedHashMultimap.create();
    private final Set<Term> large = new LinkedHashSet<>();
    private final Set<Term> small = new LinkedHashSet<>();

    SizeComparisons(List<Term> formulas, Predicate<Term> isSize) {
        this.isSize = isSize;
        formulas.forEach(it -> visit(it, true, false));
    }

    /// Returns the sizes of which the formulas take a fraction.
    public static Set<Term> configurationsIn(List<Term> formulas) {
        var counting = formulas.stream().filter(Aggregates::occurIn).toList();
        return new SizeComparisons(counting, it -> it.is(Operator.SIZE)).configurations;
    }

    Set<Term> configurations() {
        return configurations;
    }

    /// Returns the configurations with which a size is compared.
    Set<Term> configurationsOf(Term size) {
        return configurationsBySize.get(size);
    }

    Set<Term> large() {
        return large;
    }

    Set<Term> small() {
        return small;
    }

    private void visit(Term term, boolean isAsserted, boolean isDenied) {
        switch (term.operator()) {
            case NOT -> visit(term.argument(0), isDenied, isAsserted);
            case AND, OR, EXISTS, FORALL ->
                    term.arguments().forEach(it -> visit(it, isAsserted, isDenied));
            case CONDITIONAL -> {
                // A test of the selected size itself, as in `min` or a division, implies no limit.
                var tested = weightsIn(term.argument(0)).keySet();
                boolean testsResult =
                        !tested.isEmpty() && weightsIn(term).keySet().containsAll(tested);
                term.arguments().stream()
                        .skip(testsResult ? 1 : 0)
                        .forEach(it -> visit(it, true, true));
            }
            default -> {
                if (term.is(Operator.LESS)) {
                    classify(weightsIn(term), isAsserted, isDenied);
                } else if (term.is(Operator.EQUAL) && !term.argument(0).isBoolean()) {
                    classify(weightsIn(term), true, true);
                }
                term.arguments().forEach(it -> visit(it, true, true));
            }
        }
    }

    /// @param weights those of a sum that is negative if the comparison holds
    private void classify(Map<Term, Double> weights, boolean isAsserted, boolean isDenied) {
        double greatest = weights.values().stream().map(Math::abs).reduce(1.0, Math::max);
        var lighter = new LinkedHashSet<Term>();
        weights.forEach((size, weight) -> {
            if (weight != 0 && Math.abs(weight) < greatest) {
                lighter.add(size);
            }
        });
        configurations.addAll(lighter);
        weights.keySet().removeAll(lighter);
        weights.forEach((size, weight) -> {
            configurationsBySize.putAll(size, lighter);
            if (weight < 0 ? isAsserted : isDenied) {
                large.add(size);
            }
            if (weight < 0 ? isDenied : isAsserted) {
                small.add(size);
            }
        });
    }

    /// Returns the coefficient of each size in a number, or in the difference between the
    /// sides of a comparison. A conditional has those of both cases.
    private Map<Term, Double> weightsIn(Term term) {
        var weights = new LinkedHashMap<Term, Double>();
        if (isSize.test(term)) {
            weights.put(term, 1.0);
        } else if (term.is(Operator.CONDITIONAL)) {
            weights.putAll(weightsIn(term.argument(1)));
            weights.putAll(weightsIn(term.argument(2)));
        } else {
            for (int i = 0; i < term.arguments().size(); i++) {
                double factor = factorOf(term, i);
                if (factor != 0) {
                    weightsIn(term.argument(i))
                            .forEach((size, it) -> weights.merge(size, factor * it, Double::sum));
                }
            }
        }
        return weights;
    }

    /// Returns the coefficient of an operand, or 0 if the operation is not linear in it.
    private static double factorOf(Term operation, int index) {
        return switch (operation.operator()) {
            case PLUS -> 1;
            case MINUS, LESS, EQUAL -> index == 0 ? 1 : -1;
            case TIMES -> {
                var other = operation.argument(1 - index);
                yield other.isNumber() ? other.value() : 0;
            }
            case FLOOR_DIV -> index == 0 ? 1.0 / operation.argument(1).value() : 0;
            default -> 0;
        };
    }
}
