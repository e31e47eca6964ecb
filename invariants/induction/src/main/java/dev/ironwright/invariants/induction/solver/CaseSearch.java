package dev.ironwright.invariants.induction.solver;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.invariants.induction.encoding.Assumptions;
import dev.ironwright.invariants.induction.encoding.Exclusion;
import dev.ironwright.invariants.induction.encoding.PartialState;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Batches the candidate counterexamples of one proof obligation into constraint problems, and
/// solves them until one is satisfiable.
public final class CaseSearch implements CaseFinder.Receiver {

    /// So many cases are one table.
    private static final int CASES = 2_000;

    private final Assumptions conjunction;
    private final Completer completer;
    private final TimeBudget budget;
    private final Map<Key, Map<PartialState, Case>> gathered = new LinkedHashMap<>();
    private int waiting;
    private long cases;
    private long problems;
    private boolean undecided;
    private Optional<Result> found = Optional.empty();

    /// Groups the candidate counterexamples that can share one constraint problem.
    private record Key(ImmutableIntArray slots, Exclusion without) {}

    /// A state that refutes a proof obligation, and the values and packets that it must not
    /// contain.
    public record Result(Completion.Found state, Exclusion without) {}

    public CaseSearch(Assumptions conjunction, Completer completer, TimeBudget budget) {
        this.conjunction = conjunction;
        this.completer = completer;
        this.budget = budget;
    }

    @Override
    public boolean isDone() {
        return found.isPresent() || budget.isOver();
    }

    @Override
    public void accept(Case each, Exclusion exclusion) {
        cases++;
        if (isDone()
                || !exclusion.allows(each.before())
                || conjunction.contradicts(each.before())) {
            return;
        }
        var key = new Key(each.before().slots(), exclusion);
        var known =
                gathered.computeIfAbsent(key, _ -> new LinkedHashMap<>())
                        .putIfAbsent(each.before(), each);
        if (known == null && ++waiting >= CASES) {
            solve();
        }
    }

    private void solve() {
        gathered.forEach((key, all) -> {
            if (!isDone()) {
                solve(key, List.copyOf(all.values()));
            }
        });
        gathered.clear();
        waiting = 0;
    }

    private void solve(Key key, List<Case> all) {
        problems++;
        switch (completer.complete(all, key.without, budget.forOne())) {
            case Completion.Found state -> found = Optional.of(new Result(state, key.without));
            case Completion.None _ -> {}
            case Completion.Unknown _ -> undecided = true;
        }
    }

    /// Solves what is left.
    public void end() {
        solve();
    }

    /// The state that was found, if any.
    public Optional<Result> found() {
        return found;
    }

    /// True when nothing was found and not everything was looked at.
    public boolean isUndecided() {
        return found.isEmpty() && (undecided || budget.isOver());
    }

    public long cases() {
        return cases;
    }

    public long problems() {
        return problems;
    }
}
