package dev.ironwright.workbench.explore.scenario;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.invariants.scenario.Line;
import dev.ironwright.invariants.scenario.ReplayResult;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.workbench.explore.steps.ExploredModel;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.run.Subject;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// A loaded scenario, its model and the result of replaying it.
public record OpenedScenario(
        Scenario scenario,
        Subject subject,
        ExploredModel model,
        List<GlobalState> initial,
        ReplayResult replayed) {

    public OpenedScenario {
        initial = List.copyOf(initial);
    }

    /// The same with other lines, replayed anew.
    OpenedScenario withScenario(Scenario changed) {
        return new OpenedScenario(
                changed, subject, model, initial, model.exploration(false).replay(changed));
    }

    /// How many steps are shown; -1 when not even the start is.
    int visibleSteps() {
        return replayed.trace().map(trace -> trace.transitions().size()).orElse(-1);
    }

    /// The lines behind the steps that are shown.
    List<Line> hiddenLines() {
        var hiddenLines = new ArrayList<Line>();
        int steps = 0;
        for (var line : scenario.lines()) {
            steps += line instanceof Line.Play ? 1 : 0;
            if (steps > visibleSteps()) {
                hiddenLines.add(line);
            }
        }
        return hiddenLines;
    }

    /// Puts notes, assertions and questions to the states that are shown.
    void annotate(List<ExplorationNode> path) {
        record PositionedLine(int position, Line line) {}
        Stream.of(
                        replayed.notes().stream()
                                .map(it -> new PositionedLine(it.position(), it.line())),
                        replayed.checks().stream()
                                .map(it -> new PositionedLine(it.position(), it.line())),
                        replayed.questions().stream()
                                .map(it -> new PositionedLine(it.position(), it.line())))
                .flatMap(each -> each)
                .filter(each -> each.position() <= visibleSteps())
                .sorted(Comparator.comparingInt(each -> each.line().number()))
                .forEach(each -> path.get(each.position()).annotate(each.line()));
    }
}
