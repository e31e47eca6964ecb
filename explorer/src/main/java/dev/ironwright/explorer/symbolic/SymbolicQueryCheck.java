package dev.ironwright.explorer.symbolic;

import static dev.ironwright.explorer.symbolic.NodeTable.EMPTY_SET;
import static dev.ironwright.explorer.symbolic.NodeTable.TERMINAL_NODE;

import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.search.ClaimQuery;
import dev.ironwright.explorer.search.ClaimQuery.Input;
import dev.ironwright.explorer.symbolic.ClaimProjections.Projection;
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
final class SymbolicQueryCheck {
    /// The number of new tuples from which on it pays to track the fields that a claim reads.
    private static final int READ_TRACKING_MIN_TUPLES = 1 << 13;

    /// The factor by which tracking slows down an evaluation, and so must reduce their number.
    private static final BigInteger TRACKING_SLOWDOWN = BigInteger.valueOf(16);

    private final ClaimQuery query;
    private final DecisionDiagrams diagrams;
    private final ClaimProjections projections;
    private final Optimizations optimizations;
    private final BatchQueryEvaluator.SharedResources resources;

    private int queryVersion = -1;
    private List<Input> claimInputs = List.of();
    private @Nullable Projection projection;

    /// The projected tuples that have been evaluated, and those for which the claim is false.
    private int evaluatedTuples;

    private int failingTuples;

    /// The projected tuples for which the claim throws, and the first such error.
    private int throwingTuples;

    private Optional<Mistake> firstError = Optional.empty();

    /// @param optimizations decides when reads are tracked
    SymbolicQueryCheck(
            ClaimQuery query,
            ClaimProjections projections,
            Optimizations optimizations,
            BatchQueryEvaluator.SharedResources resources) {
        this.query = query;
        this.projections = projections;
        this.optimizations = optimizations;
        this.resources = resources;
        diagrams = resources.diagrams();
        var _ = refreshIfInputsChanged();
    }

    /// Checks whether the claim has been found to read other parts of the state than before.
    /// If so, discards the cached results, recomputes the projection of states onto those
    /// parts, and returns true.
    private boolean refreshIfInputsChanged() {
        if (query.version() == queryVersion) {
            return false;
        }
        queryVersion = query.version();
        claimInputs = query.inputs();
        projection = projections.projectionOnto(claimInputs);
        evaluatedTuples = EMPTY_SET;
        failingTuples = EMPTY_SET;
        throwingTuples = EMPTY_SET;
        firstError = Optional.empty();
        return true;
    }

    /// Evaluates the claim for all tuples of a set.
    void evaluate(int inputSet) {
        var _ = refreshIfInputsChanged();
        do {
            int projectedTuples = projections.project(projection, inputSet);
            int newTuples = diagrams.difference(projectedTuples, evaluatedTuples);
            if (newTuples != EMPTY_SET && !adjustReadTracking(inputSet, newTuples)) {
                var evaluation = new BatchQueryEvaluator(query, projection, resources);
                try {
                    evaluation.evaluateAll(newTuples);
                } catch (BatchQueryEvaluator.OutdatedInputsException e) {
                    extendInputs(inputSet, e.tuple, evaluation);
                    continue;
                }
                failingTuples = diagrams.union(failingTuples, evaluation.failingTuples());
                throwingTuples = diagrams.union(throwingTuples, evaluation.throwingTuples());
                firstError = firstError.or(evaluation::firstError);
                evaluatedTuples = diagrams.union(evaluatedTuples, newTuples);
            }
        } while (refreshIfInputsChanged());
    }

    /// Discovers which further parts of the state the claim reads, by evaluating it on a
    /// complete state from `set` whose projection is `tuple`. Evaluating the tuple alone would
    /// stop at the first read of a part that the projection omits.
    private void extendInputs(int set, int[] tuple, BatchQueryEvaluator evaluation) {
        var before = new int[resources.stateVectorLength()];
        var state = new int[resources.stateVectorLength()];
        var packets = new ArrayList<Packet<?>>();
        evaluation.load(tuple, before, state, packets);
        projections.loadExample(projection, set, tuple, before, state);
        try {
            query.extendInputs(before, state, packets);
        } catch (MistakeException _) {
            // The error recurs in the evaluation with the new inputs.
        }
    }

    /// Turns field-level read tracking on or off, and returns true if the setting changed.
    /// With tracking, states that agree on the fields that the claim reads share one
    /// evaluation. Tracking is turned on when many evaluations are pending, and off when it
    /// saves too few of them.
    private boolean adjustReadTracking(int inputSet, int newTuples) {
        var newTupleCount = diagrams.countTuples(newTuples);
        int minTupleCount = optimizations.threshold(READ_TRACKING_MIN_TUPLES, 1);
        if (!optimizations.enabled()
                || newTupleCount.compareTo(BigInteger.valueOf(minTupleCount)) < 0) {
            return false;
        }
        if (query.narrow()) {
            return true;
        }
        var completeInputs = query.completeInputs();
        if (completeInputs.equals(claimInputs)
                || newTupleCount.compareTo(BigInteger.valueOf(READ_TRACKING_MIN_TUPLES)) < 0) {
            return false;
        }
        var countWithoutTracking =
                diagrams.countTuples(
                        projections.project(projections.projectionOnto(completeInputs), inputSet));
        boolean trackingTooCostly =
                newTupleCount.multiply(TRACKING_SLOWDOWN).compareTo(countWithoutTracking) > 0;
        if (trackingTooCostly) {
            query.widen();
        }
        return trackingTooCostly;
    }

    /// Returns the subset in which the claim is false, after [#evaluate] for the same set.
    int failingSubset(int inputSet) {
        return projections.selectMatching(projection, inputSet, failingTuples);
    }

    /// Returns the subset in which the claim throws, after [#evaluate] for the same set.
    int throwingSubset(int inputSet) {
        return projections.selectMatching(projection, inputSet, throwingTuples);
    }

    /// Returns the first error that the claim has raised.
    Optional<Mistake> firstError() {
        return firstError;
    }

    /// Returns true if the claim reads more than one level.
    boolean readsMultipleLevels() {
        return projection != null && projection.lowerLevels() != null;
    }

    /// Returns true if the claim is true for a value, or does not read its level. The claim
    /// must not span levels.
    boolean holdsForValue(int level, int valueLabel) {
        if (projection == null || projection.levelProjection().levelIndex() != level) {
            return true;
        }
        var viewSetBuilder = diagrams.builder();
        IntStream.of(projection.levelProjection().viewIdsOf(valueLabel))
                .forEach(viewId -> viewSetBuilder.addEdge(viewId, TERMINAL_NODE));
        var evaluation = new BatchQueryEvaluator(query, projection, resources);
        evaluation.evaluateAll(viewSetBuilder.build());
        // An error is reported when the state is found as a successor.
        return evaluation.failingTuples() == EMPTY_SET && evaluation.throwingTuples() == EMPTY_SET;
    }

    void forEachRoot(IntConsumer rootConsumer) {
        rootConsumer.accept(evaluatedTuples);
        rootConsumer.accept(failingTuples);
        rootConsumer.accept(throwingTuples);
    }
}
