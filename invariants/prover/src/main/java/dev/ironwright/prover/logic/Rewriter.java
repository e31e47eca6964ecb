package dev.ironwright.prover.logic;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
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

    private final Replacement replacement;
    private final UnaryOperator<Term> transformation;

    /// The fresh variables of the quantifiers around the current subterm.
    private final Map<Term, Term> renaming;

    private Rewriter(
            Replacement replacement, UnaryOperator<Term> transformation, Map<Term, Term> renaming) {
        this.replacement = replacement;
        this.transformation = transformation;
        this.renaming = renaming;
    }

    public static Term substitute(Term term, Map<Term, Term> substitution) {
        return replace(term, substitution::get);
    }

    /// Replaces the outermost subterms for which there is a replacement.
    public static Term replace(Term term, Replacement replacement) {
        return new Rewriter(replacement, UnaryOperator.identity(), Map.of()).rewrite(term);
    }

    /// Transforms each rebuilt application, innermost first.
    public static Term transform(Term term, UnaryOperator<Term> transformation) {
        return new Rewriter(_ -> null, transformation, Map.of()).rewrite(term);
    }

    private Term rewrite(Term term) {
        var replacedTerm = term.is(Operator.VARIABLE) ? renaming.get(term) : null;
        if (replacedTerm == null) {
            replacedTerm = replacement.of(term);
        }
        if (replacedTerm != null) {
            return replacedTerm;
        }
        if (term.arguments().isEmpty()) {
            return term.is(Operator.YIELD) ? transformation.apply(term) : term;
        }
        if (term.is(Operator.EXISTS)) {
            return rewriteQuantifier(term);
        }
        assert !term.is(Operator.FORALL) : "axioms are not rewritten";
        var arguments = new Term[term.arguments().size()];
        boolean isUnchanged = term.isSimplified();
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = rewrite(term.argument(i));
            isUnchanged = isUnchanged && arguments[i].equals(term.argument(i));
        }
        // An unchanged term already knows its free variables, and needs no simplification.
        return transformation.apply(isUnchanged ? term : rebuild(term, List.of(arguments)));
    }

    private Term rewriteQuantifier(Term quantifier) {
        var innerRenaming = new HashMap<>(renaming);
        var variables = new ArrayList<Term>();
        for (var variable : quantifier.argument(0).arguments()) {
            variables.add(Term.freshVariable(variable.isBoolean()));
            innerRenaming.put(variable, variables.getLast());
        }
        var inner = new Rewriter(replacement, transformation, innerRenaming);
        return Terms.exists(
                variables,
                inner.rewrite(quantifier.argument(1)),
                inner.rewrite(quantifier.argument(2)));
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
