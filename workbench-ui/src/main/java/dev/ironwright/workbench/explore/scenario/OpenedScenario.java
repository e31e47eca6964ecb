package dev.ironwright.workbench.explore.scenario;

import dev.ironwright.diagrams.picture.StatePicture;
import dev.ironwright.diagrams.picture.StatePictures;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.scenario.QuizReplay;
import dev.ironwright.invariants.scenario.ReplayResult;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioLine;
import dev.ironwright.protocols.Shape;
import dev.ironwright.reports.intervention.ScenarioBranch;
import dev.ironwright.workbench.explore.steps.ExploredModel;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.run.ConfiguredModel;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// A loaded scenario, its model and the result of replaying it.
///
/// @param isGraded whether a lab grades the answers, so that the user must not try steps first
/// @param showsBranches whether the saved branches reveal no hidden state, and are thus opened
public record OpenedScenario(
        ConfiguredModel configuredModel,
        ExploredModel exploredModel,
        List<GlobalState> initialStates,
        QuizReplay quizReplay,
        boolean isGraded,
        boolean showsBranches) {

    public OpenedScenario {
        initialStates = List.copyOf(initialStates);
    }

    /// Replays a scenario, and prepares its questions. Runs model code.
    public static OpenedScenario replay(
            Scenario scenario,
            ConfiguredModel configuredModel,
            ExploredModel exploredModel,
            boolean isGraded) {
        var explorer = exploredModel.exploration(false);
        var completeReplay = explorer.replayRevealingAnswers(scenario);
        var picturedStates =
                completeReplay
                        .trace()
                        .filter(_ -> !completeReplay.questions().isEmpty())
                        .map(Trace::states)
                        .orElse(List.of());
        var cardLabels =
                StatePictures.drawStates(configuredModel.instance(), picturedStates).stream()
                        .flatMap(picture -> picture.items().stream())
                        .filter(item ->
                                !(item.subject() instanceof StatePicture.DepictedSubject.Packet))
                        .flatMap(item -> labelsOf(item.shape()))
                        .distinct()
                        .toList();
        var replay = QuizReplay.of(completeReplay, cardLabels);
        // The first branch is the one that leaves the main path last.
        var sharedStateCount =
                scenario.lines().stream()
                        .flatMap(line -> ScenarioBranch.sharedStateCountOf(line).stream())
                        .findFirst();
        boolean showsDetours =
                !isGraded
                        && sharedStateCount.isPresent()
                        && replay.firstUnsolvedQuestion()
                                .filter(it -> it.stepCount() >= Math.max(1, sharedStateCount.get()))
                                .isPresent();
        return new OpenedScenario(
                configuredModel,
                exploredModel,
                explorer.initialStates(),
                showsDetours ? replay.withLeadingSteps() : replay,
                isGraded,
                showsDetours || replay.firstUnsolvedQuestion().isEmpty());
    }

    private static Stream<String> labelsOf(Shape shape) {
        return Stream.concat(
                Stream.of(shape.label()), shape.parts().stream().flatMap(OpenedScenario::labelsOf));
    }

    /// Returns the scenario, with the answers given so far.
    public Scenario scenario() {
        return replayResult().scenario();
    }

    /// Returns the replay without the states that open questions hide.
    public ReplayResult replayResult() {
        return quizReplay.visibleReplay();
    }

    /// Replays a changed scenario against the same model.
    OpenedScenario withScenario(Scenario newScenario) {
        return withReplay(
                QuizReplay.of(
                        exploredModel.exploration(false).replayRevealingAnswers(newScenario),
                        List.of()));
    }

    OpenedScenario withReplay(QuizReplay newReplay) {
        return new OpenedScenario(
                configuredModel, exploredModel, initialStates, newReplay, isGraded, showsBranches);
    }

    /// Returns the number of visible steps, or -1 if even the initial state is hidden.
    int visibleStepCount() {
        return replayResult().trace().map(trace -> trace.transitions().size()).orElse(-1);
    }

    /// Returns the scenario's lines from the first hidden step on.
    List<ScenarioLine> hiddenLines() {
        var hiddenLines = new ArrayList<ScenarioLine>();
        int stepCount = 0;
        for (var line : scenario().lines()) {
            if (showsBranches && ScenarioBranch.sharedStateCountOf(line).isPresent()) {
                break;
            }
            stepCount += line instanceof ScenarioLine.StepLine ? 1 : 0;
            if (stepCount > visibleStepCount()) {
                hiddenLines.add(line);
            }
        }
        return hiddenLines;
    }

    /// Attaches the scenario's notes, assertions and questions to the visible states.
    void annotatePath(List<ExplorationNode> pathNodes) {
        record PositionedLine(int stateIndex, ScenarioLine line) {}
        Stream.of(
                        replayResult().notes().stream()
                                .map(it -> new PositionedLine(it.stepCount(), it.line())),
                        replayResult().checkResults().stream()
                                .map(it -> new PositionedLine(it.stepCount(), it.line())),
                        replayResult().questions().stream()
                                .map(it -> new PositionedLine(it.stepCount(), it.line())))
                .flatMap(positionedLine -> positionedLine)
                .filter(positionedLine -> positionedLine.stateIndex() <= visibleStepCount())
                .sorted(
                        Comparator.comparingInt(
                                positionedLine -> positionedLine.line().lineNumber()))
                .forEach(positionedLine ->
                        pathNodes
                                .get(positionedLine.stateIndex())
                                .addAnnotation(positionedLine.line()));
    }
}
