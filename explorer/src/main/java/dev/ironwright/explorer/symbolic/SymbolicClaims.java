package dev.ironwright.explorer.symbolic;

import static dev.ironwright.explorer.symbolic.NodeTable.EMPTY_SET;

import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.search.ClaimQuery;
import dev.ironwright.explorer.search.ClaimQuery.Kind;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.model.Mistake;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/// Evaluates the claims of a model on sets of states or transitions.
final class SymbolicClaims {
    private static final int WITHIN_CONSTRAINTS = 1;
    private static final int PRUNED = 2;

    private final DecisionDiagrams diagrams;
    private final Map<Kind, List<ClaimCheck>> checksByKind = new EnumMap<>(Kind.class);
    private final List<SymbolicQueryCheck> constraintChecks;

    /// Whether each value satisfies the constraints, by level; 0 if that is not known yet.
    private final IntList[] constraintVerdicts;

    /// The subsets in which a claim is false and in which it throws.
    ///
    /// @param error an error that the claim raises, if `throwingSet` is not empty
    record ClaimResult(int failingSet, int throwingSet, Optional<Mistake> error) {}

    /// The queries of one claim.
    final class ClaimCheck {
        private final List<SymbolicQueryCheck> queries;

        private ClaimCheck(List<SymbolicQueryCheck> queries) {
            this.queries = queries;
        }

        ClaimResult evaluate(int inputSet) {
            int failingStates = EMPTY_SET;
            for (var query : queries) {
                query.evaluate(inputSet);
                int throwingSet = query.throwingSubset(inputSet);
                if (throwingSet != EMPTY_SET) {
                    return new ClaimResult(failingStates, throwingSet, query.firstError());
                }
                failingStates = diagrams.union(failingStates, query.failingSubset(inputSet));
            }
            return new ClaimResult(failingStates, EMPTY_SET, Optional.empty());
        }
    }

    /// @param runOnAllWorkers runs a task on each worker, and waits for all of them
    SymbolicClaims(
            Tables transitionTables,
            Monitor monitor,
            TransitionRelation relation,
            Consumer<Runnable> runOnAllWorkers) {
        var resources =
                new BatchQueryEvaluator.SharedResources(
                        relation.diagrams, transitionTables.width(), runOnAllWorkers);
        diagrams = relation.diagrams;
        var projections = new ClaimProjections(transitionTables, relation);
        for (var claimKind : Kind.values()) {
            // Saturation evaluates constraints value by value, so their inputs must not change.
            var optimizations =
                    claimKind == Kind.CONSTRAINT
                            ? Optimizations.OFF
                            : transitionTables.optimizations();
            Function<ClaimQuery, SymbolicQueryCheck> newQueryCheck =
                    query -> new SymbolicQueryCheck(query, projections, optimizations, resources);
            checksByKind.put(
                    claimKind,
                    monitor.queries(claimKind).stream()
                            .map(queries ->
                                    new ClaimCheck(queries.stream().map(newQueryCheck).toList()))
                            .toList());
        }
        constraintChecks =
                checksOf(Kind.CONSTRAINT).stream().flatMap(it -> it.queries.stream()).toList();
        constraintVerdicts =
                Stream.generate(IntList::new).limit(relation.levels.size()).toArray(IntList[]::new);
    }

    /// Returns the checks of the claims of a kind, in the order of the model.
    List<ClaimCheck> checksOf(Kind claimKind) {
        return Objects.requireNonNull(checksByKind.get(claimKind));
    }

    /// Returns true if each constraint can be evaluated on one level at a time.
    boolean hasOnlyLocalConstraints() {
        return constraintChecks.stream().noneMatch(SymbolicQueryCheck::readsMultipleLevels);
    }

    /// Returns true if a value satisfies all constraints. Requires [#hasOnlyLocalConstraints].
    boolean meetsConstraints(int level, int value) {
        if (constraintChecks.isEmpty()) {
            return true;
        }
        if (constraintVerdicts[level].getOrZero(value >> 1) == 0) {
            boolean constraintsHold =
                    constraintChecks.stream().allMatch(it -> it.holdsForValue(level, value));
            constraintVerdicts[level].set(
                    value >> 1, constraintsHold ? WITHIN_CONSTRAINTS : PRUNED);
        }
        return constraintVerdicts[level].get(value >> 1) == WITHIN_CONSTRAINTS;
    }

    void forEachRoot(IntConsumer rootConsumer) {
        for (var checksOfKind : checksByKind.values()) {
            checksOfKind.forEach(
                    check -> check.queries.forEach(query -> query.forEachRoot(rootConsumer)));
        }
    }
}
