package dev.ironwright.prover.logic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

class ShiftedPositionsTest {
    private static Term constant(String name) {
        return Term.function(name, false, List.of());
    }

    @Test
    void expansionKeepsTheValueForAllOffsetsAndLengths() {
        var row = Term.freshVariable(false);
        var index = Term.freshVariable(false);
        var offset = Terms.minus(constant("offset"), row);
        var element = Term.function("list", false, List.of(Terms.plus(offset, index)));
        var isFound =
                Terms.exists(
                        List.of(index),
                        Terms.below(index, constant("length")),
                        Terms.equal(element, index));
        var formula =
                Terms.exists(List.of(row), Terms.below(row, Term.number(2)), Terms.not(isFound));
        var expanded = ShiftedPositions.expand(formula);
        assertTrue(expanded.isClosed() && expanded.size() > formula.size());

        var random = new Random(1);
        var results = new HashSet<Boolean>();
        for (int trial = 0; trial < 2000; trial++) {
            var table = new HashMap<Object, Long>();
            var values =
                    new Interpretation(
                            new Aggregates(),
                            Map.of(),
                            (name, at) ->
                                    table.computeIfAbsent(
                                            List.of(name, at), _ -> random.nextLong(-2, 5)));
            assertEquals(values.satisfies(formula), values.satisfies(expanded), table::toString);
            results.add(values.satisfies(formula));
        }
        assertEquals(Set.of(true, false), results);
    }
}
