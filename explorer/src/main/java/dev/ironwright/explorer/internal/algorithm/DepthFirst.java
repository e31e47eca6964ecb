package dev.ironwright.explorer.internal.algorithm;

import dev.ironwright.explorer.Census;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Verdict.Limit;
import dev.ironwright.explorer.internal.trace.Paths;
import dev.ironwright.explorer.search.Findings;
import dev.ironwright.explorer.search.InitialStateFilter;
import dev.ironwright.explorer.search.SearchContext;
import dev.ironwright.explorer.search.Worker;
import dev.ironwright.explorer.search.WorkerPool;
import dev.ironwright.explorer.search.WorkerTotals;
import dev.ironwright.explorer.tables.LimitReachedException;
import dev.ironwright.explorer.tables.Tables;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Single-threaded depth-first search.
///
/// With [Order#ITERATIVE_DEEPENING], an instance runs one iteration and explores everything
/// within its depth limit. All violations found then have the same depth, and the one to report
/// is chosen as in breadth-first search.
final class DepthFirst implements SearchAlgorithm {

    /// The number of states expanded between checks of the limits.
    private static final int LIMIT_CHECK_INTERVAL = 256;

    private final Tables tables;
    private final SearchContext context;
    private final DepthFirstStack stack;
    private final Findings findings;
    private final SearchLimits limits;
    private final Worker worker;
    private final List<int[]> initial = new ArrayList<>();
    private final long startNanos = System.nanoTime();
    private long initialDistinct;
    private long polls;
    private Progress.Phase phase = Progress.Phase.INITIAL_STATES;
    private volatile boolean finished;

    DepthFirst(SearchContext context) {
        tables = context.tables();
        this.context = context;
        stack = new DepthFirstStack(context.plan().maxDepth());
        limits = new SearchLimits(context, this::distinct, stack::offHeapBytes);
        findings = new Findings(context.monitor().goalNames().size(), false, stack::keep);
        worker =
                new Worker(
                        tables,
                        context.monitor(),
                        stack.visited(),
                        findings,
                        context.plan().deadlock());
    }

    @Override
    public Exploration run() {
        try (var pool = new WorkerPool(tables, context.plan().withWorkers(1), stack::close)) {
            limits.enforceDuring(() -> {
                begin(Progress.Phase.INITIAL_STATES);
                pool.call(this::addInitialStates, this::tick);
                begin(Progress.Phase.SEARCH);
                pool.call(this::descend, this::tick);
            });
        } catch (LimitReachedException _) {
            // The limit or finding is already recorded and appears in the verdict.
        } catch (OutOfMemoryError _) {
            limits.reach(Limit.MEMORY);
        } catch (RuntimeException | StackOverflowError e) {
            findings.failed(tables, e);
        } finally {
            finished = true;
        }
        var searchResults =
                new Exploration.Found(
                        findings, new Paths(tables, stack, initial), context.plan().order());
        var totals = new WorkerTotals(tables, context.monitor(), List.of(worker));
        return new Exploration(tables, context.monitor(), searchResults, totals, extent());
    }

    /// Returns how much of the state space was explored. The completely explored depth is
    /// reported as 0 if the search stopped before its stack was empty.
    private Exploration.Extent extent() {
        var census = census();
        boolean stackEmptied = limits.reached().filter(limit -> limit != Limit.DEPTH).isEmpty();
        return new Exploration.Extent(
                census, limits.reached(), stackEmptied ? census.depth() : 0, List.of());
    }

    private void begin(Progress.Phase next) {
        phase = next;
        context.listener().on(new Progress.Began(next));
    }

    private DepthFirstStack descend() {
        stack.expand(worker, this::shouldContinue);
        tables.verify();
        if (limits.reached().isEmpty() && stack.hitDepthLimit()) {
            limits.reach(Limit.DEPTH);
        }
        return stack;
    }

    private DepthFirstStack addInitialStates() {
        initial.addAll(tables.initial(this::withinLimits));
        var initialStateFilter =
                new InitialStateFilter(tables, context.monitor(), findings, worker.counts());
        for (int i = 0; i < initial.size(); i++) {
            // As in every search order, all initial states are checked, even after a violation.
            if (!withinLimits()) {
                throw new LimitReachedException();
            }
            var state = initial.get(i);
            long fingerprint = tables.fingerprint(state);
            if (stack.visited().add(fingerprint) && initialStateFilter.admits(state, i)) {
                initialDistinct++;
                long number = stack.add(fingerprint, 0, state, tables.slots());
                stack.initial(i);
                initialStateFilter.check(state, number);
            }
        }
        initialStateFilter.require(initialDistinct);
        return stack;
    }

    /// Returns true if the search should expand another state.
    private boolean shouldContinue() {
        boolean hasResult =
                context.plan().order() == Order.DEPTH_FIRST
                        ? findings.any()
                        : findings.failure().isPresent();
        return !hasResult && withinLimits();
    }

    private boolean withinLimits() {
        if (polls++ % LIMIT_CHECK_INTERVAL == 0) {
            context.control().proceed();
            limits.check();
        }
        return !finished && limits.reached().isEmpty();
    }

    private void tick() {
        limits.poll();
        var runtime = Runtime.getRuntime();
        context.listener()
                .on(
                        new Progress.Snapshot(
                                phase, census(), runtime.totalMemory() - runtime.freeMemory()));
    }

    private long distinct() {
        return initialDistinct + worker.distinct() - stack.revisited();
    }

    private Census census() {
        return new Census(
                distinct(),
                initial.size() + worker.generated() - stack.regenerated(),
                stack.deepest(),
                stack.waiting(),
                tables.cells(),
                Duration.ofNanos(System.nanoTime() - startNanos));
    }

    /// Does nothing, because [#run] releases the visited set.
    @Override
    public void close() {}
}
