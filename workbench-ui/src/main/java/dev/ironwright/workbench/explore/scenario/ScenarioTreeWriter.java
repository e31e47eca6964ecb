package dev.ironwright.workbench.explore.scenario;

import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.scenario.Assertion;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioLine;
import dev.ironwright.reports.intervention.InterventionDirectives;
import dev.ironwright.reports.intervention.ScenarioBranch;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationSession;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes an exploration tree as a scenario. One path is the scenario itself, and the rest
/// is in comments, which other commands and older versions ignore:
///
/// | line | meaning |
/// |---|---|
/// | `#@ stopped HOST` and so on | the interventions; see [InterventionDirectives] |
/// | `#@ command N TITLE` | the last N steps were taken by one command |
/// | `#@ asked QUESTION => ANSWER` | an answer about this state |
/// | `#@ here` | the current state |
/// | `#@ branch N` | starts a path that shares its first N states with the previous one |
/// | `#> LINE` | a line of that path |
public final class ScenarioTreeWriter {

    private final ExplorationSession session;
    private final List<List<ExplorationNode>> leafPaths = new ArrayList<>();
    private final Map<ExplorationNode, List<ScenarioLine>> annotationsByNode = new HashMap<>();

    /// Copies what can change in the tree, so that [#buildScenario] can run in the background.
    ///
    /// @param mainPath the path to write as the scenario's own steps
    public ScenarioTreeWriter(ExplorationSession session, List<ExplorationNode> mainPath) {
        this.session = session;
        var tree = session.tree();
        var mainPathNodes = Set.copyOf(mainPath);
        var mainPathLastOrder =
                Comparator.<ExplorationNode, Boolean>comparing(mainPathNodes::contains);
        var unvisitedNodes =
                new ArrayDeque<>(
                        tree.roots().reversed().stream().sorted(mainPathLastOrder).toList());
        leafPaths.add(mainPath);
        boolean isSinglePath = true;
        while (!unvisitedNodes.isEmpty()) {
            var node = unvisitedNodes.removeLast();
            node.children().reversed().stream()
                    .sorted(mainPathLastOrder)
                    .forEach(unvisitedNodes::addLast);
            if (node.children().isEmpty() && !mainPathNodes.contains(node)) {
                leafPaths.add(node.pathFromRoot());
            }
            var directives = interventionDirectives(node);
            isSinglePath &= directives.isEmpty() && mainPathNodes.contains(node);
            node.completedRun()
                    .ifPresent(run ->
                            directives.add(
                                    directiveLine(
                                            "command " + run.stepCount() + " " + run.title())));
            annotationsByNode.put(
                    node,
                    Stream.concat(node.annotations().stream(), directives.stream())
                            .collect(Collectors.toCollection(ArrayList::new)));
        }
        if (!isSinglePath) {
            annotationsOf(tree.currentNode()).add(directiveLine("here"));
        }
    }

    private List<ScenarioLine> annotationsOf(ExplorationNode node) {
        return Objects.requireNonNull(annotationsByNode.get(node));
    }

    private static List<ScenarioLine> interventionDirectives(ExplorationNode node) {
        var lines = new ArrayList<ScenarioLine>();
        if (!node.interventions().equals(node.inheritedInterventions())) {
            InterventionDirectives.format(node.interventions())
                    .forEach(directive -> lines.add(directiveLine(directive)));
        }
        return lines;
    }

    private static ScenarioLine directiveLine(String text) {
        return new ScenarioLine.BlankOrComment(0, InterventionDirectives.PREFIX + text);
    }

    /// Builds the scenario. Runs model code.
    ///
    /// @param hiddenLines the lines after the current path that an open question hides
    public Scenario buildScenario(
            String title, String description, String modelName, List<ScenarioLine> hiddenLines) {
        var configuredModel = session.configuredModel();
        var initialTrace = new Trace(leafPaths.getFirst().getFirst().state(), List.of());
        var scenarioHeader =
                Scenario.fromTrace(
                        title, description, modelName, configuredModel.instance(), initialTrace);
        var lines = pathLines(leafPaths.getFirst(), 0);
        lines.addAll(hiddenLines);
        for (int i = 1; i < leafPaths.size(); i++) {
            // A branch is stored relative to the one before it, which may be a hidden one.
            boolean followsHiddenBranch =
                    i == 1
                            && hiddenLines.stream()
                                    .anyMatch(it ->
                                            ScenarioBranch.sharedStateCountOf(it).isPresent());
            var previousPathNodes =
                    followsHiddenBranch
                            ? Set.<ExplorationNode>of()
                            : Set.copyOf(leafPaths.get(i - 1));
            int commonStateCount =
                    (int) leafPaths.get(i).stream().takeWhile(previousPathNodes::contains).count();
            lines.add(directiveLine("branch " + commonStateCount));
            pathLines(leafPaths.get(i), commonStateCount).stream()
                    .flatMap(line -> line.toString().lines())
                    .forEach(text ->
                            lines.add(
                                    new ScenarioLine.BlankOrComment(
                                            0, ScenarioBranch.LINE_PREFIX + " " + text)));
        }
        return scenarioHeader.withLines(lines);
    }

    /// Converts a path of the exploration tree to lines of a scenario file, omitting the first
    /// `skippedStateCount` states.
    private List<ScenarioLine> pathLines(List<ExplorationNode> path, int skippedStateCount) {
        var configuredModel = session.configuredModel();
        var lines = new ArrayList<ScenarioLine>();
        var assertedClaims = new HashSet<String>();
        var stepLineIterator = stepLines(path, Math.max(1, skippedStateCount)).iterator();
        for (var node : path.subList(skippedStateCount, path.size())) {
            if (node.parent().isEmpty()) {
                lines.addAll(
                        Scenario.fromTrace(
                                        "",
                                        "",
                                        configuredModel.modelNameOrPath(),
                                        configuredModel.instance(),
                                        node.traceFromRoot())
                                .lines());
            } else {
                if (node.isOutOfBounds() && !node.parent().get().isOutOfBounds()) {
                    lines.add(new ScenarioLine.LiftBoundsLine(0));
                }
                lines.add(stepLineIterator.next());
            }
            lines.addAll(annotationsOf(node));
            lines.addAll(violationAssertions(node, assertedClaims));
        }
        return lines;
    }

    /// Converts the steps of a path to lines of a scenario file, starting with the step that
    /// leads to the node at index `firstNodeIndex`.
    private List<ScenarioLine> stepLines(List<ExplorationNode> path, int firstNodeIndex) {
        var lines = new ArrayList<ScenarioLine>();
        for (boolean outOfBounds : List.of(false, true)) {
            var nodes =
                    path.stream()
                            .skip(firstNodeIndex)
                            .filter(it -> it.isOutOfBounds() == outOfBounds)
                            .toList();
            if (!nodes.isEmpty()) {
                var trace =
                        new Trace(
                                nodes.getFirst().parent().orElseThrow().state(),
                                nodes.stream()
                                        .flatMap(it -> it.incomingTransition().stream())
                                        .toList());
                lines.addAll(
                        Scenario.stepLinesOf(session.exploredModel().instance(outOfBounds), trace));
            }
        }
        return lines;
    }

    /// Returns a `violates` assertion for each claim that is first violated at this node.
    /// Replaying the scenario would fail without these assertions.
    private List<ScenarioLine> violationAssertions(
            ExplorationNode node, Set<String> assertedClaims) {
        for (var line : annotationsOf(node)) {
            if (line
                    instanceof
                    ScenarioLine.CheckLine(var _, Assertion.ViolatesClaim(var claimName))) {
                assertedClaims.add(claimName);
            }
        }
        return node
                .claimResults()
                .orElseGet(() -> session.evaluateClaims(node))
                .violations()
                .stream()
                .map(StateClaims.Violation::property)
                .filter(assertedClaims::add)
                .<ScenarioLine>map(claimName ->
                        new ScenarioLine.CheckLine(0, new Assertion.ViolatesClaim(claimName)))
                .toList();
    }
}
