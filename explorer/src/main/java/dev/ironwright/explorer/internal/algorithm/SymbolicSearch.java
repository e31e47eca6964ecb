package dev.ironwright.explorer.internal.algorithm;

import dev.ironwright.explorer.Census;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.search.Findings;
import dev.ironwright.explorer.search.MemoryLimit;
import dev.ironwright.explorer.search.SearchContext;
import dev.ironwright.explorer.search.WorkerPool;
import dev.ironwright.explorer.symbolic.HostOrders;
import dev.ironwright.explorer.symbolic.LevelSearch;
import dev.ironwright.explorer.symbolic.SymbolicEngine;
import dev.ironwright.explorer.symbolic.SymbolicRun;
import dev.ironwright.explorer.tables.LimitReachedException;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.model.Mistake;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Symbolic search, which saturates where the model and the plan allow it.
///
/// If saturation becomes expensive and a trial finds a better order of the hosts, the search
/// starts over with that. Saturation does not find states by shortest paths, so a [LevelSearch]
/// gets a small share of the work, and more once a violation is known.
final class SymbolicSearch implements SearchAlgorithm {
    /// The work of one saturation at which other orders of the hosts are tried.
    private static final int REORDERING_WORK = 1 << 22;

    /// The work at which the first [LevelSearch] runs. Later ones follow at each fourfold.
    private static final int FIRST_PROBE = 1 << 22;

    /// The least work that the search for a shortest counterexample may take.
    private static final long MIN_SHORTENING_WORK = 1L << 27;

    /// The largest supported number of hosts, since all their channels are created up front.
    private static final int MAX_HOSTS = 200;

    private final SearchContext context;
    private final Tables tables;
    private final SearchLimits limits;
    private final WorkerPool pool;
    private final HostOrders orders;
    private final LevelSearch levels;
    private final long startNanos = System.nanoTime();
    private final Map<String, Trace> goals = new LinkedHashMap<>();
    private SymbolicEngine engine;
    private volatile SymbolicRun run;
    private boolean mayReorder = true;
    private long nextProbe = FIRST_PROBE;
    private Progress.Phase phase = Progress.Phase.INITIAL_STATES;
    private volatile boolean finished;

    SymbolicSearch(SearchContext context) {
        this.context = context;
        tables = context.tables();
        if (tables.hosts() > MAX_HOSTS) {
            throw Mistake.malformed(
                    tables.instance().model().type(),
                    "symbolic search supports at most %d hosts, but the model has %d"
                            .formatted(MAX_HOSTS, tables.hosts()),
                    "Lower the number of hosts, or use --search breadth-first.");
        }
        limits = new SearchLimits(context, this::distinct, () -> 0);
        pool = new WorkerPool(tables, context.plan(), () -> {});
        orders = new HostOrders(context, pool, this::poll);
        levels = new LevelSearch(context, pool, this::poll);
        engine = new SymbolicEngine(context, HostOrders.declared(tables), pool, this::pollAndProbe);
        run = new SymbolicRun(engine, engine.canSaturate(), Set.of());
    }

    @Override
    public Exploration run() {
        runRecordingFailure(this::explore);
        boolean hangs =
                run.findings().failure().stream()
                        .anyMatch(it -> it.mistake().kind() == Mistake.Kind.STEP_HANGS);
        if (run.saturates() && run.findings().any() && !hangs && limits.reached().isEmpty()) {
            runRecordingFailure(this::shorten);
        }
        return exploration();
    }

    private void runRecordingFailure(Runnable task) {
        try {
            limits.enforceDuring(task);
        } catch (LimitReachedException _) {
            // The limit or finding is already recorded and appears in the verdict.
        } catch (OutOfMemoryError e) {
            if (phase == Progress.Phase.SEARCH && run.saturates() && tables.stray(e).isPresent()) {
                // Saturation runs model code beyond violations, where other searches have ended.
                runRecordingFailure(this::shorten);
            }
            limits.reach(Verdict.Limit.MEMORY);
        } catch (RuntimeException | StackOverflowError e) {
            run.findings().failed(tables, e);
        }
    }

    private void begin(Progress.Phase next) {
        phase = next;
        context.listener().on(new Progress.Began(phase));
    }

    private void explore() {
        begin(Progress.Phase.INITIAL_STATES);
        pool.run(this::start, this::tick);
        begin(Progress.Phase.SEARCH);
        while (hasWorkLeft() && !limits.stopBefore(run.size().depth())) {
            pool.run(this::expand, this::tick);
            tick();
        }
    }

    private void shorten() {
        begin(Progress.Phase.TRACE);
        long work = Math.max(MIN_SHORTENING_WORK, engine.work());
        pool.run(() -> levels.find(work).ifPresent(this::replaceRun), this::tick);
    }

    private void replaceRun(SymbolicRun next) {
        goals.putAll(exploration().goals());
        run = next;
    }

    private boolean hasWorkLeft() {
        return run.hasFrontier() && !run.findings().any();
    }

    private void start() {
        run.start(tables.initial(this::withinLimits));
    }

    private void expand() {
        run.expand();
        tables.verify();
        int threshold = tables.optimizations().threshold(REORDERING_WORK, 64);
        if (mayReorder
                && run.saturationWork() > threshold
                && hasWorkLeft()
                && engine.firstError().isEmpty()) {
            mayReorder = false;
            orders.findCheaperOrder(run.maxDepth()).ifPresent(this::restart);
        }
        if (!run.hasFrontier() && !run.findings().any()) {
            orders.error()
                    .or(levels::error)
                    .ifPresent(it -> run.findings().failed(new Findings.Failure(it, -1, -1)));
        }
    }

    private void restart(List<Integer> hosts) {
        var reachedGoals = Set.copyOf(exploration().goals().keySet());
        engine = new SymbolicEngine(context, hosts, pool, this::pollAndProbe);
        replaceRun(new SymbolicRun(engine, true, reachedGoals));
        start();
    }

    private Exploration exploration() {
        var order = run.saturates() ? Order.SYMBOLIC : Order.BREADTH_FIRST;
        var searchResults = new Exploration.Found(run.findings(), run.paths(), order);
        var extent =
                new Exploration.Extent(
                        census(),
                        limits.reached(),
                        Math.max(run.size().depth(), levels.depth()),
                        List.of());
        return new Exploration(tables, context.monitor(), searchResults, run.totals(), extent)
                .after(goals, 0);
    }

    /// Checks the search limits, and periodically runs a short breadth-first search. That
    /// search finds shallow violations early, whereas one round of saturation can take
    /// arbitrarily long.
    private void pollAndProbe() {
        poll();
        if (engine.work() >= nextProbe && run.saturates() && !run.findings().any()) {
            nextProbe *= 4;
            var probeResult = levels.find(FIRST_PROBE / 2 + engine.work() / 16);
            if (probeResult.isPresent()) {
                replaceRun(probeResult.get());
                throw new LimitReachedException();
            }
        }
    }

    private void poll() {
        if (!withinLimits()) {
            throw new LimitReachedException();
        }
    }

    private boolean withinLimits() {
        context.control().proceed();
        limits.check();
        return !finished && limits.reached().isEmpty();
    }

    private void tick() {
        limits.poll();
        var census = census();
        context.listener().on(new Progress.Snapshot(phase, census, census.footprint().memory()));
    }

    /// Returns the number of distinct states, capped below `Long.MAX_VALUE` because that value
    /// means "no state limit".
    private long distinct() {
        return Math.min(census().distinct(), Long.MAX_VALUE - 1);
    }

    private Census census() {
        var current = run;
        var size = current.size();
        return Census.of(
                new Census.Symbolic(size.states(), size.nodes(), !current.saturates()),
                size.depth(),
                tables.cells(),
                Duration.ofNanos(System.nanoTime() - startNanos),
                MemoryLimit.heap());
    }

    @Override
    public void close() {
        finished = true;
        pool.close();
    }
}
