package dev.ironwright.explorer.symbolic;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Multimaps;

import dev.ironwright.explorer.search.SearchContext;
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
public final class HostOrders {

    /// The share of the declared order's work below which another order justifies a restart.
    private static final double MAX_COST = 0.75;

    private final SearchContext context;
    private final WorkerPool pool;
    private final Runnable poll;
    private @Nullable SymbolicEngine engine;
    private long maxWork = Long.MAX_VALUE;
    private Optional<Mistake> error = Optional.empty();

    /// @param poll runs regularly, and may abort the trials with an exception
    public HostOrders(SearchContext context, WorkerPool pool, Runnable poll) {
        this.context = context;
        this.pool = pool;
        this.poll = poll;
    }

    /// Returns the hosts in the order of the model.
    public static List<Integer> declared(Tables tables) {
        return IntStream.range(0, tables.hosts()).boxed().toList();
    }

    /// Returns an order that is clearly cheaper than the declared one, if there is any.
    ///
    /// @param depth the bound on the depth of values in the trials
    public Optional<List<Integer>> findCheaperOrder(int depth) {
        var declaredOrder = declared(context.tables());
        var alternativeOrders =
                candidates(declaredOrder)
                        .filter(order -> !order.equals(declaredOrder))
                        .distinct()
                        .toList();
        if (alternativeOrders.isEmpty()) {
            return Optional.empty();
        }
        maxWork = (long) (MAX_COST * cost(declaredOrder, depth));
        Optional<List<Integer>> bestOrder = Optional.empty();
        for (var order : alternativeOrders) {
            long cost = cost(order, depth);

            if (cost < maxWork) {
                maxWork = cost;
                bestOrder = Optional.of(order);
            }
        }
        return bestOrder;
    }

    /// Returns the first error of a step in the trials. That of an impure step may not recur.
    public Optional<Mistake> error() {
        return error;
    }

    private Stream<List<Integer>> candidates(List<Integer> hosts) {
        var tables = context.tables();
        var roles =
                List.copyOf(
                        Multimaps.asMap(Multimaps.index(hosts, host -> tables.hostId(host).role()))
                                .values());
        return Stream.of(roles, roles.reversed())
                .flatMap(order ->
                        IntStream.range(0, order.size())
                                .mapToObj(first ->
                                        ImmutableList.copyOf(
                                                Iterables.concat(
                                                        Iterables.concat(
                                                                order.subList(first, order.size()),
                                                                order.subList(0, first))))));
    }

    private long cost(List<Integer> order, int depth) {
        var trial = new SymbolicEngine(context, order, pool, this::checkCost);
        engine = trial;
        try {
            trial.saturateInitialStates(depth);
            return trial.work();
        } catch (WorkExceededException _) {
            return Long.MAX_VALUE;
        } finally {
            engine = null;
            error = error.or(trial::firstError);
        }
    }

    private void checkCost() {
        poll.run();
        if (engine != null && engine.work() > maxWork) {
            throw new WorkExceededException();
        }
    }
}
