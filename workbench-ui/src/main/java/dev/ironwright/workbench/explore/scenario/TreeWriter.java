package dev.ironwright.workbench.explore.scenario;

import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.report.ValueText;
import dev.ironwright.invariants.scenario.Assertion;
import dev.ironwright.invariants.scenario.Line;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.protocols.Packet;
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

/// Writes an exploration tree as a scenario. The current path is the scenario itself, and the rest
/// is in comments, which other commands and older versions ignore:
///
/// | line | meaning |
/// |---|---|
/// | `#@ stopped HOST`, `#@ isolated HOST`, `#@ dropped PACKET`, `#@ none` | the interventions from this state on |
/// | `#@ here` | the current state |
/// | `#@ branch N` | starts a path that shares its first N states with the previous one |
/// | `#> LINE` | a line of that path |
public final class TreeWriter {
    static final String DIRECTIVE = "#@ ";
    static final String BRANCH_LINE = "#>";

    private final ExplorationSession session;
    private final List<List<ExplorationNode>> paths = new ArrayList<>();
    private final Map<ExplorationNode, List<Line>> annotations = new HashMap<>();

    /// Copies what can change in the tree, so that [#scenario] can run in the background.
    public TreeWriter(ExplorationSession session) {
        this.session = session;
        var tree = session.tree();
        var mainPathNodes = Set.copyOf(tree.path());
        var mainPathLastOrder =
                Comparator.<ExplorationNode, Boolean>comparing(mainPathNodes::contains);
        var unvisitedNodes =
                new ArrayDeque<>(
                        tree.roots().reversed().stream().sorted(mainPathLastOrder).toList());
        paths.add(tree.path());
        boolean isSinglePath = true;
        while (!unvisitedNodes.isEmpty()) {
            var node = unvisitedNodes.removeLast();
            node.children().reversed().stream()
                    .sorted(mainPathLastOrder)
                    .forEach(unvisitedNodes::addLast);
            if (node.children().isEmpty() && !mainPathNodes.contains(node)) {
                paths.add(node.pathFromRoot());
            }
            var directives = interventions(node);
            isSinglePath &= directives.isEmpty() && mainPathNodes.contains(node);
            annotations.put(
                    node,
                    Stream.concat(node.annotations().stream(), directives.stream())
                            .collect(Collectors.toCollection(ArrayList::new)));
        }
        if (!isSinglePath) {
            annotations(tree.current()).add(directive("here"));
        }
    }

    private List<Line> annotations(ExplorationNode node) {
        return Objects.requireNonNull(annotations.get(node));
    }

    private static List<Line> interventions(ExplorationNode node) {
        var current = node.interventions();
        var lines = new ArrayList<Line>();
        if (!current.equals(node.inheritedInterventions())) {
            current.stopped().forEach(host -> lines.add(directive("stopped " + host)));
            current.isolated().forEach(host -> lines.add(directive("isolated " + host)));
            current.dropped().forEach(packet -> lines.add(directive("dropped " + text(packet))));
            if (lines.isEmpty()) {
                lines.add(directive("none"));
            }
        }
        return lines;
    }

    static String text(Packet<?> packet) {
        return "%s -> %s %s"
                .formatted(packet.source(), packet.destination(), ValueText.of(packet.message()))
                .replaceAll("\\R|\\s", " ")
                .strip();
    }

    private static Line directive(String text) {
        return new Line.Blank(0, DIRECTIVE + text);
    }

    /// Builds the scenario. Runs model code.
    ///
    /// @param hiddenLines the lines after the current path that an open question hides
    public Scenario scenario(
            String title, String description, String model, List<Line> hiddenLines) {
        var subject = session.subject();
        var start = new Trace(paths.getFirst().getFirst().state(), List.of());
        var header = Scenario.of(title, description, model, subject.instance(), start);
        var lines = lines(paths.getFirst(), 0);
        lines.addAll(hiddenLines);
        for (int i = 1; i < paths.size(); i++) {
            var previous = Set.copyOf(paths.get(i - 1));
            int commonStateCount =
                    (int) paths.get(i).stream().takeWhile(previous::contains).count();
            lines.add(directive("branch " + commonStateCount));
            lines(paths.get(i), commonStateCount).stream()
                    .flatMap(line -> line.toString().lines())
                    .forEach(text -> lines.add(new Line.Blank(0, BRANCH_LINE + " " + text)));
        }
        return header.withLines(lines);
    }

    /// Converts a path of the exploration tree to lines of a scenario file, omitting the first
    /// `skippedStates` states.
    private List<Line> lines(List<ExplorationNode> path, int skippedStates) {
        var subject = session.subject();
        var lines = new ArrayList<Line>();
        var assertedClaims = new HashSet<String>();
        var steps = stepLines(path, Math.max(1, skippedStates)).iterator();
        for (var node : path.subList(skippedStates, path.size())) {
            if (node.parent().isEmpty()) {
                lines.addAll(
                        Scenario.of(
                                        "",
                                        "",
                                        subject.modelNameOrPath(),
                                        subject.instance(),
                                        node.trace())
                                .lines());
            } else {
                if (node.outOfBounds() && !node.parent().get().outOfBounds()) {
                    lines.add(new Line.Lift(0));
                }
                lines.add(steps.next());
            }
            lines.addAll(annotations(node));
            lines.addAll(violationAssertions(node, assertedClaims));
        }
        return lines;
    }

    /// Converts the steps of a path to lines of a scenario file, starting with the step that
    /// leads to the node at index `from`.
    private List<Line> stepLines(List<ExplorationNode> path, int from) {
        var lines = new ArrayList<Line>();
        for (boolean outOfBounds : List.of(false, true)) {
            var nodes =
                    path.stream().skip(from).filter(it -> it.outOfBounds() == outOfBounds).toList();
            if (!nodes.isEmpty()) {
                var trace =
                        new Trace(
                                nodes.getFirst().parent().orElseThrow().state(),
                                nodes.stream().flatMap(it -> it.transition().stream()).toList());
                lines.addAll(Scenario.steps(session.model().instance(outOfBounds), trace));
            }
        }
        return lines;
    }

    /// Returns a `violates` assertion for each claim that is first violated at this node.
    /// Replaying the scenario would fail without these assertions.
    private List<Line> violationAssertions(ExplorationNode node, Set<String> assertedClaims) {
        for (var line : annotations(node)) {
            if (line instanceof Line.Check(var _, Assertion.Violates(var claim))) {
                assertedClaims.add(claim);
            }
        }
        return node
                .claimResults()
                .orElseGet(() -> session.evaluateClaims(node))
                .violations()
                .stream()
                .map(StateClaims.Violation::property)
                .filter(assertedClaims::add)
                .<Line>map(claim -> new Line.Check(0, new Assertion.Violates(claim)))
                .toList();
    }
}
