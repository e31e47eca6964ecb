package dev.ironwright.workbench.explore.tree;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.scenario.ScenarioLine;
import dev.ironwright.reports.intervention.FaultEvent;
import dev.ironwright.reports.intervention.UserInterventions;
import dev.ironwright.workbench.services.InteractiveExplorer.ClaimResults;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A node in the tree of interactively visited states. A state has several nodes if it is reached
/// by several paths, or continued with different interventions.
public final class ExplorationNode {

    /// A command that took several steps.
    public record CommandRun(String title, int stepCount) {}

    private final Optional<ExplorationNode> parent;
    private final Optional<Trace.Transition> incomingTransition;
    private final GlobalState state;
    private final int depth;
    private final boolean outOfBounds;
    private UserInterventions interventions;
    private Optional<CommandRun> completedRun = Optional.empty();
    private List<String> roleChanges = List.of();
    private final List<ExplorationNode> children = new ArrayList<>();
    private final List<ScenarioLine> annotations = new ArrayList<>();
    private final List<String> droppedBranchMessages = new ArrayList<>();
    private Optional<ClaimResults> claimResults = Optional.empty();
    private Optional<ExplorationNode> lastVisitedChild = Optional.empty();

    private ExplorationNode(
            Optional<ExplorationNode> parent,
            Optional<Trace.Transition> incomingTransition,
            GlobalState state,
            boolean outOfBounds) {
        this.parent = parent;
        this.incomingTransition = incomingTransition;
        this.state = state;
        depth = parent.map(parentNode -> parentNode.depth + 1).orElse(0);
        this.outOfBounds = outOfBounds;
        interventions = inheritedInterventions();
    }

    static ExplorationNode root(GlobalState state) {
        return new ExplorationNode(Optional.empty(), Optional.empty(), state, false);
    }

    public Optional<ExplorationNode> parent() {
        return parent;
    }

    /// The step that led here; empty for an initial state.
    public Optional<Trace.Transition> incomingTransition() {
        return incomingTransition;
    }

    public GlobalState state() {
        return state;
    }

    public int depth() {
        return depth;
    }

    /// Returns true if a step on the path to this state has left the checked bounds.
    public boolean isOutOfBounds() {
        return outOfBounds;
    }

    /// Returns the hosts and packets that the user withholds in this state.
    public UserInterventions interventions() {
        return interventions;
    }

    public void setInterventions(UserInterventions newInterventions) {
        interventions = newInterventions;
    }

    /// Returns the interventions that carry over from the previous state.
    public UserInterventions inheritedInterventions() {
        return parent.flatMap(parentNode ->
                        incomingTransition.map(it -> parentNode.interventions.afterStep(it.step())))
                .orElse(UserInterventions.NONE);
    }

    /// Returns the faults that start or end in this state.
    public List<FaultEvent> faultEvents() {
        return FaultEvent.between(
                parent.map(ExplorationNode::interventions).orElse(UserInterventions.NONE),
                incomingTransition.map(Trace.Transition::step),
                interventions);
    }

    /// Returns the command whose last step led here, if it took several steps.
    public Optional<CommandRun> completedRun() {
        return completedRun;
    }

    public void setCompletedRun(CommandRun commandRun) {
        completedRun = Optional.of(commandRun);
    }

    /// Describes the changes of role in the step that led here, once its diagram has been built.
    public List<String> roleChanges() {
        return roleChanges;
    }

    public void setRoleChanges(List<String> descriptions) {
        roleChanges = List.copyOf(descriptions);
    }

    /// Returns the goals that hold here, but in no earlier state of the path.
    public List<String> firstReachedGoals() {
        var goals = new ArrayList<>(claimResults.map(ClaimResults::reachedGoals).orElse(List.of()));
        for (var node = parent; node.isPresent() && !goals.isEmpty(); node = node.get().parent) {
            node.get().claimResults.ifPresent(it -> goals.removeAll(it.reachedGoals()));
        }
        return goals;
    }

    /// Returns the goals that the last step or command has reached for the first time.
    public List<String> goalsReachedByLastCommand() {
        return pathFromRoot().reversed().stream()
                .limit(completedRun.map(CommandRun::stepCount).orElse(1))
                .flatMap(node -> node.firstReachedGoals().stream())
                .sorted()
                .toList();
    }

    /// Returns a node for the same step and state, which is not yet part of the tree.
    ExplorationNode copyWithInterventions(UserInterventions newInterventions) {
        return copyBelow(parent, newInterventions);
    }

    /// Returns a copy of this subtree, which is not yet part of the tree.
    ExplorationNode copyWithDescendants() {
        var root = copyWithInterventions(interventions);
        var pending = new ArrayDeque<>(List.of(Map.entry(this, root)));
        while (!pending.isEmpty()) {
            var original = pending.element().getKey();
            var copy = pending.remove().getValue();
            for (var child : original.children) {
                var childCopy = child.copyBelow(Optional.of(copy), child.interventions);
                childCopy.annotations.addAll(child.annotations);
                copy.restoreChild(copy.children.size(), childCopy, true);
                pending.add(Map.entry(child, childCopy));
            }
        }
        return root;
    }

    private ExplorationNode copyBelow(
            Optional<ExplorationNode> newParent, UserInterventions newInterventions) {
        var copiedNode = new ExplorationNode(newParent, incomingTransition, state, outOfBounds);
        copiedNode.interventions = newInterventions;
        copiedNode.claimResults = claimResults;
        copiedNode.completedRun = completedRun;
        copiedNode.roleChanges = roleChanges;
        return copiedNode;
    }

    /// Returns the children, in the order of their first visit.
    public List<ExplorationNode> children() {
        return Collections.unmodifiableList(children);
    }

    /// Returns the notes, assertions and quiz questions attached to this state.
    public List<ScenarioLine> annotations() {
        return Collections.unmodifiableList(annotations);
    }

    public List<String> notes() {
        return annotations.stream()
                .filter(ScenarioLine.NoteLine.class::isInstance)
                .map(line -> ((ScenarioLine.NoteLine) line).text())
                .toList();
    }

    /// Describes each branch from this state that could not be replayed, with the reason.
    public List<String> droppedBranchMessages() {
        return Collections.unmodifiableList(droppedBranchMessages);
    }

    public void addDroppedBranch(String description) {
        droppedBranchMessages.add(description);
    }

    /// The claims' results in this state, or empty until evaluated.
    public Optional<ClaimResults> claimResults() {
        return claimResults;
    }

    /// True when a claim is known to be false here.
    public boolean violatesClaim() {
        return claimResults.filter(it -> !it.violations().isEmpty()).isPresent();
    }

    /// Returns a trace of only the step into this state, which suffices to evaluate claims.
    Trace lastStepTrace() {
        return new Trace(parent.orElse(this).state, incomingTransition.stream().toList());
    }

    /// The most recently visited child.
    public Optional<ExplorationNode> lastVisitedChild() {
        return lastVisitedChild;
    }

    public void setClaimResults(ClaimResults newClaimResults) {
        claimResults = Optional.of(newClaimResults);
    }

    public void addAnnotation(ScenarioLine line) {
        if (!annotations.contains(line)) {
            annotations.add(line);
        }
    }

    void removeAnnotations(Predicate<ScenarioLine> matches) {
        annotations.removeIf(matches);
    }

    public void clearNotes() {
        annotations.removeIf(ScenarioLine.NoteLine.class::isInstance);
    }

    /// Returns a child that is reached by a step, preferably the last visited one. Creates it if
    /// necessary.
    ExplorationNode getOrCreateChild(Trace.Transition step, boolean leavesBounds) {
        return Stream.concat(lastVisitedChild.stream(), children.stream())
                .filter(child -> child.isReachedBy(step))
                .findFirst()
                .orElseGet(() ->
                        getOrCreateChild(step, leavesBounds, interventions.afterStep(step.step())));
    }

    /// Returns the child that is reached by a step and has these interventions. Creates it if
    /// necessary.
    public ExplorationNode getOrCreateChild(
            Trace.Transition step, boolean leavesBounds, UserInterventions childInterventions) {
        return children.stream()
                .filter(child ->
                        child.isReachedBy(step) && child.interventions.equals(childInterventions))
                .findFirst()
                .orElseGet(() -> {
                    var newChild =
                            new ExplorationNode(
                                    Optional.of(this),
                                    Optional.of(step),
                                    step.after(),
                                    outOfBounds || leavesBounds);
                    newChild.interventions = childInterventions;
                    children.add(newChild);
                    return newChild;
                });
    }

    /// Removes a child with its subtree, and returns its former index.
    int removeChild(ExplorationNode child) {
        int index = children.indexOf(child);
        children.remove(child);
        lastVisitedChild = lastVisitedChild.filter(it -> it != child);
        return index;
    }

    void restoreChild(int index, ExplorationNode child, boolean wasLastVisited) {
        children.add(index, child);
        if (wasLastVisited) {
            lastVisitedChild = Optional.of(child);
        }
    }

    private boolean isReachedBy(Trace.Transition step) {
        return incomingTransition.filter(step::equals).isPresent();
    }

    /// Makes the active path end here. The children remain.
    void forgetLastVisitedChild() {
        lastVisitedChild = Optional.empty();
    }

    /// Marks the path to this node as the most recent one.
    void markPathAsLastVisited() {
        var node = this;
        while (node.parent.isPresent()) {
            var parentNode = node.parent.get();
            parentNode.lastVisitedChild = Optional.of(node);
            node = parentNode;
        }
    }

    /// Returns the nodes from the initial state to this one.
    public List<ExplorationNode> pathFromRoot() {
        var path = new ArrayList<ExplorationNode>();
        for (var node = Optional.of(this); node.isPresent(); node = node.get().parent) {
            path.add(node.get());
        }
        return path.reversed();
    }

    /// The execution that led here.
    public Trace traceFromRoot() {
        var path = pathFromRoot();
        return new Trace(
                path.getFirst().state,
                path.stream().flatMap(node -> node.incomingTransition.stream()).toList());
    }
}
