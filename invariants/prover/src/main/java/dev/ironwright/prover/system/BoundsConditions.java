package dev.ironwright.prover.system;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.prover.library.NumberMethods;
import dev.ironwright.prover.logic.Operator;
import dev.ironwright.prover.logic.Rewriter;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.StatePaths;
import dev.ironwright.prover.value.SymbolicCollection;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Writes the condition that a model's code imposes on its bounds, in Java's notation.
record BoundsConditions(BoundsType type) {
    /// Stands for a part that has no short text, such as a quantifier.
    private static final String UNPRINTABLE = "?";

    private static final int OR = 1;
    private static final int AND = 2;
    private static final int COMPARISON = 3;
    private static final int SUM = 4;
    private static final int PRODUCT = 5;

    /// Returns a text for each conjunct, such as `nodes > 3 * faulty`.
    ///
    /// @param summary the text for the conjuncts that have no short one
    List<String> describe(Term condition, String summary) {
        var texts = new ArrayList<String>();
        // The translations of `/` and `%` have a case for negative numbers, which is dropped here.
        var rest =
                Rewriter.replace(
                        condition,
                        it ->
                                it.is(Operator.LESS)
                                                && isNatural(it.argument(0))
                                                && it.argument(1).equals(Terms.ZERO)
                                        ? Terms.FALSE
                                        : null);
        while (!rest.isTrue()) {
            var first = rest.conjuncts().getFirst();
            texts.add(text(first, AND));
            // Each check repeats the earlier ones as its path condition.
            rest =
                    Rewriter.substitute(
                            Terms.and(Values.tail(rest.conjuncts())),
                            Map.of(first, Terms.TRUE, Terms.not(first), Terms.FALSE));
        }
        if (texts.removeIf(text -> text.contains(UNPRINTABLE))) {
            texts.add(summary);
        }
        return texts;
    }

    /// Returns the text of an expression over the bounds, unless it has no short one.
    Optional<String> describeNumber(Term number) {
        return Optional.of(text(number, OR)).filter(it -> !it.contains(UNPRINTABLE));
    }

    /// Returns the text of a term, in parentheses if it binds less tightly than its context.
    private String text(Term term, int context) {
        return switch (term.operator()) {
            case NUMBER -> Long.toString(term.value());
            case FUNCTION -> boundName(term);
            case OR -> infix(term, "||", OR, context);
            case AND -> infix(term, "&&", AND, context);
            case PLUS -> infix(term, "+", SUM, context).replace("+ -", "- ");
            case MINUS -> infix(term, "-", SUM, context);
            case TIMES -> infix(term, "*", PRODUCT, context);
            case FLOOR_DIV ->
                    isNatural(term.argument(0)) ? infix(term, "/", PRODUCT, context) : UNPRINTABLE;
            case FLOOR_MOD ->
                    isNatural(term.argument(0)) ? infix(term, "%", PRODUCT, context) : UNPRINTABLE;
            case LESS -> comparison(term, "<", ">", context);
            case EQUAL -> comparison(term, "==", "==", context);
            case NOT -> negation(term.argument(0), context);
            case CONDITIONAL -> conditional(term, context);
            default -> UNPRINTABLE;
        };
    }

    /// Returns true for a bound whose minimum is not negative.
    private boolean isNatural(Term term) {
        return type.bounds().stream()
                .anyMatch(it -> it.min() >= 0 && term.name().equals(StatePaths.ofBound(it.name())));
    }

    /// The solver represents enum constants and strings by numbers, which must not be shown.
    private String boundName(Term term) {
        return type.bounds().stream()
                .filter(bound -> !bound.element().isEnum() && bound.element() != String.class)
                .map(BoundsType.Bound::name)
                .filter(name -> term.name().equals(StatePaths.ofBound(name)))
                .findFirst()
                .orElse(UNPRINTABLE);
    }

    private String negation(Term operand, int context) {
        return switch (operand.operator()) {
            case LESS -> comparison(operand, ">=", "<=", context);
            case EQUAL -> comparison(operand, "!=", "!=", context);
            default -> "!" + text(operand, PRODUCT);
        };
    }

    /// Puts a bound on the left, or else a number on the right.
    private String comparison(Term term, String symbol, String mirroredSymbol, int context) {
        var left = term.argument(0);
        boolean mirrors =
                left.isNumber()
                        || term.argument(1).is(Operator.FUNCTION) && !left.is(Operator.FUNCTION);
        return mirrors
                ? infix(term.arguments().reversed(), mirroredSymbol, COMPARISON, context)
                : infix(term, symbol, COMPARISON, context);
    }

    /// Recognizes the translations of `/` and of the size of a list.
    private String conditional(Term term, int context) {
        var last = term.argument(2);
        if (last.is(Operator.FLOOR_DIV)
                && term.equals(NumberMethods.divide(last.argument(0), last.argument(1)))) {
            return infix(last, "/", PRODUCT, context);
        }

        for (var bound : type.bounds()) {
            var length =
                    Term.function(
                            StatePaths.length(StatePaths.ofBound(bound.name())), false, List.of());
            if (term.equals(SymbolicCollection.range(Terms.ZERO, length).size())) {
                return bound.name() + ".size()";
            }
        }
        return UNPRINTABLE;
    }

    private String infix(Term term, String symbol, int precedence, int context) {
        return infix(term.arguments(), symbol, precedence, context);
    }

    private String infix(List<Term> operands, String symbol, int precedence, int context) {
        var text = new StringBuilder(text(operands.getFirst(), precedence));
        Values.tail(operands)
                .forEach(it -> text.append(" " + symbol + " " + text(it, precedence + 1)));
        return precedence < context ? "(" + text + ")" : text.toString();
    }
}
