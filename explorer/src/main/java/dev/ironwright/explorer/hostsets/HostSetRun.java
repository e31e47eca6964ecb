package dev.ironwright.explorer.hostsets;

import com.google.common.base.Suppliers;
import com.google.common.collect.Iterables;

import dev.ironwright.explorer.Census;
import dev.ironwright.explorer.internal.trace.PathBuilder;
import dev.ironwright.explorer.internal.trace.PathReplayer;
import dev.ironwright.explorer.search.ClaimQuery;
import dev.ironwright.explorer.search.SearchContext;
import dev.ironwright.explorer.search.SearchFindings;
import dev.ironwright.explorer.search.SearchTotals;
import dev.ironwright.explorer.search.SetSearchTotals;
import dev.ironwright.explorer.search.WorkLimitExceededException;
import dev.ironwright.explorer.tables.Tables;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/// A search by host sets that can be interrupted and continued.
///
/// It expands a batch of centres on all workers, commits the results in the batch's order, and
/// then checks each claim on the new nodes. The nodes are thus the same for any number of workers.
public final class HostSetRun {

    private static final int MAX_BATCH_SIZE = 2048;

    /// Batches start small, so that the budget can follow the states that they find.
    private static final int MIN_BATCH_SIZE = 8;

    private final SearchContext context;
    private final Tables tables;
    private final Consumer<Runnable> runOnAllWorkers;
    private final Budget budget;
    private final Parts parts;
    private final CentreQueue queue;
    private final DeadlockCheck deadlocks;
    private final Supplier<NodeClaims> claims;
    private final List<int[]> initialStates = new ArrayList<>();
    private final PathReplayer replayer;
    private final List<Visit> unchecked = new ArrayList<>();
    private final Set<ClaimCheck> reachedGoals = new HashSet<>();
    private final Map<Integer, BigInteger> prunedByConstraint = new ConcurrentHashMap<>();
    private @Nullable LocalGraphs graphs;
    private BigInteger foundStates = BigInteger.ZERO;
    private long nodeCount;
    private volatile Census.Symbolic checked = Census.Symbolic.ofHostSets(BigInteger.ZERO, 0);

    /// @param runOnAllWorkers runs a task on each worker, and waits for all of them
    /// @param pollForAbort runs regularly, and may abort the search with an exception
    public HostSetRun(
            SearchContext context, Consumer<Runnable> runOnAllWorkers, Runnable pollForAbort) {
        this.context = context;
        this.runOnAllWorkers = runOnAllWorkers;
        tables = context.transitionTables();
        budget = new Budget(pollForAbort);
        parts = new Parts(tables, context.claimMonitor());
        queue = new CentreQueue(tables);
        deadlocks = new DeadlockCheck(context, parts, budget);
        claims =
                Suppliers.memoize(
                        () -> new NodeClaims(tables, context.claimMonitor(), parts, budget));
        replayer = new PathReplayer(context, initialStates);
    }

    /// Returns the work so far, in units of about one generated state of an explicit search.
    public long work() {
        return budget.spent();
    }

    /// Returns the number of states so far, whose claims may not all have been checked.
    public BigInteger foundStates() {
        return foundStates;
    }

    /// Returns the states and nodes whose claims have been checked. Any thread may call this.
    public Census.Symbolic checked() {
        return checked;
    }

    public SearchFindings findings() {
        return replayer.findings();
    }

    /// Returns the paths to the states that the findings refer to.
    public PathBuilder pathsToFindings() {
        return replayer.pathsToFindings();
    }

    /// Searches until no state is left or there is a finding.
    ///
    /// @param maxWork returns the total work that a number of states justifies
    /// @param minStatesToCheck the number of states below which the claims are not checked
    /// @return false if there are fewer states in all
    /// @throws WorkLimitExceededException if the work runs out, after which the search can continue
    public boolean run(ToLongFunction<BigInteger> maxWork, long minStatesToCheck) {
        budget.setLimit(maxWork.applyAsLong(foundStates));
        if (graphs == null) {
            addInitialStates();
        }
        while (!findings().hasViolationOrFailure() && !(queue.isEmpty() && unchecked.isEmpty())) {
            boolean isTrial = foundStates.doubleValue() < minStatesToCheck;
            if (isTrial && queue.isEmpty()) {
                return false;
            }
            if (!isTrial && !unchecked.isEmpty()) {
                checkClaims();
            } else {
                expandBatch(isTrial);
            }
            budget.setLimit(maxWork.applyAsLong(foundStates));
        }
        return true;
    }

    private LocalGraphs graphs() {
        return Objects.requireNonNull(graphs);
    }

    private void addInitialStates() {
        initialStates.addAll(tables.initial());
        var admitted = new ArrayList<int[]>();
        var pruned = new ArrayList<int[]>();
        replayer.checkInitialStates(admitted::add, pruned::add);
        var monitor = context.claimMonitor();
        var constraints = new Constraints(monitor, parts, admitted.getFirst());
        graphs = new LocalGraphs(tables, parts, constraints, budget, monitor.watchesSteps());
        for (var state : Iterables.concat(admitted, pruned)) {
            var sets = new LocalSet[parts.count()];
            var violated = new TreeSet<Integer>();
            for (int part = 0; part < sets.length; part++) {
                int partState = parts.stateIn(state, part);
                sets[part] = graphs.intern(new LocalSet.Builder().addState(partState));
                violated.addAll(constraints.violatedByState(part, partState));
            }
            var key = new Centre.Key(parts.centreOf(state), List.copyOf(violated));
            queue.add(new Node(queue.centreOf(key), sets, new Node.Initial()));
        }
    }

    /// @param isTrial whether the search may well be abandoned. It then uses one thread, so that the
    ///     steps that it leaves in the tables do not depend on timing.
    private void expandBatch(boolean isTrial) {
        graphs().evictIfLarge();
        var batch = queue.peek(Math.clamp(nodeCount / 8, MIN_BATCH_SIZE, MAX_BATCH_SIZE));
        var expansions =
                batch.stream()
                        .map(it -> new CentreExpansion(it, graphs(), queue::centreOf))
                        .toList();
        if (isTrial) {
            expansions.forEach(CentreExpansion::run);
        } else {
            inParallel(expansions, CentreExpansion::run);
        }
        tables.verify();
        queue.remove(batch);
        expansions.forEach(this::commit);
        expansions.stream()
                .map(it -> it.failure)
                .filter(Objects::nonNull)
                .findFirst()
                .ifPresent(this::replayFailure);
    }

    private void commit(CentreExpansion expansion) {
        var centre = expansion.centre;
        var newStates = expansion.memberCount.subtract(centre.memberCount);
        assert newStates.signum() >= 0 : "a centre has lost members";
        if (expansion.violated.isEmpty()) {
            foundStates = foundStates.add(newStates);
            nodeCount += expansion.visits.size();
        }
        expansion.violated.forEach(it -> prunedByConstraint.merge(it, newStates, BigInteger::add));
        centre.memberCount = expansion.memberCount;
        centre.nodes = List.copyOf(expansion.nodes);
        unchecked.addAll(expansion.visits);
        expansion.successors.forEach(queue::add);
    }

    private void checkClaims() {
        var checks = claims.get().checks;
        inParallel(checks, it -> it.check(unchecked));
        var deadlock = unchecked.stream().flatMap(it -> deadlocks.findIn(it).stream()).findFirst();
        int goalIndex = 0;
        for (var check : checks) {
            check.rewind();
            if (check.kind != ClaimQuery.Kind.GOAL) {
                check.suspect().ifPresent(this::replayFailure);
            } else if (check.suspect().isPresent() && reachedGoals.add(check)) {
                replayGoal(check.suspect().get(), goalIndex);
            }
            goalIndex += check.kind == ClaimQuery.Kind.GOAL ? 1 : 0;
        }
        deadlock.ifPresent(this::replayFailure);
        unchecked.clear();
        checked = Census.Symbolic.ofHostSets(foundStates, nodeCount);
    }

    private void replayFailure(Suspect suspect) {
        if (!findings().hasViolationOrFailure()) {
            requireFinding(suspect, replay(suspect));
        }
    }

    private void replayGoal(Suspect suspect, int goalIndex) {
        if (!findings().isGoalReached(goalIndex)) {
            long stateNumber = replay(suspect);
            if (!findings().isGoalReached(goalIndex)) {
                requireFinding(suspect, stateNumber);
            }
        }
    }

    /// Returns the number of the last state that was expanded.
    private long replay(Suspect suspect) {
        // A path that is cut short would lose the finding.
        budget.setLimit(Long.MAX_VALUE);
        var path = new NodePaths(graphs()).pathTo(suspect.node(), suspect.state());
        return replayer.replayPath(
                suspect.isInStep() ? path : path.subList(0, path.size() - 1), false);
    }

    private void requireFinding(Suspect suspect, long stateNumber) {
        if (!findings().hasViolationOrFailure()) {
            var mistake =
                    suspect.mistake()
                            .orElseThrow(() ->
                                    new IllegalStateException(
                                            "a result of the search by host sets did not"
                                                    + " recur when its trace was replayed"));
            findings().recordFailure(new SearchFindings.ModelFailure(mistake, stateNumber, -1));
        }
    }

    /// Waits for all workers even if the work runs out, so that none is active when the search
    /// continues.
    private <T> void inParallel(List<T> items, Consumer<T> action) {
        var nextIndex = new AtomicInteger();
        var isOutOfWork = new AtomicBoolean();
        Runnable task =
                () -> {
                    try {
                        for (int i = nextIndex.getAndIncrement();
                                i < items.size();
                                i = nextIndex.getAndIncrement()) {
                            action.accept(items.get(i));
                        }
                    } catch (WorkLimitExceededException _) {
                        isOutOfWork.set(true);
                    }
                };
        if (items.size() > 1) {
            runOnAllWorkers.accept(task);
        } else {
            task.run();
        }
        if (isOutOfWork.get()) {
            throw new WorkLimitExceededException();
        }
    }

    /// Returns the coverage, which counts each distinct input of an action once.
    public SearchTotals totals() {
        var totals = new SetSearchTotals(context);
        if (graphs != null) {
            graphs.forEachUsedRow(totals::countRow);
        }
        return totals.with(
                constraint -> prunedByConstraint.getOrDefault(constraint, BigInteger.ZERO),
                deadlocks.clockBlockedCount());
    }
}
