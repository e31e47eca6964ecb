package dev.ironwright.prover.value;

import com.google.common.math.LongMath;

import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;

import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/// Represents a subset of a list by a number, whose bits select the positions.
///
/// The solver knows nothing about the two functions, so what it proves also holds for their real
/// values, which validation uses.
public final class Subsets {
    private static final String COUNT = "subsets!count";
    private static final String HAS_BIT = "subsets!hasBit";

    public static final Map<String, ToLongFunction<List<Long>>> COMPUTED_FUNCTIONS =
            Map.of(
                    COUNT,
                    arguments -> LongMath.checkedPow(2, Math.toIntExact(arguments.getFirst())),
                    HAS_BIT,
                    arguments -> (arguments.getFirst() >> arguments.getLast()) & 1);

    private Subsets() {}

    /// Returns the subsets of a list of known order. Equal elements cause repeated subsets.
    public static SymbolicCollection of(SymbolicCollection list) {
        assert list.isIndexed();
        return SymbolicCollection.indices(Term.function(COUNT, false, List.of(list.size())))
                .map(bits -> select(list, bits.term()));
    }

    private static SymbolicCollection select(SymbolicCollection list, Term bits) {
        var subset =
                SymbolicCollection.indices(list.size())
                        .filter(position ->
                                Term.function(HAS_BIT, true, List.of(bits, position.term())))
                        .map(position -> list.elementAt(position.term()))
                        .toSet();
        // The minimum changes no count, but the axioms limit only the sizes of sets of hosts.
        SymbolicCollection.Query limitedCount =
                condition -> {
                    var count = subset.count(condition);
                    return Terms.conditional(Terms.less(list.size(), count), list.size(), count);
                };
        return SymbolicCollection.unorderedListOf(subset::anyMatch, limitedCount).asDistinctSet();
    }
}
