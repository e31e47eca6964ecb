package dev.ironwright.prover.logic;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/// Rebuilds terms bottom-up, with simplification and with fresh bound variables, so that a
/// replacement is never captured by a quantifier.
public final class Rewriter {

    /// Replaces whole subterms.
    @FunctionalInterface
    public interface Replacement {
        /// Returns the replacement of a term, or null to rewrite its arguments instead.
        @Nullable Term of(Term term);
    }

    private Rewriter() {}

    public static Term substitute(Term term, Map<Term, Term> substitution) {
        return replace(term, substitution::get);
    }

    /// Replaces the outermost subterms for which there is a replacement.
    public static Term replace(Term term, Replacement replacement) {
        return rewrite(term, replacement, UnaryOperator.identity());
    }

    /// Transforms each rebuilt application, innermost first.
    public static Term transform(Term term, UnaryOperator<Term> transformation) {
        return rewrite(term, _ -> null, transformation);
    }

    private static Term rewrite(
            Term term, Replacement replacement, UnaryOperator<Term> transformation) {
        var replacedTerm = replacement.of(term);
        if (replacedTerm != null) {
            return replacedTerm;
        }
        if (term.arguments().isEmpty()) {
            return term.is(Operator.YIELD) ? transformation.apply(term) : term;
        }
        if (term.is(Operator.EXISTS)) {
            var renaming = new LinkedHashMap<Term, Term>();
            term.argument(0)
                    .arguments()
                    .forEach(variable ->
                            renaming.put(variable, Term.freshVariable(variable.isBoolean())));
            Replacement innerReplacement =
                    subterm ->
                            renaming.containsKey(subterm)
                                    ? renaming.get(subterm)
                                    : replacement.of(subterm);
            return Terms.exists(
                    List.copyOf(renaming.values()),
                    rewrite(term.argument(1), innerReplacement, transformation),
                    rewrite(term.argument(2), innerReplacement, transformation));
        }
        assert !term.is(Operator.FORALL) : "axioms are not rewritten";
        var arguments = new ArrayList<Term>();
        for (var argument : term.arguments()) {
            arguments.add(rewrite(argument, replacement, transformation));
        }
        return transformation.apply(rebuild(term, arguments));
    }

    static Term rebuild(Term term, List<Term> arguments) {
        return switch (term.operator()) {
            case AND -> Terms.and(arguments);
            case OR -> Terms.or(arguments);
            case NOT -> Terms.not(arguments.get(0));
            case CONDITIONAL ->
                    Terms.conditional(arguments.get(0), arguments.get(1), arguments.get(2));
            case EQUAL -> Terms.equal(arguments.get(0), arguments.get(1));
            case LESS -> Terms.less(arguments.get(0), arguments.get(1));
            case PLUS -> Terms.plus(arguments.get(0), arguments.get(1));
            case BELOW -> Terms.below(arguments.get(0), arguments.get(1));
            case SIZE -> Terms.size(arguments.get(0));
            case SUM -> Terms.sum(arguments.get(0));
            case NTH -> Terms.nth(arguments.get(0), arguments.get(1));
            case LEAST -> Terms.least(arguments.get(0));
            default -> term.withArguments(arguments);
        };
    }
}
