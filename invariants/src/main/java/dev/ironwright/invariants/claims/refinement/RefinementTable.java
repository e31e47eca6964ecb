package dev.ironwright.invariants.claims.refinement;

import com.google.common.base.Suppliers;

import dev.ironwright.explorer.AbstractRun;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.equivalence.StateEquivalence;
import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.search.Stepper;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Equivariance.Exchange;
import dev.ironwright.explorer.tables.SlotValues;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.CacheAudit;
import dev.ironwright.invariants.claims.ClaimCache;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.model.ClaimType;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Checks protocol steps against the specification of one refinement.
///
/// A step is allowed if it leaves the abstract state unchanged, or if the specification can
/// make the same change within [Refinement#steps] steps. Results are cached by pairs of the
/// ids of [CachedAbstraction].
public final class RefinementTable {

    private static final int HOLDS = 0;
    private static final int VIOLATED = 1;

    /// The maximum number of allowed steps listed in a report.
    private static final int MAX_REPORTED_STEPS = 5;

    /// The estimated cost of auditing one step, in evaluations of a tuple.
    public static final int AUDIT_COST = 16;

    private final Tables tables;
    private final CachedAbstraction abstraction;

    private final boolean cachesResults;
    private final CacheAudit audit;

    /// The uncached table with which results are compared. Created on the first audit.
    private final Supplier<RefinementTable> uncachedTable;

    private final PairMap stepResults = new PairMap();
    private final Map<SuccessorKey, Map<Object, Action<?>>> successors = new HashMap<>();
    private final Map<BoundedSpecification, Stepper> steppers = new HashMap<>();
    private Consumer<int[]> onInitialState = _ -> {};
    private BiConsumer<int[], int[]> onStepChecked = (_, _) -> {};

    private record SuccessorKey(BoundedSpecification specification, Object abstractState) {}

    public RefinementTable(Tables tables, Abstractions abstractions, ClaimType type) {
        this.tables = tables;
        abstraction = abstractions.of(type);
        cachesResults = abstractions.settings().uses(ClaimCache.REFINEMENTS);
        audit = new CacheAudit(abstractions.settings());
        uncachedTable =
                Suppliers.memoize(() -> new RefinementTable(tables, abstractions.uncached(), type));
    }

    public long evaluations() {
        return stepResults.size() + abstraction.evaluations();
    }

    /// Instantiates the refinement's record with the values of a state.
    public Refinement<?> claim(int[] state) {
        return abstraction.refinement(state, tables);
    }

    /// Returns an id for the abstraction's inputs in a state.
    public int view(int[] state) {
        return abstraction.view(state);
    }

    /// Starts recording evaluations, and returns a task that checks them for symmetry.
    public Runnable symmetryCheck(List<Exchange> exchanges) {
        var symmetryCheck = new RefinementSymmetryCheck(tables, this, abstraction, exchanges);
        abstraction.onComputed(symmetryCheck::recordState);
        onStepChecked = symmetryCheck::recordStep;
        onInitialState = symmetryCheck::recordInitial;
        return symmetryCheck;
    }

    /// Returns true if the state maps to an initial state of the specification.
    public boolean checkInitial(int[] state) {
        onInitialState.accept(state.clone());
        return mapsToInitial(state);
    }

    boolean mapsToInitial(int[] state) {
        int id = abstraction.idOf(state);
        synchronized (tables) {
            return initialAbstractStates(state).contains(abstraction.value(id));
        }
    }

    /// Returns true if every refinement allows the step.
    public static boolean allAllow(RefinementTable[] refinements, Arrival step) {
        for (var refinement : refinements) {
            if (!refinement.allows(step)) {
                return false;
            }
        }
        return true;
    }

    /// Returns true if the step maps to stuttering or to steps of the specification.
    public boolean allows(Arrival step) {
        return allows(step, tables);
    }

    /// Like [#allows(Arrival)], for states that may have temporary ids.
    public boolean allows(Arrival step, SlotValues decoder) {
        boolean isAllowed = checkStep(step, decoder);
        assert !audit.isDue() || confirms(isAllowed, step, decoder) : CacheAudit.MISMATCH;
        return isAllowed;
    }

    /// Returns true if a cached result for a step equals the result of uncached evaluation.
    public boolean confirms(boolean isAllowed, Arrival step, SlotValues decoder) {
        var before = step.before();
        if (before == null || !changesInputs(step)) {
            return isAllowed;
        }
        audit.countEvaluations(AUDIT_COST);
        return CacheAudit.agrees(
                isAllowed,
                () -> uncachedTable.get().allows(before, step.state(), decoder),
                List.of(abstraction.evaluator()));
    }

    private boolean checkStep(Arrival step, SlotValues decoder) {
        var before = step.before();
        return before == null
                || tables.optimizations().enabled() && !changesInputs(step)
                || allows(
                        abstraction.idBefore(step, decoder),
                        abstraction.idAfter(step, decoder),
                        before,
                        step.state(),
                        decoder);
    }

    private boolean changesInputs(Arrival step) {
        for (int i = 0; i < step.changes(); i++) {
            if (abstraction.reads(step.changed(i))) {
                return true;
            }
        }
        return false;
    }

    public boolean allows(int[] before, int[] after) {
        return allows(abstraction.idOf(before), abstraction.idOf(after), before, after, tables);
    }

    private boolean allows(int[] before, int[] after, SlotValues decoder) {
        return allows(
                abstraction.idOf(before, decoder),
                abstraction.idOf(after, decoder),
                before,
                after,
                decoder);
    }

    private boolean allows(int from, int to, int[] before, int[] after, SlotValues decoder) {
        if (from == to) {
            return true;
        }
        if (!cachesResults) {
            synchronized (tables) {
                successors.clear();
                return shortestPath(from, to, before, decoder).isPresent();
            }
        }
        int cached = stepResults.get(from, to);
        return (cached == PairMap.ABSENT ? checkAndCache(from, to, before, after, decoder) : cached)
                == HOLDS;
    }

    private int checkAndCache(int from, int to, int[] before, int[] after, SlotValues decoder) {
        synchronized (tables) {
            int cached = stepResults.get(from, to);
            if (cached == PairMap.ABSENT) {
                cached = shortestPath(from, to, before, decoder).isPresent() ? HOLDS : VIOLATED;
                stepResults.put(from, to, cached);
                onStepChecked.accept(before.clone(), after.clone());
            }
            return cached;
        }
    }

    /// Returns a shortest sequence of specification actions from one abstract state to
    /// another, or empty if there is none within the refinement's step limit.
    ///
    /// @param before the protocol state whose abstraction has the id `fromId`
    private Optional<List<Action<?>>> shortestPath(
            int fromId, int toId, int[] before, SlotValues decoder) {
        assert Thread.holdsLock(tables);
        var from = abstraction.value(fromId);
        var to = abstraction.value(toId);
        if (from.equals(to)) {
            return Optional.of(List.of());
        }
        var allowedSteps = abstraction.allowedSteps(fromId, before, decoder);
        Map<Object, List<Action<?>>> level = Map.of(from, List.of());
        for (int step = 0; step < allowedSteps.maxSteps() && !level.isEmpty(); step++) {
            var next = new LinkedHashMap<Object, List<Action<?>>>();
            level.forEach((abstractState, prefix) ->
                    successors(abstractState, allowedSteps.specification())
                            .forEach((after, action) ->
                                    next.putIfAbsent(after, append(prefix, action))));
            if (next.containsKey(to)) {
                return Optional.of(next.get(to));
            }
            level = next;
        }
        return Optional.empty();
    }

    private static List<Action<?>> append(List<Action<?>> prefix, Action<?> action) {
        var extendedPath = new ArrayList<>(prefix);
        extendedPath.add(action);
        return List.copyOf(extendedPath);
    }

    private Map<Object, Action<?>> successors(
            Object abstractState, BoundedSpecification specification) {
        var key = new SuccessorKey(specification, StateEquivalence.STRICT.wrap(abstractState));
        var cachedSuccessors = successors.get(key);
        if (cachedSuccessors != null) {
            return cachedSuccessors;
        }
        tables.invoker().abortIfRequested();
        var actionsBySuccessor = new LinkedHashMap<Object, Action<?>>();
        for (var transition : stepper(specification).successors(asState(abstractState))) {
            if (transition.step() instanceof Step.Shared(var action)) {
                actionsBySuccessor.putIfAbsent(transition.after().shared().orElseThrow(), action);
            }
        }
        successors.put(key, actionsBySuccessor);
        return actionsBySuccessor;
    }

    private static GlobalState asState(Object value) {
        return new GlobalState(List.of(), List.of(), Optional.of(value), Optional.empty());
    }

    private List<Object> initialAbstractStates(int[] state) {
        return stepper(specification(state)).initial().stream()
                .map(each -> each.shared().orElseThrow())
                .toList();
    }

    private BoundedSpecification specification(int[] state) {
        return BoundedSpecification.of(abstraction.evaluator(), claim(state));
    }

    private Stepper stepper(BoundedSpecification specification) {
        assert Thread.holdsLock(tables);
        return steppers.computeIfAbsent(specification, BoundedSpecification::newStepper);
    }

    /// Maps a counterexample to the specification's states and steps.
    public AbstractRun abstractRun(List<int[]> states) {
        synchronized (tables) {
            var ids = states.stream().map(abstraction::idOf).toList();
            var values = ids.stream().<Object>map(abstraction::value).toList();
            var steps = new ArrayList<List<Action<?>>>();
            for (int i = 0; i + 2 < values.size(); i++) {
                steps.add(
                        shortestPath(ids.get(i), ids.get(i + 1), states.get(i), tables)
                                .orElse(List.of()));
            }
            var lastSource = states.get(Math.max(0, states.size() - 2));
            return new AbstractRun(values, steps, closestAttempts(values, lastSource));
        }
    }

    /// @param state the state before the last step, or the only state
    private List<AbstractRun.Attempt> closestAttempts(List<Object> values, int[] state) {
        var actualState = values.getLast();
        var attempts = new ArrayList<AbstractRun.Attempt>();
        if (values.size() == 1) {
            initialAbstractStates(state)
                    .forEach(it -> attempts.add(attempt(List.of(), it, actualState)));
        } else {
            var before = values.get(values.size() - 2);
            attempts.add(attempt(List.of(), before, actualState));
            successors(before, specification(state))
                    .forEach((after, action) ->
                            attempts.add(attempt(List.of(action), after, actualState)));
        }
        return attempts.stream()
                .sorted(Comparator.comparingInt(each -> each.differences().size()))
                .limit(MAX_REPORTED_STEPS)
                .toList();
    }

    private static AbstractRun.Attempt attempt(
            List<Action<?>> actions, Object after, Object actualState) {
        return new AbstractRun.Attempt(
                actions, after, FieldDifferences.between(after, actualState));
    }
}
