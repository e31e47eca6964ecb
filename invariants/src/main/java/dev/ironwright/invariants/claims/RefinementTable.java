package dev.ironwright.invariants.claims;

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
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.model.Model;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// Checks protocol steps against the specification of one refinement.
///
/// A step is allowed if it leaves the abstract state unchanged, or if the specification can
/// make the same change within [Refinement#steps] steps. Results are cached by pair of abstract
/// states.
final class RefinementTable {

    private static final int HOLDS = 0;
    private static final int VIOLATED = 1;

    /// The maximum number of allowed steps listed in a report.
    private static final int SHOWN = 5;

    private final Tables tables;
    private final Abstraction abstraction;
    private final PairMap verdicts = new PairMap();
    private final Map<Object, Map<Object, Action<?>>> successors = new HashMap<>();
    private @Nullable Stepper specification;
    private Consumer<int[]> onInitialState = _ -> {};
    private BiConsumer<int[], int[]> onStepChecked = (_, _) -> {};

    RefinementTable(Tables tables, Abstraction abstraction) {
        this.tables = tables;
        this.abstraction = abstraction;
    }

    long evaluations() {
        return verdicts.size() + abstraction.evaluations();
    }

    /// Instantiates the refinement's record with the values of a state.
    Refinement<?> claim(int[] state) {
        return abstraction.refinement(state, tables);
    }

    /// Returns an id for the abstraction's inputs in a state.
    int view(int[] state) {
        return abstraction.view(state);
    }

    /// Starts recording evaluations, and returns a task that checks them for symmetry.
    Runnable symmetryCheck(List<Exchange> exchanges) {
        var symmetryCheck = new RefinementSymmetryCheck(tables, this, abstraction, exchanges);
        abstraction.onComputed(symmetryCheck::read);
        onStepChecked = symmetryCheck::recordStep;
        onInitialState = symmetryCheck::recordInitial;
        return symmetryCheck;
    }

    /// Returns true if the state maps to an initial state of the specification.
    boolean checkInitial(int[] state) {
        onInitialState.accept(state.clone());
        return mapsToInitial(state);
    }

    boolean mapsToInitial(int[] state) {
        int id = abstraction.of(state);
        synchronized (tables) {
            return initial(claim(state)).contains(abstraction.value(id));
        }
    }

    /// Returns true if every refinement allows the step.
    static boolean allAllow(RefinementTable[] all, Arrival step) {
        for (var refinement : all) {
            if (!refinement.allows(step)) {
                return false;
            }
        }
        return true;
    }

    /// Returns true if the step maps to stuttering or to steps of the specification.
    boolean allows(Arrival step) {
        return allows(step, tables);
    }

    /// Like [#allows(Arrival)], for states that may have temporary ids.
    boolean allows(Arrival step, SlotValues decoder) {
        var before = step.before();
        return before == null
                || tables.optimizations().enabled() && !touched(step)
                || allows(
                        abstraction.before(step, decoder),
                        abstraction.after(step, decoder),
                        before,
                        step.state(),
                        decoder);
    }

    private boolean touched(Arrival step) {
        for (int i = 0; i < step.changes(); i++) {
            if (abstraction.reads(step.changed(i))) {
                return true;
            }
        }
        return false;
    }

    boolean allows(int[] before, int[] after) {
        return allows(abstraction.of(before), abstraction.of(after), before, after, tables);
    }

    private boolean allows(int from, int to, int[] before, int[] after, SlotValues decoder) {
        if (from == to) {
            return true;
        }
        if (!tables.optimizations().enabled()) {
            synchronized (tables) {
                successors.clear();
                return shortestPath(abstraction.value(from), abstraction.value(to), claim(before))
                        .isPresent();
            }
        }
        int known = verdicts.get(from, to);
        return (known == PairMap.ABSENT ? checkAndCache(from, to, before, after, decoder) : known)
                == HOLDS;
    }

    private int checkAndCache(int from, int to, int[] before, int[] after, SlotValues decoder) {
        synchronized (tables) {
            int known = verdicts.get(from, to);
            if (known == PairMap.ABSENT) {
                var claim = abstraction.refinement(before, decoder);
                var shortestPath =
                        shortestPath(abstraction.value(from), abstraction.value(to), claim);
                known = shortestPath.isPresent() ? HOLDS : VIOLATED;
                verdicts.put(from, to, known);
                onStepChecked.accept(before.clone(), after.clone());
            }
            return known;
        }
    }

    /// Returns a shortest path between two specification states. Callers must hold the lock.
    ///
    /// @param claim the refinement, instantiated in any protocol state
    private Optional<List<Action<?>>> shortestPath(Object from, Object to, Refinement<?> claim) {
        if (from.equals(to)) {
            return Optional.of(List.of());
        }
        Map<Object, List<Action<?>>> level = Map.of(from, List.of());
        for (int step = 0; step < claim.steps(); step++) {
            var next = new LinkedHashMap<Object, List<Action<?>>>();
            level.forEach((at, sofar) ->
                    successors(at, claim)
                            .forEach((after, action) ->
                                    next.putIfAbsent(after, then(sofar, action))));
            if (next.containsKey(to)) {
                return Optional.of(next.get(to));
            }
            level = next;
        }
        return Optional.empty();
    }

    private static List<Action<?>> then(List<Action<?>> sofar, Action<?> action) {
        var longer = new ArrayList<>(sofar);
        longer.add(action);
        return List.copyOf(longer);
    }

    private Map<Object, Action<?>> successors(Object at, Refinement<?> claim) {
        var key = StateEquivalence.STRICT.wrap(at);
        var known = successors.get(key);
        if (known != null) {
            return known;
        }
        var found = new LinkedHashMap<Object, Action<?>>();
        for (var transition : specification(claim).successors(asState(at))) {
            if (transition.step() instanceof Step.Shared(var action)) {
                found.putIfAbsent(transition.after().shared().orElseThrow(), action);
            }
        }
        successors.put(key, found);
        return found;
    }

    private static GlobalState asState(Object value) {
        return new GlobalState(List.of(), List.of(), Optional.of(value), Optional.empty());
    }

    private List<Object> initial(Refinement<?> claim) {
        return specification(claim).initial().stream()
                .map(each -> each.shared().orElseThrow())
                .toList();
    }

    private Stepper specification(Refinement<?> claim) {
        if (specification == null) {
            var specified = claim.specification();
            var model =
                    Model.of(specified.specification().getClass()).using(specified.specification());
            specification = new Stepper(model.within(specified.bounds()));
        }
        return specification;
    }

    /// Maps a counterexample to the specification's states and steps.
    AbstractRun run(List<int[]> states) {
        synchronized (tables) {
            var values =
                    states.stream().map(abstraction::of).<Object>map(abstraction::value).toList();
            var steps = new ArrayList<List<Action<?>>>();
            for (int i = 0; i + 2 < values.size(); i++) {
                steps.add(
                        shortestPath(values.get(i), values.get(i + 1), claim(states.get(i)))
                                .orElse(List.of()));
            }
            return new AbstractRun(values, steps, nearest(values, states.getLast()));
        }
    }

    private List<AbstractRun.Attempt> nearest(List<Object> values, int[] state) {
        var found = values.getLast();
        var attempts = new ArrayList<AbstractRun.Attempt>();
        if (values.size() == 1) {
            initial(claim(state)).forEach(it -> attempts.add(attempt(List.of(), it, found)));
        } else {
            var before = values.get(values.size() - 2);
            attempts.add(attempt(List.of(), before, found));
            successors(before, claim(state))
                    .forEach((after, action) ->
                            attempts.add(attempt(List.of(action), after, found)));
        }
        return attempts.stream()
                .sorted(Comparator.comparingInt(each -> each.differences().size()))
                .limit(SHOWN)
                .toList();
    }

    private static AbstractRun.Attempt attempt(
            List<Action<?>> actions, Object after, Object found) {
        return new AbstractRun.Attempt(actions, after, FieldDifferences.between(after, found));
    }
}
