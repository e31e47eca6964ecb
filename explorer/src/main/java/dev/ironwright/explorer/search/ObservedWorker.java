package dev.ironwright.explorer.search;

import dev.ironwright.explorer.store.VisitedSet;
import dev.ironwright.explorer.tables.Tables;

/// A search worker that reports each new state to a [StateObserver].
public final class ObservedWorker extends SearchWorker {

    private final StateObserver observer;

    public ObservedWorker(
            StateObserver observer,
            Tables transitionTables,
            Monitor claimMonitor,
            VisitedSet visitedStates,
            SearchFindings findings,
            boolean checksDeadlock) {
        super(transitionTables, claimMonitor, visitedStates, findings, checksDeadlock);
        this.observer = observer;
    }

    @Override
    protected long storeSuccessor(int candidateIndex) {
        if (observer.isObserving()) {
            var state = successorFinder.withInternedIds(successor.state());
            if (transitionTables.packetBits().isBits(state)) {
                state = state.clone();
                transitionTables.packetBits().toIds(state);
            }
            observer.onAdmitted(candidates.fingerprints().fingerprint(candidateIndex), state);
        }
        return super.storeSuccessor(candidateIndex);
    }

    @Override
    protected void countPrunedState(int candidateIndex) {
        if (observer.isObserving()) {
            observer.onPruned(
                    candidates.fingerprints().fingerprint(candidateIndex), successor, claimMonitor);
        }
        super.countPrunedState(candidateIndex);
    }
}
