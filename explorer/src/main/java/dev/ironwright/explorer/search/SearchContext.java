package dev.ironwright.explorer.search;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.tables.Tables;

import java.util.function.DoubleConsumer;

/// The inputs that every search algorithm needs.
///
/// @param transitionTables the model's transition tables
/// @param claimMonitor checks claims on the states and transitions
/// @param plan the search options
/// @param control pauses or stops the search
/// @param listener receives progress events
/// @param stateObserver receives the states of an unreduced breadth-first search
/// @param unreducedSizeListener receives, from a small search with symmetry reduction that has
///   finished, a lower bound on the number of states without the reduction
public record SearchContext(
        Tables transitionTables,
        Monitor claimMonitor,
        Plan plan,
        Control control,
        Progress.Listener listener,
        StateObserver stateObserver,
        DoubleConsumer unreducedSizeListener) {

    /// Creates a context without an observer.
    public SearchContext(
            Tables transitionTables,
            Monitor claimMonitor,
            Plan plan,
            Control control,
            Progress.Listener listener) {
        this(transitionTables, claimMonitor, plan, control, listener, StateObserver.NONE, _ -> {});
    }

    /// Returns the context for another search of the same model.
    public SearchContext withPlan(Plan newPlan) {
        return new SearchContext(
                transitionTables,
                claimMonitor,
                newPlan,
                control,
                listener,
                stateObserver,
                unreducedSizeListener);
    }

    /// Returns this context with another listener.
    public SearchContext withListener(Progress.Listener newListener) {
        return new SearchContext(
                transitionTables,
                claimMonitor,
                plan,
                control,
                newListener,
                stateObserver,
                unreducedSizeListener);
    }

    /// Returns an empty collector for the findings of a search.
    public SearchFindings newFindings() {
        return new SearchFindings(claimMonitor.goalNames().size(), plan.keepsGoing());
    }
}
