package dev.ironwright.explorer.hostsets;

import dev.ironwright.explorer.search.ClaimQuery;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.search.SearchContext;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.model.MistakeException;

import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Looks for deadlocks among the members in which every part is stuck.
final class DeadlockCheck {

    private static final int WORK_PER_MEMBER = 8;

    private final Tables tables;
    private final Monitor monitor;
    private final Parts parts;
    private final Budget budget;
    private final boolean isNeeded;
    private final Set<IdVector> clockBlockedStates = ConcurrentHashMap.newKeySet();

    DeadlockCheck(SearchContext context, Parts parts, Budget budget) {
        tables = context.transitionTables();
        monitor = context.claimMonitor();
        this.parts = parts;
        this.budget = budget;
        isNeeded =
                context.plan().deadlock()
                        && !(tables.instance().setup().allowsStopping()
                                && monitor.queries(ClaimQuery.Kind.FINAL).isEmpty());
    }

    /// Returns the number of states that only the clock bound blocks.
    long clockBlockedCount() {
        return clockBlockedStates.size();
    }

    Optional<Suspect> findIn(Visit visit) {
        var stuck = visit.stuck();
        if (!isNeeded || stuck == null) {
            return Optional.empty();
        }
        var state = parts.firstMember(visit.node().centre().vector(), stuck);
        try {
            return findFrom(0, stuck, state)
                    ? Optional.of(new Suspect(visit.node(), state, true, Optional.empty()))
                    : Optional.empty();
        } catch (MistakeException e) {
            return Optional.of(new Suspect(visit.node(), state, true, Optional.of(e.mistake())));
        }
    }

    /// Varies the state from one part on, and returns true as soon as it is a deadlock.
    private boolean findFrom(int part, LocalSet[] stuck, int[] state) {
        if (part == stuck.length) {
            budget.spend(WORK_PER_MEMBER);
            return isDeadlock(state);
        }
        for (int i = 0; i < stuck[part].size(); i++) {
            parts.write(state, part, stuck[part].stateAt(i));
            if (findFrom(part + 1, stuck, state)) {
                return true;
            }
        }
        return false;
    }

    private boolean isDeadlock(int[] state) {
        if (monitor.isFinal(state)) {
            return false;
        }
        if (tables.hasEnvironment() && tables.waitsForClocks(state)) {
            clockBlockedStates.add(new IdVector(state));
            return false;
        }
        return true;
    }
}
