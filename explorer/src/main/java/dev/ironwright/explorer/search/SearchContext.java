package dev.ironwright.explorer.search;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.tables.Tables;

/// The inputs that every search algorithm needs.
///
/// @param tables the model's transition tables
/// @param monitor checks claims on the states and transitions
/// @param plan the search options
/// @param control pauses or stops the search
/// @param listener receives progress events
public record SearchContext(
        Tables tables, Monitor monitor, Plan plan, Control control, Progress.Listener listener) {

    /// Returns the context for another search of the same model.
    public SearchContext withPlan(Plan newPlan) {
        return new SearchContext(tables, monitor, newPlan, control, listener);
    }

    /// Returns an empty collector for the findings of a search.
    public Findings newFindings() {
        return new Findings(monitor.goalNames().size(), plan.keepsGoing());
    }
}
