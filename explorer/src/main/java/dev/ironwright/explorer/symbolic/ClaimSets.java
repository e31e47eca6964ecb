package dev.ironwright.explorer.symbolic;

import static dev.ironwright.explorer.symbolic.NodeTable.EMPTY;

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
final class ClaimSets {
    private static final int ADMITTED = 1;
    private static final int PRUNED = 2;

    private final Diagrams diagrams;
    private final Map<Kind, List<Check>> checks = new EnumMap<>(Kind.class);
    private final List<QueryCheck> constraints;

    /// Whether each value satisfies the constraints, by level; 0 if that is not known yet.
    private final IntList[] admitted;

    /// The subsets in which a claim is false and in which it throws.
    ///
    /// @param error an error that the claim raises, if `throwing` is not empty
    record Result(int failing, int throwing, Optional<Mistake> error) {}

    /// The queries of one claim.
    final class Check {
        private final List<QueryCheck> queries;

        private Check(List<QueryCheck> queries) {
            this.queries = queries;
        }

        Result on(int set) {
            int failingStates = EMPTY;
            for (var query : queries) {
                query.evaluate(set);
                int throwing = query.throwing(set);
                if (throwing != EMPTY) {
                    return new Result(failingStates, throwing, query.error());
                }
                failingStates = diagrams.union(failingStates, query.failing(set));
            }
            return new Result(failingStates, EMPTY, Optional.empty());
        }
    }

    /// @param onAllWorkers runs a task on each worker, and waits for all of them
    ClaimSets(
            Tables tables,
            Monitor monitor,
            TransitionRelation relation,
            Consumer<Runnable> onAllWorkers) {
        var resources =
                new TupleEvaluation.Resources(relation.diagrams, tables.width(), onAllWorkers);
        diagrams = relation.diagrams;
        var projections = new Projections(tables, relation);
        for (var kind : Kind.values()) {
            // Saturation evaluates constraints value by value, so their inputs must not change.
            var mode = kind == Kind.CONSTRAINT ? Optimizations.OFF : tables.optimizations();
            Function<ClaimQuery, QueryCheck> check =
                    query -> new QueryCheck(query, projections, mode, resources);
            checks.put(
                    kind,
                    monitor.queries(kind).stream()
                            .map(queries -> new Check(queries.stream().map(check).toList()))
                            .toList());
        }
        constraints = of(Kind.CONSTRAINT).stream().flatMap(it -> it.queries.stream()).toList();
        admitted =
                Stream.generate(IntList::new).limit(relation.levels.size()).toArray(IntList[]::new);
    }

    /// Returns the checks of the claims of a kind, in the order of the model.
    List<Check> of(Kind kind) {
        return Objects.requireNonNull(checks.get(kind));
    }

    /// Returns true if each constraint can be evaluated on one level at a time.
    boolean hasOnlyLocalConstraints() {
        return constraints.stream().noneMatch(QueryCheck::spansLevels);
    }

    /// Returns true if a value satisfies all constraints. Requires [#hasOnlyLocalConstraints].
    boolean admit(int level, int value) {
        if (constraints.isEmpty()) {
            return true;
        }
        if (admitted[level].getOrZero(value >> 1) == 0) {
            boolean constraintsHold = constraints.stream().allMatch(it -> it.holds(level, value));
            admitted[level].set(value >> 1, constraintsHold ? ADMITTED : PRUNED);
        }
        return admitted[level].get(value >> 1) == ADMITTED;
    }

    void roots(IntConsumer into) {
        for (var ofKind : checks.values()) {
            ofKind.forEach(check -> check.queries.forEach(query -> query.roots(into)));
        }
    }
}
