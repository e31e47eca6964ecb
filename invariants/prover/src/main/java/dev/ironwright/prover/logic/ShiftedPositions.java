package dev.ironwright.prover.logic;

import dev.ironwright.protocols.Values;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// Lets triggers match the elements of a sublist. The solver cannot match `list(k + i)` with
/// `list(p)`, so a quantifier over `i` is repeated as one over `p`.
public final class ShiftedPositions {
    private ShiftedPositions() {}

    /// Returns true if a quantifier reads a list at a shifted position.
    public static boolean occurIn(Term formula) {
        return formula.anySubterm(it -> !positionsIn(it).isEmpty());
    }

    /// Returns an equivalent formula that also has the quantifiers over unshifted positions.
    public static Term expand(Term formula) {
        if (!formula.isBoolean() || !occurIn(formula)) {
            return formula;
        }
        var expanded =
                formula.withArguments(Values.map(formula.arguments(), ShiftedPositions::expand));
        return positionsIn(expanded).isEmpty() ? expanded : withCopies(expanded);
    }

    /// Each copy implies the original, whatever the sign of its offset.
    private static Term withCopies(Term quantifier) {
        var index = quantifier.argument(1).argument(0);
        var length = quantifier.argument(1).argument(1);
        var cases = new ArrayList<>(List.of(quantifier));
        for (var shifted : positionsIn(quantifier)) {
            var offset = offsetOf(shifted, index);
            var position = Term.freshVariable(false);
            var body =
                    Rewriter.substitute(
                            quantifier.argument(2),
                            Map.of(shifted, position, index, Terms.minus(position, offset)));
            cases.add(
                    Terms.exists(
                            List.of(position),
                            Terms.below(position, Terms.plus(offset, length)),
                            Terms.and(Terms.atMost(offset, position), body)));
        }
        return Terms.or(cases);
    }

    private static Set<Term> positionsIn(Term term) {
        if (!term.is(Operator.EXISTS) || term.yields() || !term.argument(1).is(Operator.BELOW)) {
            return Set.of();
        }
        var index = term.argument(1).argument(0);
        assert term.argument(0).arguments().equals(List.of(index));
        Predicate<Term> isShifted =
                it ->
                        it.is(Operator.PLUS)
                                && it.arguments().contains(index)
                                && term.freeVariableIds()
                                        .containsAll(offsetOf(it, index).freeVariableIds());
        var positions = new LinkedHashSet<Term>();
        term.argument(2)
                .forEachSubterm(it -> {
                    if (it.is(Operator.FUNCTION)) {
                        it.arguments().stream().filter(isShifted).forEach(positions::add);
                    }
                });
        return positions;
    }

    private static Term offsetOf(Term sum, Term index) {
        return sum.argument(sum.argument(0).equals(index) ? 1 : 0);
    }
}
