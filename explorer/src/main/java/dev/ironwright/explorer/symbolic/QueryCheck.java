package dev.ironwright.explorer.symbolic;

import static dev.ironwright.explorer.symbolic.NodeTable.EMPTY;
import static dev.ironwright.explorer.symbolic.NodeTable.END;

import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.search.ClaimQuery;
import dev.ironwright.explorer.search.ClaimQuery.Input;
import dev.ironwright.explorer.symbolic.Projections.Projection;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/// Evaluates a [ClaimQuery] on sets of states or transitions, once for each projected tuple.
final class QueryCheck {
    /// The number of new tuples from which on it pays to track the fields that a claim reads.
    private static final int MANY_TUPLES = 1 << 13;

    /// The factor by which tracking slows down an evaluation, and so must reduce their number.
    private static final BigInteger TRACKING_COST = BigInteger.valueOf(16);

    private final ClaimQuery query;
    private final Diagrams diagrams;
    private final Projections projections;
    private final Optimizations optimizations;
    private final TupleEvaluation.Resources resources;

    private int version = -1;
    private List<Input> inputs = List.of();
    private @Nullable Projection projection;

    /// The projected tuples that have been evaluated, and those for which the claim is false.
    private int evaluatedTuples;

    private int failingTuples;

    /// The projected tuples for which the claim throws, and the first such error.
    private int throwingTuples;

    private Optional<Mistake> error = Optional.empty();

    /// @param optimizations decides when reads are tracked
    QueryCheck(
            ClaimQuery query,
            Projections projections,
            Optimizations optimizations,
            TupleEvaluation.Resources resources) {
        this.query = query;
        this.projections = projections;
        this.optimizations = optimizations;
        this.resources = resources;
        diagrams = resources.diagrams();
        var _ = refresh();
    }

    /// Discards the cached results if the claim now reads different parts of the state, and
    /// recomputes the projection onto those parts. Returns true if it did so.
    private boolean refresh() {
        if (query.version() == version) {
            return false;
        }
        version = query.version();
        inputs = query.inputs();
        projection = projections.of(inputs);
        evaluatedTuples = EMPTY;
        failingTuples = EMPTY;
        throwingTuples = EMPTY;
        error = Optional.empty();
        return true;
    }

    /// Evaluates the claim for all tuples of a set.
    void evaluate(int set) {
        var _ = refresh();
        do {
            int projectedTuples = projections.project(projection, set);
            int newTuples = diagrams.difference(projectedTuples, evaluatedTuples);
            if (newTuples != EMPTY && !adjustReadTracking(set, newTuples)) {
                var results = new TupleEvaluation(query, projection, resources);
                try {
                    results.add(newTuples);
                } catch (TupleEvaluation.OutdatedInputsException e) {
                    extendInputs(set, e.tuple, results);
                    continue;
                }
                failingTuples = diagrams.union(failingTuples, results.failingTuples());
                throwingTuples = diagrams.union(throwingTuples, results.throwingTuples());
                error = error.or(results::error);
                evaluatedTuples = diagrams.union(evaluatedTuples, newTuples);
            }
        } while (refresh());
    }

    /// Evaluates the claim on an element of the set that yields a tuple. This finds all further
    /// reads at once, whereas the tuple's own evaluation has ended at the first one.
    private void extendInputs(int set, int[] tuple, TupleEvaluation evaluation) {
        var before = new int[resources.width()];
        var state = new int[resources.width()];
        var packets = new ArrayList<Packet<?>>();
        evaluation.load(tuple, before, state, packets);
        projections.loadExample(projection, set, tuple, before, state);
        try {
            query.extendInputs(before, state, packets);
        } catch (MistakeException _) {
            // The error recurs in the evaluation with the new inputs.
        }
    }

    /// Decides whether to track which fields the claim reads, so that states that agree on
    /// those fields share one evaluation. Tracking starts when many evaluations are pending,
    /// and stops if it saves too few. Returns true if the claim's inputs changed as a result.
    private boolean adjustReadTracking(int set, int newTuples) {
        var newTupleCount = diagrams.count(newTuples);
        int threshold = optimizations.threshold(MANY_TUPLES, 1);
        if (!optimizations.enabled()
                || newTupleCount.compareTo(BigInteger.valueOf(threshold)) < 0) {
            return false;
        }
        if (query.narrow()) {
            return true;
        }
        var completeInputs = query.completeInputs();
        if (completeInputs.equals(inputs)
                || newTupleCount.compareTo(BigInteger.valueOf(MANY_TUPLES)) < 0) {
            return false;
        }
        var countWithoutTracking =
                diagrams.count(projections.project(projections.of(completeInputs), set));
        boolean trackingTooCostly =
                newTupleCount.multiply(TRACKING_COST).compareTo(countWithoutTracking) > 0;
        if (trackingTooCostly) {
            query.widen();
        }
        return trackingTooCostly;
    }

    /// Returns the subset in which the claim is false, after [#evaluate] for the same set.
    int failing(int set) {
        return projections.select(projection, set, failingTuples);
    }

    /// Returns the subset in which the claim throws, after [#evaluate] for the same set.
    int throwing(int set) {
        return projections.select(projection, set, throwingTuples);
    }

    /// Returns the first error that the claim has raised.
    Optional<Mistake> error() {
        return error;
    }

    /// Returns true if the claim reads more than one level.
    boolean spansLevels() {
        return projection != null && projection.rest() != null;
    }

    /// Returns true if the claim is true for a value, or does not read its level. The claim
    /// must not span levels.
    boolean holds(int level, int value) {
        if (projection == null || projection.view().level() != level) {
            return true;
        }
        var views = diagrams.builder();
        IntStream.of(projection.view().of(value)).forEach(view -> views.add(view, END));
        var results = new TupleEvaluation(query, projection, resources);
        results.add(views.build());
        // An error is reported when the state is found as a successor.
        return results.failingTuples() == EMPTY && results.throwingTuples() == EMPTY;
    }

    void roots(IntConsumer into) {
        into.accept(evaluatedTuples);
        into.accept(failingTuples);
        into.accept(throwingTuples);
    }
}
