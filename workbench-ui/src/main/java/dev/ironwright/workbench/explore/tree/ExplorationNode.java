package dev.ironwright.workbench.explore.tree;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.scenario.Line;
import dev.ironwright.workbench.explore.steps.Interventions;
import dev.ironwright.workbench.services.Exploration.Standing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// A node in the tree of interactively visited states. A state reached by two paths has two
/// nodes.
public final class ExplorationNode {

    private final Optional<ExplorationNode> parent;
    private final Optional<Trace.Transition> transition;
    private final GlobalState state;
    private final int depth;
    private final boolean beyond;
    private Interventions interventions;
    private final List<ExplorationNode> children = new ArrayList<>();
    private final List<Line> remarks = new ArrayList<>();
    private final List<String> lost = new ArrayList<>();
    private Optional<Standing> standing = Optional.empty();
    private Optional<ExplorationNode> recent = Optional.empty();

    private ExplorationNode(
            Optional<ExplorationNode> parent,
            Optional<Trace.Transition> transition,
            GlobalState state,
            boolean beyond) {
        this.parent = parent;
        this.transition = transition;
        this.state = state;
        depth = parent.map(before -> before.depth + 1).orElse(0);
        this.beyond = beyond;
        interventions = inherited();
    }

    static ExplorationNode root(GlobalState state) {
        return new ExplorationNode(Optional.empty(), Optional.empty(), state, false);
    }

    public Optional<ExplorationNode> parent() {
        return parent;
    }

    /// The step that led here; empty for an initial state.
    public Optional<Trace.Transition> transition() {
        return transition;
    }

    public GlobalState state() {
        return state;
    }

    public int depth() {
        return depth;
    }

    /// Returns true if a step on the path to this state has left the checked bounds.
    public boolean beyond() {
        return beyond;
    }

    /// Returns the hosts and packets that the user withholds in this state.
    public Interventions interventions() {
        return interventions;
    }

    public void intervene(Interventions now) {
        interventions = now;
    }

    /// Returns the interventions that carry over from the previous state.
    public Interventions inherited() {
        return parent.flatMap(before -> transition.map(it -> before.interventions.after(it.step())))
                .orElse(Interventions.NONE);
    }

    /// What was visited from here, the first visited first.
    public List<ExplorationNode> children() {
        return Collections.unmodifiableList(children);
    }

    /// Notes to this state, and what a scenario asserts of it.
    public List<Line> remarks() {
        return Collections.unmodifiableList(remarks);
    }

    public List<String> notes() {
        return remarks.stream()
                .filter(Line.Note.class::isInstance)
                .map(line -> ((Line.Note) line).text())
                .toList();
    }

    /// What was visited from here in an older version of the model and is no longer possible, and why.
    public List<String> lost() {
        return Collections.unmodifiableList(lost);
    }

    public void lose(String what) {
        lost.add(what);
    }

    /// The claims' results in this state, or empty until evaluated.
    public Optional<Standing> standing() {
        return standing;
    }

    /// True when a claim is known to be false here.
    public boolean broken() {
        return standing.filter(it -> !it.broken().isEmpty()).isPresent();
    }

    /// All that claims look at: this state and the step that led to it.
    Trace lastStep() {
        return new Trace(parent.orElse(this).state, transition.stream().toList());
    }

    /// The most recently visited child.
    public Optional<ExplorationNode> recent() {
        return recent;
    }

    public void stand(Standing found) {
        standing = Optional.of(found);
    }

    public void remark(Line line) {
        if (!remarks.contains(line)) {
            remarks.add(line);
        }
    }

    public void forgetNotes() {
        remarks.removeIf(Line.Note.class::isInstance);
    }

    /// Returns the child reached by a step, creating it if necessary.
    ExplorationNode child(Trace.Transition step, boolean leavesBounds) {
        var known = children.stream().filter(each -> each.cameBy(step)).findFirst();
        return known.orElseGet(() -> {
            var made =
                    new ExplorationNode(
                            Optional.of(this),
                            Optional.of(step),
                            step.after(),
                            beyond || leavesBounds);
            children.add(made);
            return made;
        });
    }

    /// Takes away what was visited from here by one step.
    ///
    /// @return its place among the others
    int remove(ExplorationNode child) {
        int place = children.indexOf(child);
        children.remove(child);
        recent = recent.filter(it -> it != child);
        return place;
    }

    void restore(int place, ExplorationNode child, boolean wasRecent) {
        children.add(place, child);
        if (wasRecent) {
            recent = Optional.of(child);
        }
    }

    private boolean cameBy(Trace.Transition step) {
        return transition.filter(step::equals).isPresent();
    }

    /// Marks the path to this node as the most recent one.
    void take() {
        var node = this;
        while (node.parent.isPresent()) {
            var before = node.parent.get();
            before.recent = Optional.of(node);
            node = before;
        }
    }

    /// This visit and everything that led to it, the initial state first.
    public List<ExplorationNode> way() {
        var way = new ArrayList<ExplorationNode>();
        for (var at = Optional.of(this); at.isPresent(); at = at.get().parent) {
            way.add(at.get());
        }
        return way.reversed();
    }

    /// The execution that led here.
    public Trace trace() {
        var way = way();
        return new Trace(
                way.getFirst().state,
                way.stream().flatMap(node -> node.transition.stream()).toList());
    }
}
