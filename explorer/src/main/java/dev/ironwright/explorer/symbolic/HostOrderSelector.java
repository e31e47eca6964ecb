package dev.ironwright.explorer.symbolic;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Multimaps;

import dev.ironwright.explorer.search.SearchContext;
import dev.ironwright.explorer.search.WorkLimitExceededException;
import dev.ironwright.explorer.search.WorkerPool;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.model.Mistake;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Chooses the order of the hosts' levels, which can change the cost of a search severalfold.
///
/// The hosts of a role stay together. The rotations of the declared order of the roles, and of
/// its reverse, compete in a short saturation.
public final class HostOrderSelector {

    /// The share of the declared order's work below which another order justifies a restart.
    private static final double MAX_COST_RATIO = 0.75;

    private final SearchContext context;
    private final WorkerPool pool;
    private final Runnable pollForAbort;
    private @Nullable SymbolicEngine engine;
    private long maxWorkUnits = Long.MAX_VALUE;
    private Optional<Mistake> firstError = Optional.empty();

    /// @param pollForAbort runs regularly, and may abort the trials with an exception
    public HostOrderSelector(SearchContext context, WorkerPool pool, Runnable pollForAbort) {
        this.context = context;
        this.pool = pool;
        this.pollForAbort = pollForAbort;
    }

    /// Returns the hosts in the order of the model.
    public static List<Integer> declaredOrder(Tables transitionTables) {
        return IntStream.range(0, transitionTables.hosts()).boxed().toList();
    }

    /// Returns an order that is clearly cheaper than the declared one, if there is any.
    ///
    /// @param maxDepth the bound on the depth of values in the trials
    public Optional<List<Integer>> findCheaperOrder(int maxDepth) {
        var declaredOrder = declaredOrder(context.transitionTables());
        var alternativeOrders =
                candidateOrders(declaredOrder)
                        .filter(hostOrder -> !hostOrder.equals(declaredOrder))
                        .distinct()
                        .toList();
        if (alternativeOrders.isEmpty()) {
            return Optional.empty();
        }
        maxWorkUnits = (long) (MAX_COST_RATIO * measureCost(declaredOrder, maxDepth));
        Optional<List<Integer>> bestOrder = Optional.empty();
        for (var hostOrder : alternativeOrders) {
            long trialCost = measureCost(hostOrder, maxDepth);

            if (trialCost < maxWorkUnits) {
                maxWorkUnits = trialCost;
                bestOrder = Optional.of(hostOrder);
            }
        }
        return bestOrder;
    }

    /// Returns the first error of a step in the trials. That of an impure step may not recur.
    public Optional<Mistake> firstError() {
        return firstError;
    }

    private Stream<List<Integer>> candidateOrders(List<Integer> hostIndexes) {
        var transitionTables = context.transitionTables();
        var hostsByRole =
                List.copyOf(
                        Multimaps.asMap(
                                        Multimaps.index(
                                                hostIndexes,
                                                hostIndex ->
                                                        transitionTables.hostId(hostIndex).role()))
                                .values());
        return Stream.of(hostsByRole, hostsByRole.reversed())
                .flatMap(roleOrder ->
                        IntStream.range(0, roleOrder.size())
                                .mapToObj(rotation ->
                                        ImmutableList.copyOf(
                                                Iterables.concat(
                                                        Iterables.concat(
                                                                roleOrder.subList(
                                                                        rotation, roleOrder.size()),
                                                                roleOrder.subList(0, rotation))))));
    }

    private long measureCost(List<Integer> hostOrder, int maxDepth) {
        var trialEngine = new SymbolicEngine(context, hostOrder, pool, this::enforceWorkLimit);
        engine = trialEngine;
        try {
            trialEngine.saturateInitialStates(maxDepth);
            return trialEngine.workUnits();
        } catch (WorkLimitExceededException _) {
            return Long.MAX_VALUE;
        } finally {
            engine = null;
            firstError = firstError.or(trialEngine::firstError);
        }
    }

    private void enforceWorkLimit() {
        pollForAbort.run();
        if (engine != null && engine.workUnits() > maxWorkUnits) {
            throw new WorkLimitExceededException();
        }
    }
}
