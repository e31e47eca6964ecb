package dev.ironwright.explorer.search;

import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;

import java.util.stream.Collectors;

/// Evaluates constraints, invariants and goals on the initial states. A [Worker] does the same
/// for all other states.
public record InitialStateFilter(
        Tables tables, Monitor monitor, Findings findings, RowCounts rowCounts) {

    /// Returns true if an initial state satisfies all constraints. Invariants are still checked
    /// in a pruned state.
    ///
    /// @param index the state's index among the initial states
    public boolean admits(int[] state, int index) {
        var arrival = Arrival.at(state);
        if (monitor.admits(arrival)) {
            return true;
        }
        rowCounts.countPruned(arrival, monitor);
        violation(arrival, Findings.initial(index));
        return false;
    }

    /// Checks invariants and goals in an admitted initial state.
    public void check(int[] state, long number) {
        try {
            var arrival = Arrival.at(state);
            violation(arrival, number);
            findings.goals(monitor.goals(arrival), number);
        } catch (MistakeException e) {
            findings.failed(new Findings.Failure(e.mistake(), number, -1));
        }
    }

    private void violation(Arrival arrival, long number) {
        int claim = monitor.violation(arrival);
        if (claim != Monitor.NONE) {
            findings.broken(claim, monitor, arrival, number, -1);
        }
    }

    /// Rejects a search without initial states, in which every invariant would hold vacuously.
    ///
    /// @throws MistakeException if `states` is 0
    public void require(long states) {
        if (states == 0) {
            throw none(tables, monitor);
        }
    }

    /// Returns the error for constraints that prune every initial state.
    public static MistakeException none(Tables tables, Monitor monitor) {
        var initial = tables.initial();
        var claims = tables.instance().model().claims();
        var constraints =
                monitor.constraints().stream()
                        .filter(constraint ->
                                initial.stream()
                                        .anyMatch(s -> monitor.breaks(constraint, Arrival.at(s))))
                        .map(claims::get)
                        .toList();
        var names = constraints.stream().map(each -> each.name()).collect(Collectors.joining(", "));
        var site = Mistake.Site.of(constraints.getFirst().record(), "holds");
        return new Mistake(
                        Mistake.Kind.NO_INITIAL_STATE,
                        site,
                        tables.beginsElsewhere()
                                ? "there is nothing to explore, because the start state"
                                        + " is pruned by the constraint "
                                        + names
                                : "there is nothing to explore,"
                                        + (" because the constraint %s prunes every"
                                                        + " initial state (%d in total)")
                                                .formatted(names, initial.size()),
                        "A constraint must be true in the states to explore. Check"
                                + " whether its condition is inverted or too strict.")
                .asException();
    }
}
