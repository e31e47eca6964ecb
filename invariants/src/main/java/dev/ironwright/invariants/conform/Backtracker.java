package dev.ironwright.invariants.conform;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// The open choices of a bounded depth-first search, and the states known to be dead ends.
final class Backtracker {

    /// Older choices are abandoned, to bound memory on long logs.
    private static final int MAX_UNDO_ENTRIES = 1_000_000;

    private record Choice(long undoPosition, long depth, Iterator<Runnable> alternatives) {}

    private final UndoLog undoLog;
    private final Supplier<Object> snapshot;
    private final Deque<Choice> choices = new ArrayDeque<>();
    private final Map<Long, Set<Object>> deadEndsByDepth = new HashMap<>();
    private boolean hasAbandonedChoice;
    private boolean isRestricted;

    /// @param snapshot returns a value that determines how the search can continue
    Backtracker(UndoLog undoLog, Supplier<Object> snapshot) {
        this.undoLog = undoLog;
        this.snapshot = snapshot;
    }

    /// Runs the first alternative, and keeps the others for [#backtrack].
    void choose(long depth, Iterator<Runnable> alternatives) {
        var first = alternatives.next();
        if (alternatives.hasNext()) {
            choices.add(new Choice(undoLog.position(), depth, alternatives));
        }
        first.run();
        while (hasChoices()
                && undoLog.position() - choices.getFirst().undoPosition > MAX_UNDO_ENTRIES) {
            hasAbandonedChoice |= choices.removeFirst().alternatives.hasNext() || isRestricted;
        }
        undoLog.discardBefore(hasChoices() ? choices.getFirst().undoPosition : undoLog.position());
    }

    /// Runs the latest untried alternative in its original state. Returns false if there is none.
    ///
    /// @param isPruned whether the search must not continue from the current state, for a reason
    ///   that its snapshot does not include
    boolean backtrack(BooleanSupplier isPruned) {
        while (hasChoices()) {
            var choice = choices.getLast();
            undoLog.revertTo(choice.undoPosition);
            if (isPruned.getAsBoolean()) {
                choices.removeLast();
                continue;
            }
            if (choice.alternatives.hasNext()) {
                choice.alternatives.next().run();
                return true;
            }
            deadEndsByDepth.computeIfAbsent(choice.depth, _ -> new HashSet<>()).add(snapshot.get());
            choices.removeLast();
        }
        return false;
    }

    /// Returns to the state before the oldest open choice, and forgets all choices and dead ends.
    ///
    /// @param restricts whether the new search omits executions, so that its failures are not final
    void restart(boolean restricts) {
        if (hasChoices()) {
            undoLog.revertTo(choices.getFirst().undoPosition);
        }
        choices.clear();
        deadEndsByDepth.clear();
        isRestricted = restricts;
    }

    boolean isKnownDeadEnd(long depth) {
        var deadEnds = deadEndsByDepth.get(depth);
        return deadEnds != null && deadEnds.contains(snapshot.get());
    }

    boolean hasChoices() {
        return !choices.isEmpty();
    }

    boolean hasAbandonedChoice() {
        return hasAbandonedChoice;
    }
}
