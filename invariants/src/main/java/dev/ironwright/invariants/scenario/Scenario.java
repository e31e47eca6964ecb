package dev.ironwright.invariants.scenario;

import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/// A scripted execution of a model, stored as text: a description, steps, notes and assertions.
///
/// ```
/// Duelling leaders
/// Two proposers keep each other from deciding.
///
/// model: paxos
/// set: lastBallot=3
///
/// proposer0: StartBallot
/// acceptor0: GivePromise <- proposer0 Prepare[ballot=1]
/// note: acceptor0 has promised ballot 1.
/// check: acceptor0.promised == 1
/// ```
///
/// @param fileName the file name, for error messages
/// @param title the first line
/// @param description the description below the title
/// @param modelName the model's name, as on the command line
/// @param boundSettings the bounds that override the defaults, in file order
/// @param network the network that overrides the model's own, if any
/// @param lines the body, in order
public record Scenario(
        String fileName,
        String title,
        String description,
        String modelName,
        Map<String, String> boundSettings,
        Optional<Network> network,
        List<ScenarioLine> lines) {

    public Scenario {
        boundSettings = Collections.unmodifiableMap(new LinkedHashMap<>(boundSettings));
        lines = List.copyOf(lines);
    }

    /// Reads a scenario.
    ///
    /// @param fileName the file name, for error messages
    /// @throws ScenarioSyntaxException if a line is malformed
    public static Scenario parse(String fileName, String text) {
        return ScenarioReader.read(fileName, text);
    }

    /// Creates a scenario from the steps of a trace, without notes or assertions.
    ///
    /// @param modelName the model's name, as on the command line
    public static Scenario fromTrace(
            String title,
            String description,
            String modelName,
            Instance modelInstance,
            Trace trace) {
        var emptyScenario =
                new Scenario(
                        "scenario",
                        title.isBlank() ? "Untitled" : title.strip().replaceAll("\\R", " "),
                        description.strip(),
                        modelName,
                        ScenarioWriter.nonDefaultSettings(modelName, modelInstance),
                        ScenarioWriter.nonDefaultNetwork(modelInstance),
                        List.of());
        return emptyScenario.withLines(
                new ScenarioWriter(modelInstance, SuccessorGenerator.along(modelInstance, trace))
                        .scenarioLinesOf(trace));
    }

    /// Returns the scenario's text, which [#parse] reads back.
    public String toText() {
        var text = new StringBuilder(title).append('\n');
        if (!description.isEmpty()) {
            text.append(escapeModelLines(description)).append('\n');
        }
        text.append("\nmodel: ").append(modelName).append('\n');
        boundSettings.forEach((boundName, value) ->
                text.append(
                        "set: %s=%s\n".formatted(boundName, ScenarioReader.encodeSetting(value))));
        network.ifPresent(
                networkKind -> text.append("network: ").append(networkKind.label()).append('\n'));
        if (!lines.isEmpty()) {
            text.append('\n');
        }
        lines.forEach(line -> text.append(line).append('\n'));
        return text.toString();
    }

    /// Indents each line of the scenario's description that begins with `model:`. The parser
    /// would otherwise take such a line for the start of the file's header.
    private static String escapeModelLines(String description) {
        return description.replaceAll("(?m)^model:", " model:");
    }

    /// Returns a copy with other lines, renumbered to match its text.
    public Scenario withLines(List<ScenarioLine> newLines) {
        var updatedScenario =
                new Scenario(
                        fileName, title, description, modelName, boundSettings, network, newLines);
        return parse(fileName, updatedScenario.toText());
    }

    /// Returns a copy that names its model differently.
    public Scenario withModelName(String newModelName) {
        return new Scenario(
                fileName, title, description, newModelName, boundSettings, network, lines);
    }

    /// Returns a copy with the bounds and network of an instance.
    public Scenario withBoundsOf(Instance modelInstance) {
        var updatedScenario =
                new Scenario(
                        fileName,
                        title,
                        description,
                        modelName,
                        ScenarioWriter.nonDefaultSettings(modelName, modelInstance),
                        ScenarioWriter.nonDefaultNetwork(modelInstance),
                        lines);
        return parse(fileName, updatedScenario.toText());
    }

    /// Returns the number of steps before the `lift bounds` line, if there is one.
    public OptionalInt stepCountWithinBounds() {
        return lines.stream().anyMatch(ScenarioLine.LiftBoundsLine.class::isInstance)
                ? OptionalInt.of(
                        (int)
                                lines.stream()
                                        .takeWhile(line ->
                                                !(line instanceof ScenarioLine.LiftBoundsLine))
                                        .filter(ScenarioLine.StepLine.class::isInstance)
                                        .count())
                : OptionalInt.empty();
    }

    /// Returns a copy with a line appended.
    public Scenario withLineAppended(ScenarioLine line) {
        return withLines(Stream.concat(lines.stream(), Stream.of(line)).toList());
    }

    /// Returns a line for each step of a trace, which may start in any state.
    public static List<ScenarioLine> stepLinesOf(Instance modelInstance, Trace trace) {
        return new ScenarioWriter(modelInstance).stepLinesOf(trace);
    }

    /// Returns a copy with another title and description.
    public Scenario withTitleAndDescription(String newTitle, String newDescription) {
        var updatedScenario =
                new Scenario(
                        fileName,
                        newTitle,
                        newDescription,
                        modelName,
                        boundSettings,
                        network,
                        lines);
        return parse(fileName, updatedScenario.toText());
    }

    /// Instantiates a model with this scenario's bounds and network.
    ///
    /// @param defaultSettings defaults for the bounds that the scenario omits, such as those of a
    ///   variant
    /// @throws IllegalArgumentException when a setting is unknown, unreadable or out of range
    public Instance instantiate(Model loadedModel, Map<String, String> defaultSettings) {
        var mergedSettings = new LinkedHashMap<>(defaultSettings);
        mergedSettings.putAll(boundSettings);
        return loadedModel.within(mergedSettings, network);
    }
}
