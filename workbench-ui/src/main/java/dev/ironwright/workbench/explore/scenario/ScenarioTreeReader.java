package dev.ironwright.workbench.explore.scenario;

import dev.ironwright.reports.intervention.InterventionDirectives;
import dev.ironwright.reports.intervention.ScenarioBranch;
import dev.ironwright.reports.intervention.UserInterventions;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationTree;
import dev.ironwright.workbench.explore.tree.SavedAnswer;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Builds the exploration tree of a scenario, including the comments that [ScenarioTreeWriter]
/// adds. Runs model code.
public final class ScenarioTreeReader {
    private static final Pattern COMMAND_PATTERN = Pattern.compile("command (\\d{1,9}) (.+)");

    private final OpenedScenario openedScenario;
    private final ExplorationTree tree;

    private Optional<ExplorationNode> savedCurrentNode = Optional.empty();

    private ScenarioTreeReader(OpenedScenario openedScenario, ExplorationTree tree) {
        this.openedScenario = openedScenario;
        this.tree = tree;
    }

    /// Returns empty if the initial state is hidden by a question, or does not exist.
    public static Optional<ExplorationTree> readTree(OpenedScenario openedScenario) {
        return openedScenario
                .replayResult()
                .trace()
                .map(trace ->
                        new ScenarioTreeReader(openedScenario, new ExplorationTree(trace.initial()))
                                .readTree());
    }

    /// Adds the states that an answer has unlocked to a tree, and returns the scenario's visible
    /// path. Keeps the current state, and runs no model code.
    public static List<ExplorationNode> addUnlockedStates(
            OpenedScenario openedScenario, ExplorationTree tree) {
        var currentNode = tree.currentNode();
        var mainPath = new ScenarioTreeReader(openedScenario, tree).addMainPath();
        tree.moveTo(currentNode);
        return mainPath;
    }

    private List<ExplorationNode> addMainPath() {
        return addPath(openedScenario, List.of());
    }

    private ExplorationTree readTree() {
        var lines = openedScenario.scenario().lines();
        tree.currentNode()
                .setInterventions(
                        InterventionDirectives.parse(
                                        InterventionDirectives.byStateIndex(lines).get(0),
                                        tree.currentNode().state())
                                .orElse(UserInterventions.NONE));
        var mainPath = addMainPath();
        var previousPath = mainPath;
        var branches =
                openedScenario.showsBranches()
                        ? ScenarioBranch.allOf(openedScenario.scenario())
                        : List.<ScenarioBranch>of();
        for (var branch : branches) {
            var replayedBranch = openedScenario.withScenario(branch.scenario());
            var nodes =
                    addPath(
                            replayedBranch,
                            previousPath.stream().limit(branch.sharedStateCount()).toList());
            previousPath = nodes;
            replayedBranch
                    .replayResult()
                    .earlyStop()
                    .ifPresent(replayStop ->
                            (nodes.isEmpty() ? mainPath.getFirst() : nodes.getLast())
                                    .addDroppedBranch(
                                            "%s is no longer possible: %s"
                                                    .formatted(
                                                            replayStop.line(),
                                                            replayStop.reason())));
        }
        tree.moveTo(mainPath.getLast());
        tree.moveTo(savedCurrentNode.orElse(mainPath.getFirst()));
        return tree;
    }

    /// Adds the states of a replayed scenario to the exploration tree, and returns their
    /// nodes. Also restores the saved notes, selected state and injected faults.
    ///
    /// @param sharedNodes the existing nodes at the start of the path, which it shares with
    /// the previously added path
    private List<ExplorationNode> addPath(
            OpenedScenario pathScenario, List<ExplorationNode> sharedNodes) {
        if (pathScenario.replayResult().trace().isEmpty()) {
            return List.of();
        }
        var trace = pathScenario.replayResult().trace().get();
        var directivesByState =
                InterventionDirectives.byStateIndex(pathScenario.scenario().lines());
        int inBoundsStepCount =
                pathScenario.scenario().stepCountWithinBounds().orElse(Integer.MAX_VALUE);
        var nodes = new ArrayList<>(sharedNodes.stream().limit(trace.length()).toList());
        if (nodes.isEmpty()) {
            nodes.add(
                    tree.getOrCreateRoot(
                            trace.initial(),
                            InterventionDirectives.parse(directivesByState.get(0), trace.initial())
                                    .orElse(UserInterventions.NONE)));
        }
        for (var transition : trace.transitions().subList(nodes.size() - 1, trace.length() - 1)) {
            var parentNode = nodes.getLast();
            nodes.add(
                    parentNode.getOrCreateChild(
                            transition,
                            parentNode.depth() >= inBoundsStepCount,
                            InterventionDirectives.parse(
                                            directivesByState.get(nodes.size()), transition.after())
                                    .orElseGet(() ->
                                            parentNode
                                                    .interventions()
                                                    .afterStep(transition.step()))));
        }
        pathScenario.annotatePath(nodes);
        nodes.forEach(node ->
                directivesByState
                        .get(node.depth())
                        .forEach(directive -> applyDirective(directive, node)));
        tree.moveTo(nodes.getLast());
        tree.moveTo(nodes.getFirst());
        return nodes;
    }

    private void applyDirective(String directive, ExplorationNode node) {
        SavedAnswer.parse(directive).ifPresent(it -> it.addTo(node));
        var commandMatcher = COMMAND_PATTERN.matcher(directive);
        if (directive.equals("here")) {
            savedCurrentNode = Optional.of(node);
        } else if (commandMatcher.matches()) {
            node.setCompletedRun(
                    new ExplorationNode.CommandRun(
                            commandMatcher.group(2), Integer.parseInt(commandMatcher.group(1))));
        }
    }
}
