package dev.ironwright.explorer.search;

/// Receives the new states that a search worker discovers.
public interface StateSink {

    /// Returns true on the first visit to a state. Depth-limited searches can revisit states.
    default boolean isFirstVisit(long fingerprint) {
        return true;
    }

    /// Adds a state and returns its number.
    long add(long fingerprint, long sleepSet, int[] state, int slotsInUse);

    /// Records the predecessor of the most recently added state.
    ///
    /// @param predecessorNumber the predecessor's number
    /// @param transitionIndex the index of the transition among those of the predecessor
    void recordPredecessor(long predecessorNumber, int transitionIndex);
}
