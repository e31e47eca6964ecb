package dev.ironwright.explorer.search;

import dev.ironwright.explorer.Census;
import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Verdict.Limit;
import dev.ironwright.explorer.tables.CutException;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.model.MistakeException;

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
    private static final int ASKED_EACH = 256;

    private final Tables tables;
    private final Monitor monitor;
    private final Plan plan;
    private final Control control;
    private final Progress.Listener listener;
    private final DepthFirstStack descent;
    private final Findings findings;
    private final Limits limits;
    private final Worker worker;
    private final List<int[]> initial = new ArrayList<>();
    private final long began = System.nanoTime();
    private long initialDistinct;
    private long asked;
    private Progress.Phase phase = Progress.Phase.INITIAL_STATES;
    private volatile boolean over;

    DepthFirst(
            Tables tables,
            Monitor monitor,
            Plan plan,
            Control control,
            Progress.Listener listener) {
        this.tables = tables;
        this.monitor = monitor;
        this.plan = plan;
        this.control = control;
        this.listener = listener;
        descent = new DepthFirstStack(plan.maxDepth());
        limits = new Limits(plan, control, this::distinct, descent::outside);
        findings = new Findings(monitor.goalNames().size(), false, descent::keep);
        worker = new Worker(tables, monitor, descent.seen(), findings, plan.deadlock());
    }

    @Override
    public Exploration run() {
        try (var pool = new WorkerPool(tables, plan.withWorkers(1), descent::close)) {
            begin(Progress.Phase.INITIAL_STATES);
            pool.call(this::enterInitialStates, this::tick);
            begin(Progress.Phase.SEARCH);
            pool.call(this::descend, this::tick);
        } catch (CutException _) {
            // The limit or finding is already recorded and appears in the verdict.
        } catch (MistakeException e) {
            findings.failed(new Findings.Failure(e.mistake(), -1, -1));
        } catch (OutOfMemoryError _) {
            limits.meet(Limit.MEMORY);
        } catch (RuntimeException | StackOverflowError e) {
            var mistake = tables.stray(e);
            if (mistake.isEmpty()) {
                throw e;
            }
            findings.failed(new Findings.Failure(mistake.get(), -1, -1));
        } finally {
            over = true;
        }
        var found =
                new Exploration.Found(findings, new Paths(tables, descent, initial), plan.order());
        var totals = new WorkerTotals(tables, monitor, List.of(worker));
        return new Exploration(tables, monitor, found, totals, extent());
    }

    /// No level is known to be complete until the stack is empty.
    private Exploration.Extent extent() {
        var census = census();
        boolean emptied = limits.met().filter(limit -> limit != Limit.DEPTH).isEmpty();
        return new Exploration.Extent(
                census, limits.met(), emptied ? census.depth() : 0, List.of());
    }

    private void begin(Progress.Phase next) {
        phase = next;
        listener.on(new Progress.Began(next));
    }

    private DepthFirstStack descend() {
        descent.expand(worker, this::goOn);
        tables.verify();
        if (limits.met().isEmpty() && descent.cut()) {
            limits.meet(Limit.DEPTH);
        }
        return descent;
    }

    private DepthFirstStack enterInitialStates() {
        initial.addAll(tables.initial(this::withinLimits));
        var initialStateFilter = new InitialStateFilter(tables, monitor, findings, worker.tally());
        for (int i = 0; i < initial.size(); i++) {
            // As in every search order, all initial states are checked, even after a violation.
            if (!withinLimits()) {
                throw new CutException();
            }
            var state = initial.get(i);
            long fingerprint = tables.fingerprint(state);
            if (descent.seen().add(fingerprint) && initialStateFilter.admits(state, i)) {
                initialDistinct++;
                long number = descent.add(fingerprint, 0, state, tables.slots());
                descent.initial(i);
                initialStateFilter.watch(state, number);
            }
        }
        initialStateFilter.require(initialDistinct);
        return descent;
    }

    /// Called before each state is expanded.
    private boolean goOn() {
        boolean enough =
                plan.order() == Order.DEPTH_FIRST ? findings.any() : findings.failure().isPresent();
        return !enough && withinLimits();
    }

    private boolean withinLimits() {
        if (asked++ % ASKED_EACH == 0) {
            control.proceed();
            limits.look();
        }
        return !over && limits.met().isEmpty();
    }

    private void tick() {
        var runtime = Runtime.getRuntime();
        listener.on(
                new Progress.Snapshot(
                        phase, census(), runtime.totalMemory() - runtime.freeMemory()));
    }

    private long distinct() {
        return initialDistinct + worker.distinct() - descent.foundAgain();
    }

    private Census census() {
        return new Census(
                distinct(),
                initial.size() + worker.generated() - descent.generatedAgain(),
                descent.deepest(),
                descent.waiting(),
                tables.cells(),
                Duration.ofNanos(System.nanoTime() - began));
    }

    /// Does nothing, because [#run] releases the visited set.
    @Override
    public void close() {}
}
