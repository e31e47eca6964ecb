package dev.ironwright.workbench.explore.scenario;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.Sets;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.invariants.scenario.Line;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.protocols.At;
import dev.ironwright.workbench.explore.steps.Interventions;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationTree;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Builds the exploration tree of a scenario, including the comments that [TreeWriter] adds. Runs model code.
public final class TreeReader {
    private final OpenedScenario openedScenario;
    private final ExplorationTree tree;
    private final Set<ExplorationNode> added = new HashSet<>();
    private Optional<ExplorationNode> savedPosition = Optional.empty();

    private TreeReader(OpenedScenario openedScenario, ExplorationTree tree) {
        this.openedScenario = openedScenario;
        this.tree = tree;
    }

    /// Returns empty if the initial state is hidden by a question, or does not exist.
    public static Optional<ExplorationTree> read(OpenedScenario openedScenario) {
        return openedScenario
                .replayed()
                .trace()
                .map(trace ->
                        new TreeReader(openedScenario, new ExplorationTree(trace.initial()))
                                .read());
    }

    /// Adds the states that an answer has unlocked to a tree. Runs no model code.
    public static void extend(OpenedScenario openedScenario, ExplorationTree tree) {
        var reader = new TreeReader(openedScenario, tree);
        reader.added.addAll(tree.nodes());
        reader.addMainPath();
    }

    private List<ExplorationNode> addMainPath() {
        return addPath(
                openedScenario,
                openedScenario.scenario().lines().stream()
                        .takeWhile(line -> sharedStateCount(line).isEmpty())
                        .toList());
    }

    private ExplorationTree read() {
        var lines = openedScenario.scenario().lines();
        var mainPath = addMainPath();
        var previous = openedScenario.scenario();
        for (int i = 0; i < lines.size() && openedScenario.replayed().next().isEmpty(); i++) {
            var commonStateCount = sharedStateCount(lines.get(i));
            if (commonStateCount.isPresent()) {
                previous =
                        branchScenario(
                                previous,
                                commonStateCount.get(),
                                lines.subList(i + 1, lines.size()));
                var replayedBranch = openedScenario.withScenario(previous);
                var nodes = addPath(replayedBranch, previous.lines());
                replayedBranch
                        .replayed()
                        .stop()
                        .ifPresent(stop ->
                                (nodes.isEmpty() ? mainPath.getFirst() : nodes.getLast())
                                        .addDroppedBranch(
                                                "%s is no longer possible: %s"
                                                        .formatted(stop.line(), stop.why())));
            }
        }
        tree.moveTo(mainPath.getLast());
        tree.moveTo(savedPosition.orElse(mainPath.getFirst()));
        return tree;
    }

    private static Optional<String> directive(Line line) {
        return line instanceof Line.Blank(var _, var text) && text.startsWith(TreeWriter.DIRECTIVE)
                ? Optional.of(text.substring(TreeWriter.DIRECTIVE.length()))
                : Optional.empty();
    }

    private static Optional<Integer> sharedStateCount(Line line) {
        return directive(line)
                .filter(it -> it.matches("branch \\d{1,9}"))
                .map(it -> Integer.valueOf(it.substring("branch ".length())));
    }

    /// Rebuilds the full scenario of a saved branch of the exploration tree. The file stores
    /// only the steps after the branching point, so the earlier steps are copied from
    /// `previous`.
    private static Scenario branchScenario(
            Scenario previous, int commonStateCount, List<Line> remainingLines) {
        var text = new StringBuilder(previous.withLines(List.of()).text()).append('\n');
        int states = 1;
        for (var line : previous.lines()) {
            if (commonStateCount > 0 && line instanceof Line.Start
                    || states < commonStateCount
                            && (line instanceof Line.Play || line instanceof Line.Lift)) {
                text.append(line).append('\n');
                states += line instanceof Line.Play ? 1 : 0;
            }
        }
        remainingLines.stream()
                .map(Line::toString)
                .takeWhile(it -> it.startsWith(TreeWriter.BRANCH_LINE))
                .forEach(it ->
                        text.append(
                                        it.substring(
                                                Math.min(
                                                        it.length(),
                                                        TreeWriter.BRANCH_LINE.length() + 1)))
                                .append('\n'));
        return Scenario.parse(previous.name() + " (saved branch)", text.toString());
    }

    /// Adds a replayed path to the exploration tree, and returns its nodes. Also restores the
    /// saved notes, selected state and injected faults along the path.
    private List<ExplorationNode> addPath(OpenedScenario path, List<Line> lines) {
        if (path.replayed().trace().isEmpty()) {
            return List.of();
        }
        var existingNodes = Set.copyOf(added);
        var nodes =
                tree.addTrace(
                        path.replayed().trace().get(),
                        path.scenario().stepsWithinBounds().orElse(Integer.MAX_VALUE));
        path.annotate(nodes);
        added.addAll(nodes);
        var directives = ArrayListMultimap.<Integer, String>create();
        int position = 0;
        for (var line : lines) {
            position += line instanceof Line.Play ? 1 : 0;
            directives.putAll(position, directive(line).stream().toList());
        }
        for (var node : nodes) {
            var nodeDirectives = new ArrayList<>(directives.get(node.depth()));
            if (nodeDirectives.remove("here")) {
                savedPosition = Optional.of(node);
            }
            if (!existingNodes.contains(node)) {
                node.setInterventions(
                        nodeDirectives.isEmpty()
                                ? node.inheritedInterventions()
                                : interventions(nodeDirectives, node.state()));
            }
        }
        return nodes;
    }

    private static Interventions interventions(List<String> directives, GlobalState state) {
        var hosts =
                state.hosts().stream()
                        .map(At::id)
                        .collect(Collectors.toCollection(LinkedHashSet::new));
        return new Interventions(
                Sets.filter(hosts, host -> directives.contains("stopped " + host)),
                Sets.filter(hosts, host -> directives.contains("isolated " + host)),
                Sets.filter(
                        new LinkedHashSet<>(state.network()),
                        packet -> directives.contains("dropped " + TreeWriter.text(packet))));
    }
}
