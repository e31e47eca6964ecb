package dev.ironwright.invariants.claims.refinement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.protocols.*;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Tests abstractions that return mutable collections.
class MutableAbstractionTest {

    /// A set that gains one number in each step.
    public static final class GrowingSet implements Specification<GrowingSet.Universe> {
        record Universe() {
            List<Integer> numbers() {
                return Values.range(0, 7);
            }
        }

        record Members(Set<Integer> numbers) {}

        @Override
        public Setup setup(Universe bounds) {
            return new Setup().shared(new Members(Set.of()));
        }

        record Add(int number) implements SharedAction<Members> {
            @Override
            public Outcome<Members> step(Members members) {
                return to(new Members(Values.plus(members.numbers, number)));
            }
        }
    }

    /// Each host joins with its index or, if it is faulty, with a number that is not allowed.
    static final class Joining implements Protocol<Joining.Bounds> {
        record Bounds(@Default("false") boolean isFaulty) {}

        record Node(int number) {}

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup().hosts(Node.class, 5, _ -> Outcome.to(new Node(-1))).mayStop();
        }

        record Join(Bounds bounds) implements HostAction<Node> {
            @Override
            public Outcome<Node> step(Node self, Local at) {
                return to(new Node(bounds.isFaulty ? 8 + at.index() : at.index()));
            }
        }

        record Grows(Hosts<Node> nodes) implements Refinement<GrowingSet.Members> {
            @Override
            public Specified specification() {
                return new GrowingSet().within(new GrowingSet.Universe());
            }

            @Override
            public GrowingSet.Members abstraction() {
                return new GrowingSet.Members(
                        nodes.states()
                                .map(Node::number)
                                .filter(number -> number >= 0)
                                .collect(Collectors.toSet()));
            }
        }
    }

    private static Instance instance(boolean isFaulty) {
        return Model.of(Joining.class).within(new Joining.Bounds(isFaulty));
    }

    @ParameterizedTest
    @CsvSource({"false, holds", "true, violated"})
    void verdictIsTheSameInEveryMode(boolean isFaulty, String expectedVerdict) {
        for (var mode :
                List.of(
                        Optimizations.ON,
                        Optimizations.UNCACHED,
                        Optimizations.DIRECT,
                        Optimizations.OFF)) {
            var verdict =
                    Agreement.check(instance(isFaulty), Plan.DEFAULT.withOptimizations(mode))
                            .verdict();
            assertEquals(expectedVerdict, verdict.label(), () -> mode + ": " + verdict);
        }
    }

    /// Like the audit or a resumed search, this checker has not seen the initial state.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void stepIsDecidedWithoutCheckingItsPredecessors(boolean isFaulty) {
        var instance = instance(isFaulty);
        var tables = new Tables(instance);
        var checker =
                new RefinementChecker(
                        tables,
                        new AbstractionRegistry(tables),
                        instance.model().claim("Grows").orElseThrow());
        var state = tables.initial().iterator().next();
        var rows = new Row[tables.rowsAtMost()];
        var _ = tables.rowsOf(state, rows);
        var step = new Arrival(tables.width());
        tables.apply(state, rows[0], 0, step);

        assertEquals(!isFaulty, checker.allowsStep(state, step.state()));
    }

    record Nested(
            Optional<List<Set<Integer>>> groups,
            Map<Integer, List<Integer>> logs,
            SortedSet<Integer> descending,
            SortedMap<Integer, Integer> ascending) {}

    @Test
    void copyOfNestedCollectionsIsEqualImmutableAndInTheSameOrder() {
        var descending = new TreeSet<Integer>(Comparator.reverseOrder());
        descending.addAll(List.of(1, 2));
        var value =
                new Nested(
                        Optional.of(List.of(new LinkedHashSet<>(List.of(3, 1, 2)))),
                        new HashMap<>(Map.of(1, new ArrayList<>(List.of(5, 4)))),
                        descending,
                        new TreeMap<>(Map.of(1, 2, 3, 4)));

        var copy = ImmutableCopies.copyOf(value);

        assertTrue(ImmutableCopies.hasMutablePart(value));
        assertFalse(ImmutableCopies.hasMutablePart(copy));
        assertEquals(value, copy);
        assertEquals(value.toString(), copy.toString());
    }

    @Test
    void setThatContainsNullRemainsMutable() {
        assertTrue(
                ImmutableCopies.hasMutablePart(
                        ImmutableCopies.copyOf(new HashSet<>(Arrays.asList(1, null)))));
    }
}
