package dev.ironwright.workbench.explore.tree;

import dev.ironwright.workbench.explore.steps.Interventions;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/// Holds the window's interactive explorations and their shared undo history of steps, jumps,
/// removals and switches between explorations.
public final class ExplorationHistory {

    /// An exploration and a position in its tree.
    public record Location(ExplorationSession session, ExplorationNode node) {
        private boolean hasSameNode(Location other) {
            return node == other.node;
        }
    }

    /// A change to an exploration other than a move.
    public interface Edit {
        void undo();

        void redo();
    }

    /// A change to the interventions in a state.
    public record Intervention(ExplorationNode node, Interventions before, Interventions after)
            implements Edit {
        @Override
        public void undo() {
            node.setInterventions(before);
        }

        @Override
        public void redo() {
            node.setInterventions(after);
        }
    }

    private record Change(Location from, Location to, Optional<Edit> edit) {
        private boolean isStep() {
            var parent = to.node().parent();
            return edit.isEmpty() && parent.filter(it -> it == from.node()).isPresent();
        }
    }

    private final Deque<Change> undoStack = new ArrayDeque<>();
    private final Deque<Change> redoStack = new ArrayDeque<>();
    private final List<ExplorationSession> sessions = new ArrayList<>();
    private Optional<Location> current = Optional.empty();
    private Optional<Location> previousExploration = Optional.empty();

    /// Records a move in the undo history. Stepping back counts as undoing the last step.
    public void recordMove(Location location) {
        var before = current.filter(it -> !it.hasSameNode(location));
        current = Optional.of(location);
        previousExploration =
                before.filter(it ->
                        !it.session().hasSameTree(location.session())
                                && worthKeeping(it.session()));
        if (sessions.stream().noneMatch(location.session()::hasSameTree)) {
            sessions.add(location.session());
        }
        sessions.removeIf(each -> !each.hasSameTree(location.session()) && !worthKeeping(each));
        before.ifPresent(from -> {
            if (revertsLastStep(undoStack, from, location)) {
                redoStack.push(undoStack.pop());
            } else if (repeatsLastStep(redoStack, from, location)) {
                undoStack.push(redoStack.pop());
            } else {
                undoStack.push(new Change(from, location, Optional.empty()));
                redoStack.clear();
            }
        });
    }

    /// Returns true if the most recent change was a single step, and moving from `from` to
    /// `to` takes that step back.
    private static boolean revertsLastStep(Deque<Change> changes, Location from, Location to) {
        return changes.stream()
                .limit(1)
                .anyMatch(last ->
                        last.isStep()
                                && last.from().hasSameNode(to)
                                && last.to().hasSameNode(from));
    }

    private static boolean repeatsLastStep(Deque<Change> changes, Location from, Location to) {
        return changes.stream()
                .limit(1)
                .anyMatch(last ->
                        last.isStep()
                                && last.from().hasSameNode(from)
                                && last.to().hasSameNode(to));
    }

    private static boolean worthKeeping(ExplorationSession session) {
        var nodes = session.tree().nodes();
        return nodes.size() > 1
                || nodes.stream()
                        .anyMatch(node ->
                                !node.notes().isEmpty()
                                        || !node.interventions().equals(Interventions.NONE));
    }

    /// Records an edit, and the position after it.
    public void recordEdit(Edit edit, Location location) {
        current.ifPresent(from -> undoStack.push(new Change(from, location, Optional.of(edit))));
        redoStack.clear();
        current = Optional.of(location);
    }

    /// Undoes the last change, if any, and returns the location before it.
    public Optional<Location> undo() {
        var last = Optional.ofNullable(undoStack.poll());
        last.ifPresent(change -> {
            redoStack.push(change);
            change.edit().ifPresent(Edit::undo);
            current = Optional.of(change.from());
        });
        return last.map(Change::from);
    }

    /// Redoes the last undone change, if any, and returns the location after it.
    public Optional<Location> redo() {
        var last = Optional.ofNullable(redoStack.poll());
        last.ifPresent(change -> {
            undoStack.push(change);
            change.edit().ifPresent(Edit::redo);
            current = Optional.of(change.to());
        });
        return last.map(Change::to);
    }

    public boolean canUndo() {
        return !undoStack.isEmpty();
    }

    public boolean canRedo() {
        return !redoStack.isEmpty();
    }

    /// Returns the last recorded location, even if a later exploration failed to start.
    public Optional<Location> current() {
        return current;
    }

    /// Returns the location in the previous exploration, if the last move switched from it.
    public Optional<Location> previousExploration() {
        return previousExploration;
    }

    /// Returns the current location of each retained exploration, newest first.
    public List<Location> locations() {
        return sessions.reversed().stream()
                .map(each -> new Location(each, each.tree().current()))
                .toList();
    }
}
