package dev.ironwright.prover.logic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.Values;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Test;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/// Compares the shortcuts in building and rewriting terms with plain definitions. The terms must be
/// the same, and not only equivalent, because the solver's work depends on the text of a query.
class TermShortcutsTest {
    private static final int TRIALS = 1_000;

    private final Random random = Seeds.random(1);
    private final List<Term> unknowns =
            Stream.generate(() -> Term.freshVariable(false)).limit(3).toList();

    @Test
    void junctionsAreFlatAndHaveNoRedundantOperands() {
        for (int i = 0; i < TRIALS; i++) {
            var operands = formulas(unknowns, 2);
            assertEquals(plainJunction(Operator.AND, Terms.TRUE, operands), Terms.and(operands));
            assertEquals(plainJunction(Operator.OR, Terms.FALSE, operands), Terms.or(operands));
        }
    }

    @Test
    void freeVariablesAreThoseThatNoQuantifierBinds() {
        for (int i = 0; i < TRIALS; i++) {
            formula(unknowns, 3)
                    .forEachSubterm(
                            it -> assertEquals(plainFreeVariableIds(it), it.freeVariableIds()));
        }
    }

    @Test
    void substitutionGivesTheTermThatRebuildingEverythingGives() {
        for (int i = 0; i < TRIALS; i++) {
            var formula = formula(unknowns, 3);
            if (i % 2 == 0 && (formula.is(Operator.AND) || formula.is(Operator.OR))) {
                // As in ShiftedPositions, which leaves the simplification to a later rewrite.
                formula =
                        formula.withArguments(
                                Values.append(formula.arguments(), formula(unknowns, 2)));
            }
            var substitution = Map.of(unknowns.getFirst(), integer(unknowns, 1));
            var expected = plainSubstitute(formula, substitution);
            var actual = Rewriter.substitute(formula, substitution);
            assertTrue(expected.isRenamingOf(actual), () -> expected + " but was " + actual);
        }
    }

    private static Term plainJunction(Operator operator, Term identity, List<Term> operands) {
        var flat = new LinkedHashSet<Term>();
        operands.forEach(it -> flat.addAll(it.is(operator) ? it.arguments() : List.of(it)));
        flat.remove(identity);
        if (flat.contains(Terms.not(identity))
                || flat.stream()
                        .anyMatch(it -> it.is(Operator.NOT) && flat.contains(it.argument(0)))) {
            return Terms.not(identity);
        }
        return switch (flat.size()) {
            case 0 -> identity;
            case 1 -> flat.getFirst();
            default -> Term.apply(operator, true, List.copyOf(flat));
        };
    }

    private static Set<Long> plainFreeVariableIds(Term term) {
        if (term.is(Operator.VARIABLE)) {
            return Set.of(term.value());
        }
        var ids = new HashSet<Long>();
        term.arguments().forEach(it -> ids.addAll(plainFreeVariableIds(it)));
        if (term.is(Operator.EXISTS)) {
            ids.removeAll(plainFreeVariableIds(term.argument(0)));
        }
        return ids;
    }

    private static Term plainSubstitute(Term term, Map<Term, Term> substitution) {
        if (term.arguments().isEmpty()) {
            return substitution.getOrDefault(term, term);
        }
        if (term.is(Operator.EXISTS)) {
            var variable = Term.freshVariable(false);
            var inner = new HashMap<>(substitution);
            inner.put(term.argument(0).argument(0), variable);
            return Terms.exists(
                    List.of(variable),
                    plainSubstitute(term.argument(1), inner),
                    plainSubstitute(term.argument(2), inner));
        }
        return Rewriter.rebuild(
                term, Values.map(term.arguments(), it -> plainSubstitute(it, substitution)));
    }

    private List<Term> formulas(List<Term> variables, int depth) {
        return Stream.generate(() -> formula(variables, random.nextInt(depth + 1)))
                .limit(random.nextInt(5))
                .toList();
    }

    private Term formula(List<Term> variables, int depth) {
        return switch (random.nextInt(depth == 0 ? 0 : 3, depth == 0 ? 4 : 10)) {
            case 0 -> Terms.truth(random.nextBoolean());
            case 1 -> Term.function("p", true, List.of(integer(variables, 0)));
            case 2 -> Terms.not(Term.function("p", true, List.of(integer(variables, 0))));
            case 3 -> Terms.equal(integer(variables, depth), integer(variables, depth));
            case 4 -> Terms.less(integer(variables, depth), integer(variables, depth));
            case 5 -> Terms.not(formula(variables, depth - 1));
            case 6 -> Terms.and(formulas(variables, depth - 1));
            case 7 -> Terms.or(formulas(variables, depth - 1));
            default -> {
                var index = Term.freshVariable(false);
                yield Terms.exists(
                        List.of(index),
                        Terms.below(index, integer(variables, 0)),
                        formula(Values.append(variables, index), depth - 1));
            }
        };
    }

    private Term integer(List<Term> variables, int depth) {
        return switch (random.nextInt(depth == 0 ? 3 : 6)) {
            case 0 -> Term.number(random.nextInt(3));
            case 1, 2 -> variables.get(random.nextInt(variables.size()));
            case 3 -> Term.function("f", false, List.of(integer(variables, depth - 1)));
            case 4 -> Terms.plus(integer(variables, depth - 1), integer(variables, depth - 1));
            default ->
                    Terms.conditional(
                            formula(variables, depth - 1),
                            integer(variables, depth - 1),
                            integer(variables, depth - 1));
        };
    }
}
