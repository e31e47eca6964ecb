package dev.ironwright.invariants;

import com.google.errorprone.annotations.CheckReturnValue;

import dev.ironwright.explorer.Census;
import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Forecast;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Shares;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.analysis.DistinctValueCounter;
import dev.ironwright.explorer.internal.algorithm.Explorer;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.estimate.StateCountFactors;
import dev.ironwright.invariants.estimate.UnboundedFieldDetector;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// An estimate of the size of a protocol's state space, and of how much each variable
/// contributes to it.
///
/// @param census the state counts of the search
/// @param complete whether the search visited all reachable states
/// @param forecast the extrapolated total of an incomplete search, if one can be computed
/// @param shares the value counts for each part of the state
/// @param contributions the factor by which each part multiplies the state count, largest first
/// @param unmentioned the fields, message types and bounds that no claim references; empty if
///   the bytecode is unavailable
public record Estimate(
        Census census,
        boolean complete,
        Optional<Forecast> forecast,
        Shares shares,
        List<Contribution> contributions,
        Optional<List<String>> unmentioned) {

    /// The factor by which one field or message type multiplies the number of states.
    ///
    /// @param part a name such as `Acceptor.vote` or `Promise packets`
    /// @param factor the number of visited states, divided by the number that remain distinct
    ///   when this part is ignored
    public record Contribution(String part, double factor) {}

    /// A search monitor that passes every visited state to [StateCountFactors].
    private record CountingMonitor(Monitor claims, StateCountFactors stateCountFactors)
            implements Constrained {

        @Override
        public long goals(Arrival state) {
            stateCountFactors.countState(state.state());
            return 0;
        }
    }

    public Estimate {
        contributions = List.copyOf(contributions);
    }

    /// Explores up to the limits of the plan, without checking claims, and returns the
    /// estimate.
    ///
    /// @throws MistakeException if there is no initial state
    @CheckReturnValue
    public static Estimate of(
            Instance instance, Plan searchPlan, Control control, Progress.Listener listener) {
        var transitionTables = new Tables(instance.claiming(List.of()));
        var countingPlan =
                searchPlan
                        .withDeadlock(false)
                        .withSymmetry(Plan.Symmetry.OFF)
                        .withPartialOrder(Plan.PartialOrder.OFF);
        var stateCountFactors = new StateCountFactors(transitionTables);
        var countingMonitor = new CountingMonitor(Monitors.of(transitionTables), stateCountFactors);
        var report =
                UnboundedFieldDetector.addForecast(
                        Explorer.explore(
                                transitionTables,
                                countingMonitor,
                                countingPlan,
                                control,
                                listener));
        if (report.verdict() instanceof Verdict.Failed(var modelError, var _)
                && modelError.kind() == Mistake.Kind.NO_INITIAL_STATE) {
            throw modelError.asException();
        }
        return new Estimate(
                report.census(),
                report.verdict() instanceof Verdict.Holds,
                report.remarks().forecast(),
                DistinctValueCounter.countDistinctValues(transitionTables),
                sortedContributions(stateCountFactors),
                Mentions.unmentioned(instance));
    }

    private static List<Contribution> sortedContributions(StateCountFactors stateCountFactors) {
        return stateCountFactors.factorsByField().entrySet().stream()
                .map(factorEntry -> new Contribution(factorEntry.getKey(), factorEntry.getValue()))
                .sorted(
                        Comparator.comparingDouble(Contribution::factor)
                                .reversed()
                                .thenComparing(Contribution::part))
                .toList();
    }

    /// Returns the exact or extrapolated number of states, or infinity if there is no forecast.
    public double states() {
        return complete
                ? census.distinct()
                : forecast.map(Forecast::states).orElse(Double.POSITIVE_INFINITY);
    }
}
