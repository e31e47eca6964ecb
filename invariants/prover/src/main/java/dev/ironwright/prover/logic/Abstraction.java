package dev.ironwright.prover.logic;

import dev.ironwright.protocols.Values;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Replaces the lengths of lists and remainders by uninterpreted functions.
///
/// Both are translated to conditionals, on which the solver would split in every instance of a
/// lemma. Each new function stands for one expression over its arguments, so a model of the
/// original formulas extends to a model of the results and the axioms. The converse is false.
public final class Abstraction {
    private static final String LENGTH_PREFIX = "!nonnegative!";

    private final Map<String, Term> axiomsByFunction = new LinkedHashMap<>();
    private final Map<String, String> remaindersByShape = new HashMap<>();

    /// Returns the formula with the new functions.
    public Term apply(Term formula) {
        return Rewriter.transform(formula, it -> withPlainLength(withPlainRemainder(it)));
    }

    /// Returns the facts about the functions that have been introduced.
    public List<Term> axioms() {
        return List.copyOf(axiomsByFunction.values());
    }

    private Term withPlainLength(Term term) {
        if (term.is(Operator.LESS)) {
            if (term.argument(1).equals(Terms.ZERO) && isNonNegative(term.argument(0))) {
                return Terms.FALSE;
            }
            if (term.argument(0).equals(Terms.ZERO) && isStoredLength(term.argument(1))) {
                return Terms.less(Terms.ZERO, lengthOf(term.argument(1)));
            }
        }
        boolean isLength =
                term.is(Operator.CONDITIONAL)
                        && isStoredLength(term.argument(2))
                        && term.equals(atLeastZero(term.argument(2)));
        return isLength ? lengthOf(term.argument(2)) : term;
    }

    /// The name only selects where the replacement pays off. It is valid for any function.
    private static boolean isStoredLength(Term term) {
        return term.name().endsWith(".length") && !term.name().startsWith(LENGTH_PREFIX);
    }

    private static Term atLeastZero(Term value) {
        return Terms.conditional(Terms.less(value, Terms.ZERO), Terms.ZERO, value);
    }

    private boolean isNonNegative(Term term) {
        return switch (term.operator()) {
            case NUMBER -> term.value() >= 0;
            case FUNCTION -> axiomsByFunction.containsKey(term.name());
            case PLUS -> term.arguments().stream().allMatch(this::isNonNegative);
            case CONDITIONAL -> isNonNegative(term.argument(1)) && isNonNegative(term.argument(2));
            default -> false;
        };
    }

    private Term lengthOf(Term stored) {
        var name = LENGTH_PREFIX + stored.name();
        axiomsByFunction.computeIfAbsent(name, _ -> definitionOf(name, stored));
        return Term.function(name, false, stored.arguments());
    }

    /// The full definition is instantiated only where the original function still occurs.
    private static Term definitionOf(String name, Term stored) {
        var variables = Values.map(stored.arguments(), it -> Term.freshVariable(it.isBoolean()));
        var original = stored.withArguments(variables);
        var length = Term.function(name, false, variables);
        return Terms.and(
                Terms.axiom(variables, List.of(length), Terms.atMost(Terms.ZERO, length)),
                Terms.axiom(
                        variables, List.of(original), Terms.equal(length, atLeastZero(original))));
    }

    /// Replaces a conditional that selects a remainder and depends only on its operands.
    private Term withPlainRemainder(Term term) {
        var remainder = term.arguments().stream().filter(this::isRemainder).findFirst();
        if (!term.is(Operator.CONDITIONAL) || remainder.isEmpty()) {
            return term;
        }
        var operands = remainder.get().arguments();
        var parameters = Values.map(operands, _ -> Term.freshVariable(false));
        var body =
                Rewriter.replace(
                        term,
                        it -> operands.contains(it) ? parameters.get(operands.indexOf(it)) : null);
        boolean readsState =
                body.anySubterm(
                        it -> it.is(Operator.FUNCTION) && !it.arguments().equals(parameters));
        if (readsState || !body.dependsOnlyOn(parameters)) {
            return term;
        }
        var shape = SmtLib.renumberVariables(parameters + " " + body);
        var newName = "!modulo!" + remaindersByShape.size();
        return Term.function(
                remaindersByShape.computeIfAbsent(shape, _ -> newName), false, operands);
    }

    private boolean isRemainder(Term term) {
        return term.name().equals(ModuloAxioms.FUNCTION)
                || remaindersByShape.containsValue(term.name());
    }
}
