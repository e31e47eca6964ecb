package dev.ironwright.explorer.search;

import dev.ironwright.explorer.tables.Arrival;

/// Receives each new successor state of an explicit search, from all workers at once. Initial
/// states are not reported. A search that restarts reports its states again.
public interface StateObserver {

    /// Ignores all states.
    StateObserver NONE =
            new StateObserver() {
                @Override
                public boolean isObserving() {
                    return false;
                }

                @Override
                public void onAdmitted(long fingerprint, int[] state) {}

                @Override
                public void onPruned(long fingerprint, Arrival state, Monitor monitor) {}
            };

    /// Returns false once the observer needs no further states.
    boolean isObserving();

    /// Receives a state that satisfies all constraints.
    ///
    /// @param state the ids that the tables use; valid only during the call
    void onAdmitted(long fingerprint, int[] state);

    /// Receives a state that violates a constraint.
    ///
    /// @param monitor a monitor that can evaluate the constraints in this state
    void onPruned(long fingerprint, Arrival state, Monitor monitor);
}
