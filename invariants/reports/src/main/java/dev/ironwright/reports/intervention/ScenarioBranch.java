package dev.ironwright.reports.intervention;

import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioLine;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A further path of an exploration, which a scenario stores in comments after its own path. The
/// line `#@ branch N` starts a path that shares its first N states with the previous one, and each
/// of its lines begins with `#>`.
///
/// @param scenario the whole path. The shared states have their faults, but no notes or assertions
public record ScenarioBranch(int sharedStateCount, Scenario scenario) {
    public static final String LINE_PREFIX = "#>";

    /// Returns the branches of a scenario, in order.
    public static List<ScenarioBranch> allOf(Scenario scenario) {
        var branches = new ArrayList<ScenarioBranch>();
        var lines = scenario.lines();
        for (int i = 0; i < lines.size(); i++) {
            var count = sharedStateCountOf(lines.get(i));
            if (count.isPresent()) {
                var previous = branches.isEmpty() ? scenario : branches.getLast().scenario;
                branches.add(of(previous, count.get(), lines.subList(i + 1, lines.size())));
            }
        }
        return branches;
    }

    /// Returns the number of shared states, if the line starts a branch.
    public static Optional<Integer> sharedStateCountOf(ScenarioLine line) {
        return InterventionDirectives.directiveOf(line)
                .filter(it -> it.matches("branch \\d{1,9}"))
                .map(it -> Integer.valueOf(it.substring("branch ".length())));
    }

    private static ScenarioBranch of(
            Scenario previous, int sharedStateCount, List<ScenarioLine> remainingLines) {
        var text = new StringBuilder(previous.withLines(List.of()).toText()).append('\n');
        int stateCount = 1;
        for (var line : previous.lines()) {
            if (sharedStateCountOf(line).isPresent()) {
                break;
            }
            stateCount += line instanceof ScenarioLine.StepLine ? 1 : 0;
            boolean isShared =
                    switch (line) {
                        case ScenarioLine.StartLine _ -> sharedStateCount > 0;
                        case ScenarioLine.LiftBoundsLine _ -> stateCount < sharedStateCount;
                        case ScenarioLine.StepLine _, ScenarioLine.BlankOrComment _ ->
                                stateCount <= sharedStateCount;
                        default -> false;
                    };
            if (isShared) {
                text.append(line).append('\n');
            }
        }
        remainingLines.stream()
                .map(ScenarioLine::toString)
                .takeWhile(it -> it.startsWith(LINE_PREFIX))
                .map(it -> it.substring(Math.min(it.length(), LINE_PREFIX.length() + 1)))
                .forEach(it -> text.append(it).append('\n'));
        return new ScenarioBranch(
                sharedStateCount,
                Scenario.parse(previous.fileName() + " (saved branch)", text.toString()));
    }
}
