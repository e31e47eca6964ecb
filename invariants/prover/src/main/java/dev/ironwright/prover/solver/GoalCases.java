package dev.ironwright.prover.solver;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.Aggregates;
import dev.ironwright.prover.logic.Operator;
import dev.ironwright.prover.logic.Rewriter;
import dev.ironwright.prover.logic.SmtLib;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Splits a goal into cases, such that it is satisfiable exactly if one of them is.
final class GoalCases {
    private static final int MAX_LITERAL_SIZE = 30;

    private static final int MAX_COUNTING_CASES = 64;

    private int witnessCount;

    /// Names the witnesses of the goal's existential conjuncts. Then splits at the first equation
    /// that selects a value, or else at the largest disjunction.
    List<Term> split(Term goal) {
        for (var conjunct : goal.conjuncts()) {
            if (conjunct.is(Operator.EXISTS)) {
                return split(replaceConjunct(goal, conjunct, withNamedWitnesses(conjunct)));
            }
        }
        var equations = new ArrayList<Term>();
        goal.forEachSubterm(term -> {
            if (term.is(Operator.CONDITIONAL)
                    && term.argument(0).is(Operator.EQUAL)
                    && term.argument(0).isClosed()) {
                equations.add(term.argument(0));
            }
        });
        if (!equations.isEmpty()) {
            var equation = equations.getFirst();
            return List.of(
                    Terms.and(equation, Rewriter.substitute(goal, Map.of(equation, Terms.TRUE))),
                    Terms.and(
                            Terms.not(equation),
                            Rewriter.substitute(goal, Map.of(equation, Terms.FALSE))));
        }
        return goal.conjuncts().stream()
                .filter(conjunct -> conjunct.is(Operator.OR))
                .max(
                        Comparator.comparingInt(
                                disjunction -> SmtLib.canonicalText(disjunction).length()))
                .map(disjunction ->
                        Values.map(
                                disjunction.arguments(),
                                disjunct -> replaceConjunct(goal, disjunction, disjunct)))
                .orElse(List.of(goal));
    }

    /// Splits a goal until it counts only particular sets: no size is under an existential
    /// quantifier, or is selected by an equation of witnesses. It stops if there are many
    /// cases.
    List<Term> splitByCountedSets(Term goal) {
        var cases = new ArrayList<Term>();
        var pending = new ArrayDeque<>(List.of(goal));
        while (!pending.isEmpty() && cases.size() + pending.size() <= MAX_COUNTING_CASES) {
            var next = simplify(pending.removeFirst());
            var parts = splitAtQuantifiedSize(next).or(() -> splitAtSelectedSize(next));
            if (parts.isPresent()) {
                pending.addAll(parts.get());
            } else if (!next.isFalse()) {
                cases.add(next);
            }
        }
        cases.addAll(pending);
        return cases;
    }

    private static Optional<List<Term>> splitAtQuantifiedSize(Term goal) {
        return goal.conjuncts().stream()
                .filter(it -> it.is(Operator.OR) && quantifiesSize(it))
                .findFirst()
                .map(disjunction -> {
                    var counting =
                            Values.filter(disjunction.arguments(), GoalCases::quantifiesSize);
                    var others = Values.filter(disjunction.arguments(), it -> !quantifiesSize(it));
                    return Values.map(
                            Values.append(counting, Terms.or(others)),
                            it -> replaceConjunct(goal, disjunction, it));
                });
    }

    private static boolean quantifiesSize(Term formula) {
        return formula.is(Operator.AND) || formula.is(Operator.OR)
                ? formula.arguments().stream().anyMatch(GoalCases::quantifiesSize)
                : formula.is(Operator.EXISTS) && Aggregates.occurIn(formula);
    }

    private static Optional<List<Term>> splitAtSelectedSize(Term goal) {
        var equations = new ArrayList<Term>();
        goal.forEachSubterm(it -> {
            if (it.is(Operator.CONDITIONAL)
                    && it.argument(0).is(Operator.EQUAL)
                    && it.argument(0).arguments().stream().allMatch(GoalCases::isWitness)
                    && Aggregates.occurIn(it)) {
                equations.add(it.argument(0));
            }
        });
        return equations.stream()
                .findFirst()
                .map(equation -> {
                    var one = equation.argument(0);
                    var other = equation.argument(1);
                    var differ =
                            Map.of(equation, Terms.FALSE, Terms.equal(other, one), Terms.FALSE);
                    return List.of(
                            Terms.and(equation, Rewriter.substitute(goal, Map.of(one, other))),
                            Terms.and(Terms.not(equation), Rewriter.substitute(goal, differ)));
                });
    }

    private static boolean isWitness(Term term) {
        return term.name().startsWith(SmtLib.WITNESS_PREFIX);
    }

    /// Names the witnesses, and simplifies each conjunct with the literals among the others.
    Term simplify(Term goal) {
        var known = new HashMap<Term, Term>();
        while (true) {
            while (goal.conjuncts().stream().anyMatch(it -> it.is(Operator.EXISTS))) {
                goal =
                        Terms.and(
                                Values.map(
                                        goal.conjuncts(),
                                        it ->
                                                it.is(Operator.EXISTS)
                                                        ? withNamedWitnesses(it)
                                                        : it));
            }
            int knownCount = known.size();
            for (var literal : Values.filter(goal.conjuncts(), GoalCases::isLiteral)) {
                known.put(atomOf(literal), Terms.truth(!literal.is(Operator.NOT)));
            }
            if (known.size() == knownCount) {
                return goal;
            }
            goal =
                    Terms.and(
                            Values.map(
                                    goal.conjuncts(),
                                    it -> isLiteral(it) ? it : Rewriter.substitute(it, known)));
        }
    }

    private static Term atomOf(Term literal) {
        return literal.is(Operator.NOT) ? literal.argument(0) : literal;
    }

    private static boolean isLiteral(Term formula) {
        return !formula.is(Operator.OR)
                && !atomOf(formula).is(Operator.EXISTS)
                && formula.size() < MAX_LITERAL_SIZE;
    }

    static Optional<Term> mainDisjunctionOf(Term goal) {
        return goal.conjuncts().stream()
                .filter(it -> it.is(Operator.OR) && 2 * it.size() > goal.size())
                .findFirst();
    }

    /// Splits a simplified goal at a disjunction that makes up much of it, or else at the
    /// condition that occurs most often.
    List<Term> splitLarge(Term goal) {
        var largest = mainDisjunctionOf(goal);
        if (largest.isPresent()) {
            return Values.map(
                    largest.get().arguments(), it -> replaceConjunct(goal, largest.get(), it));
        }
        var counts = new LinkedHashMap<Term, Integer>();
        for (var conjunct : Values.filter(goal.conjuncts(), it -> !isLiteral(it))) {
            conjunct.forEachSubterm(it -> {
                if ((it.is(Operator.EQUAL) || it.is(Operator.FUNCTION))
                        && it.isBoolean()
                        && it.isClosed()
                        && isLiteral(it)) {
                    counts.merge(it, 1, Integer::sum);
                }
            });
        }
        return counts.keySet().stream()
                .max(Comparator.comparing(counts::get))
                .map(it -> List.of(Terms.and(it, goal), Terms.and(Terms.not(it), goal)))
                .orElse(List.of(goal));
    }

    private Term withNamedWitnesses(Term quantifier) {
        var witnessesByVariable = new HashMap<Term, Term>();
        for (var variable : quantifier.argument(0).arguments()) {
            witnessesByVariable.put(
                    variable,
                    Term.function(
                            SmtLib.WITNESS_PREFIX + witnessCount++,
                            variable.isBoolean(),
                            List.of()));
        }
        return Rewriter.substitute(
                Terms.and(quantifier.argument(1), quantifier.argument(2)), witnessesByVariable);
    }

    private static Term replaceConjunct(Term goal, Term replacedConjunct, Term replacement) {
        return Terms.and(
                Values.map(
                        goal.conjuncts(),
                        conjunct -> conjunct.equals(replacedConjunct) ? replacement : conjunct));
    }
}
