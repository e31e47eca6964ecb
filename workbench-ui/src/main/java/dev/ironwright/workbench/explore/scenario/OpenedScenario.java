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

    /// Replays a changed scenario against the same model.
    OpenedScenario withScenario(Scenario newScenario) {
        return new OpenedScenario(
                newScenario, subject, model, initial, model.exploration(false).replay(newScenario));
    }

    /// Returns the number of visible steps, or -1 if even the initial state is hidden.
    int visibleSteps() {
        return replayed.trace().map(trace -> trace.transitions().size()).orElse(-1);
    }

    /// Returns the scenario's lines from the first hidden step on.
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

    /// Attaches the scenario's notes, assertions and questions to the visible states.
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
