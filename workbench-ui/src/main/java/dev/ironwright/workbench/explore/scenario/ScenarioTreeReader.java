package dev.ironwright.workbench.explore.scenario;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.Sets;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioLine;
import dev.ironwright.protocols.At;
import dev.ironwright.workbench.explore.steps.UserInterventions;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationTree;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Builds the exploration tree of a scenario, including the comments that [ScenarioTreeWriter]
/// adds. Runs model code.
public final class ScenarioTreeReader {
    private final OpenedScenario openedScenario;
    private final ExplorationTree tree;
    private final Set<ExplorationNode> addedNodes = new HashSet<>();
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

    /// Adds the states that an answer has unlocked to a tree. Runs no model code.
    public static void addUnlockedStates(OpenedScenario openedScenario, ExplorationTree tree) {
        var reader = new ScenarioTreeReader(openedScenario, tree);
        reader.addedNodes.addAll(tree.allNodes());
        reader.addMainPath();
    }

    private List<ExplorationNode> addMainPath() {
        return addPath(
                openedScenario,
                openedScenario.scenario().lines().stream()
                        .takeWhile(line -> sharedStateCount(line).isEmpty())
                        .toList());
    }

    private ExplorationTree readTree() {
        var lines = openedScenario.scenario().lines();
        var mainPath = addMainPath();
        var previousScenario = openedScenario.scenario();
        for (int i = 0;
                i < lines.size() && openedScenario.replayResult().firstUnsolvedQuestion().isEmpty();
                i++) {
            var commonStateCount = sharedStateCount(lines.get(i));
            if (commonStateCount.isPresent()) {
                previousScenario =
                        branchScenario(
                                previousScenario,
                                commonStateCount.get(),
                                lines.subList(i + 1, lines.size()));
                var replayedBranch = openedScenario.withScenario(previousScenario);
                var nodes = addPath(replayedBranch, previousScenario.lines());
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
        }
        tree.moveTo(mainPath.getLast());
        tree.moveTo(savedCurrentNode.orElse(mainPath.getFirst()));
        return tree;
    }

    private static Optional<String> parseDirective(ScenarioLine line) {
        return line instanceof ScenarioLine.BlankOrComment(var _, var text)
                        && text.startsWith(ScenarioTreeWriter.DIRECTIVE_PREFIX)
                ? Optional.of(text.substring(ScenarioTreeWriter.DIRECTIVE_PREFIX.length()))
                : Optional.empty();
    }

    private static Optional<Integer> sharedStateCount(ScenarioLine line) {
        return parseDirective(line)
                .filter(it -> it.matches("branch \\d{1,9}"))
                .map(it -> Integer.valueOf(it.substring("branch ".length())));
    }

    /// Rebuilds the full scenario of a saved branch of the exploration tree. The file stores
    /// only the steps after the branching point, so the earlier steps are copied from
    /// `previousScenario`.
    private static Scenario branchScenario(
            Scenario previousScenario, int commonStateCount, List<ScenarioLine> remainingLines) {
        var text = new StringBuilder(previousScenario.withLines(List.of()).toText()).append('\n');
        int copiedStateCount = 1;
        for (var line : previousScenario.lines()) {
            if (commonStateCount > 0 && line instanceof ScenarioLine.StartLine
                    || copiedStateCount < commonStateCount
                            && (line instanceof ScenarioLine.StepLine
                                    || line instanceof ScenarioLine.LiftBoundsLine)) {
                text.append(line).append('\n');
                copiedStateCount += line instanceof ScenarioLine.StepLine ? 1 : 0;
            }
        }
        remainingLines.stream()
                .map(ScenarioLine::toString)
                .takeWhile(it -> it.startsWith(ScenarioTreeWriter.BRANCH_LINE_PREFIX))
                .forEach(it ->
                        text.append(
                                        it.substring(
                                                Math.min(
                                                        it.length(),
                                                        ScenarioTreeWriter.BRANCH_LINE_PREFIX
                                                                        .length()
                                                                + 1)))
                                .append('\n'));
        return Scenario.parse(previousScenario.fileName() + " (saved branch)", text.toString());
    }

    /// Adds a replayed path to the exploration tree, and returns its nodes. Also restores the
    /// saved notes, selected state and injected faults along the path.
    private List<ExplorationNode> addPath(OpenedScenario pathScenario, List<ScenarioLine> lines) {
        if (pathScenario.replayResult().trace().isEmpty()) {
            return List.of();
        }
        var existingNodes = Set.copyOf(addedNodes);
        var nodes =
                tree.addTrace(
                        pathScenario.replayResult().trace().get(),
                        pathScenario.scenario().stepCountWithinBounds().orElse(Integer.MAX_VALUE));
        pathScenario.annotatePath(nodes);
        addedNodes.addAll(nodes);
        var directivesByState = ArrayListMultimap.<Integer, String>create();
        int stateIndex = 0;
        for (var line : lines) {
            stateIndex += line instanceof ScenarioLine.StepLine ? 1 : 0;
            directivesByState.putAll(stateIndex, parseDirective(line).stream().toList());
        }
        for (var node : nodes) {
            var nodeDirectives = new ArrayList<>(directivesByState.get(node.depth()));
            if (nodeDirectives.remove("here")) {
                savedCurrentNode = Optional.of(node);
            }
            if (!existingNodes.contains(node)) {
                node.setInterventions(
                        nodeDirectives.isEmpty()
                                ? node.inheritedInterventions()
                                : parseInterventions(nodeDirectives, node.state()));
            }
        }
        return nodes;
    }

    private static UserInterventions parseInterventions(
            List<String> directives, GlobalState state) {
        var hosts =
                state.hosts().stream()
                        .map(At::id)
                        .collect(Collectors.toCollection(LinkedHashSet::new));
        return new UserInterventions(
                Sets.filter(hosts, host -> directives.contains("stopped " + host)),
                Sets.filter(hosts, host -> directives.contains("isolated " + host)),
                Sets.filter(
                        new LinkedHashSet<>(state.network()),
                        packet ->
                                directives.contains(
                                        "dropped " + ScenarioTreeWriter.packetText(packet))));
    }
}
