package dev.ironwright.workbench.explore.tree;

import dev.ironwright.workbench.explore.steps.Interventions;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/// Holds the window's interactive explorations and their shared undo history of steps, jumps,
/// removals and switches between explorations.
public final class Explorations {

    /// An exploration and a position in its tree.
    public record Place(ExplorationSession session, ExplorationNode visit) {
        private boolean is(Place other) {
            return visit == other.visit;
        }
    }

    /// A change to an exploration other than a move.
    public interface Edit {
        void undo();

        void redo();
    }

    /// A change to the interventions in a state.
    public record Intervention(ExplorationNode visit, Interventions before, Interventions after)
            implements Edit {
        @Override
        public void undo() {
            visit.intervene(before);
        }

        @Override
        public void redo() {
            visit.intervene(after);
        }
    }

    private record Change(Place from, Place to, Optional<Edit> edit) {
        private boolean isStep() {
            var parent = to.visit().parent();
            return edit.isEmpty() && parent.filter(it -> it == from.visit()).isPresent();
        }
    }

    private final Deque<Change> done = new ArrayDeque<>();
    private final Deque<Change> undone = new ArrayDeque<>();
    private final List<ExplorationSession> all = new ArrayList<>();
    private Optional<Place> here = Optional.empty();
    private Optional<Place> left = Optional.empty();

    /// Notes where one stands. Stepping back undoes a step.
    public void stand(Place now) {
        var before = here.filter(it -> !it.is(now));
        here = Optional.of(now);
        left = before.filter(it -> !it.session().is(now.session()) && worthKeeping(it.session()));
        if (all.stream().noneMatch(now.session()::is)) {
            all.add(now.session());
        }
        all.removeIf(each -> !each.is(now.session()) && !worthKeeping(each));
        before.ifPresent(from -> {
            if (reverts(done, from, now)) {
                undone.push(done.pop());
            } else if (repeats(undone, from, now)) {
                done.push(undone.pop());
            } else {
                done.push(new Change(from, now, Optional.empty()));
                undone.clear();
            }
        });
    }

    /// True when the last change was a step, and one has stepped back before it.
    private static boolean reverts(Deque<Change> changes, Place from, Place to) {
        return changes.stream()
                .limit(1)
                .anyMatch(last -> last.isStep() && last.from().is(to) && last.to().is(from));
    }

    private static boolean repeats(Deque<Change> changes, Place from, Place to) {
        return changes.stream()
                .limit(1)
                .anyMatch(last -> last.isStep() && last.from().is(from) && last.to().is(to));
    }

    private static boolean worthKeeping(ExplorationSession session) {
        var all = session.visits().all();
        return all.size() > 1
                || all.stream()
                        .anyMatch(node ->
                                !node.notes().isEmpty()
                                        || !node.interventions().equals(Interventions.NONE));
    }

    /// Records an edit, and the position after it.
    public void edited(Edit edit, Place now) {
        here.ifPresent(from -> done.push(new Change(from, now, Optional.of(edit))));
        undone.clear();
        here = Optional.of(now);
    }

    /// Where one stood before the last change; empty when there is none to undo.
    public Optional<Place> undo() {
        var last = Optional.ofNullable(done.poll());
        last.ifPresent(change -> {
            undone.push(change);
            change.edit().ifPresent(Edit::undo);
            here = Optional.of(change.from());
        });
        return last.map(Change::from);
    }

    /// Where one stood before the last change was undone; empty when none was.
    public Optional<Place> redo() {
        var last = Optional.ofNullable(undone.poll());
        last.ifPresent(change -> {
            done.push(change);
            change.edit().ifPresent(Edit::redo);
            here = Optional.of(change.to());
        });
        return last.map(Change::to);
    }

    public boolean canUndo() {
        return !done.isEmpty();
    }

    public boolean canRedo() {
        return !undone.isEmpty();
    }

    /// Where one stands, or stood before something was begun that failed.
    public Optional<Place> here() {
        return here;
    }

    /// Where one stood in another exploration just before; empty once one has gone on.
    public Optional<Place> left() {
        return left;
    }

    /// Every exploration in which something was visited, the newest first, each with where one stood.
    public List<Place> all() {
        return all.reversed().stream()
                .map(each -> new Place(each, each.visits().current()))
                .toList();
    }
}
