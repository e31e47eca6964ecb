package dev.ironwright.workbench.explore.tree;

import dev.ironwright.reports.intervention.UserInterventions;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// Holds the window's interactive explorations and their shared undo history of steps, jumps,
/// removals and switches between explorations.
public final class ExplorationHistory {

    /// An exploration and a position in its tree.
    public record Location(ExplorationSession session, ExplorationNode node) {
        private boolean hasSameNode(Location otherLocation) {
            return node == otherLocation.node;
        }
    }

    /// A change to an exploration other than a move.
    public interface UndoableEdit {
        void undo();

        void redo();
    }

    private record HistoryEntry(
            Location origin, Location destination, Optional<UndoableEdit> edit) {
        private boolean isSingleStep() {
            var parentNode = destination.node().parent();
            return edit.isEmpty() && parentNode.filter(it -> it == origin.node()).isPresent();
        }
    }

    private final Deque<HistoryEntry> undoStack = new ArrayDeque<>();
    private final Deque<HistoryEntry> redoStack = new ArrayDeque<>();
    private final List<ExplorationSession> sessions = new ArrayList<>();
    private Optional<Location> currentLocation = Optional.empty();
    private Optional<Location> previousExplorationLocation = Optional.empty();

    /// Records a move in the undo history. Stepping back counts as undoing the last step.
    public void recordMove(Location location) {
        var previousLocation = currentLocation.filter(it -> !it.hasSameNode(location));
        currentLocation = Optional.of(location);
        previousExplorationLocation =
                previousLocation.filter(it ->
                        !it.session().hasSameTree(location.session())
                                && isWorthKeeping(it.session()));
        if (sessions.stream().noneMatch(location.session()::hasSameTree)) {
            sessions.add(location.session());
        }
        sessions.removeIf(retainedSession ->
                !retainedSession.hasSameTree(location.session())
                        && !isWorthKeeping(retainedSession));
        previousLocation.ifPresent(origin -> {
            if (revertsLastStep(undoStack, origin, location)) {
                redoStack.push(undoStack.pop());
            } else if (repeatsLastStep(redoStack, origin, location)) {
                undoStack.push(redoStack.pop());
            } else {
                undoStack.push(new HistoryEntry(origin, location, Optional.empty()));
                redoStack.clear();
            }
        });
    }

    /// Returns true if the most recent change was a single step, and moving from `origin` to
    /// `destination` takes that step back.
    private static boolean revertsLastStep(
            Deque<HistoryEntry> changes, Location origin, Location destination) {
        return changes.stream()
                .limit(1)
                .anyMatch(lastChange ->
                        lastChange.isSingleStep()
                                && lastChange.origin().hasSameNode(destination)
                                && lastChange.destination().hasSameNode(origin));
    }

    private static boolean repeatsLastStep(
            Deque<HistoryEntry> changes, Location origin, Location destination) {
        return changes.stream()
                .limit(1)
                .anyMatch(lastChange ->
                        lastChange.isSingleStep()
                                && lastChange.origin().hasSameNode(origin)
                                && lastChange.destination().hasSameNode(destination));
    }

    private static boolean isWorthKeeping(ExplorationSession session) {
        var nodes = session.tree().allNodes();
        return session.tree().hasOwnSteps()
                || nodes.stream()
                        .anyMatch(node ->
                                !node.notes().isEmpty()
                                        || !node.interventions().equals(UserInterventions.NONE));
    }

    /// Records an edit, and the position after it.
    public void recordEdit(UndoableEdit edit, Location location) {
        currentLocation.ifPresent(
                origin -> undoStack.push(new HistoryEntry(origin, location, Optional.of(edit))));
        redoStack.clear();
        currentLocation = Optional.of(location);
    }

    /// Makes the last move part of the change before it, so that one undo reverts both.
    public void joinLastMove() {
        var move = undoStack.pop();
        assert move.edit().isEmpty() : "the last change is not a move";
        var change = Objects.requireNonNullElse(undoStack.poll(), move);
        undoStack.push(new HistoryEntry(change.origin(), move.destination(), change.edit()));
    }

    /// Undoes the last change, if any, and returns the location before it.
    public Optional<Location> undo() {
        var undoneChange = Optional.ofNullable(undoStack.poll());
        undoneChange.ifPresent(change -> {
            redoStack.push(change);
            change.edit().ifPresent(UndoableEdit::undo);
            currentLocation = Optional.of(change.origin());
        });
        return undoneChange.map(HistoryEntry::origin);
    }

    /// Redoes the last undone change, if any, and returns the location after it.
    public Optional<Location> redo() {
        var redoneChange = Optional.ofNullable(redoStack.poll());
        redoneChange.ifPresent(change -> {
            undoStack.push(change);
            change.edit().ifPresent(UndoableEdit::redo);
            currentLocation = Optional.of(change.destination());
        });
        return redoneChange.map(HistoryEntry::destination);
    }

    public boolean canUndo() {
        return !undoStack.isEmpty();
    }

    public boolean canRedo() {
        return !redoStack.isEmpty();
    }

    /// Returns the last recorded location, even if a later exploration failed to start.
    public Optional<Location> currentLocation() {
        return currentLocation;
    }

    /// Returns the location in the previous exploration, if the last move switched from it.
    public Optional<Location> previousExploration() {
        return previousExplorationLocation;
    }

    /// Returns the current location of each retained exploration, newest first.
    public List<Location> explorationLocations() {
        return sessions.reversed().stream()
                .map(retainedSession ->
                        new Location(retainedSession, retainedSession.tree().currentNode()))
                .toList();
    }
}
