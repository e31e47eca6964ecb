package dev.ironwright.invariants.scenario;

import dev.ironwright.explorer.Trace;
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
/// @param name the file name, for error messages
/// @param title the first line
/// @param story the description below the title
/// @param model the model's name, as on the command line
/// @param settings the bounds that override the defaults, in file order
/// @param network the network that overrides the model's own, if any
/// @param lines the body, in order
public record Scenario(
        String name,
        String title,
        String story,
        String model,
        Map<String, String> settings,
        Optional<Network> network,
        List<Line> lines) {

    public Scenario {
        settings = Collections.unmodifiableMap(new LinkedHashMap<>(settings));
        lines = List.copyOf(lines);
    }

    /// Reads a scenario.
    ///
    /// @param name the file name, for error messages
    /// @throws ScenarioException if a line is malformed
    public static Scenario parse(String name, String text) {
        return ScenarioReader.read(name, text);
    }

    /// Creates a scenario from the steps of a trace, without notes or assertions.
    ///
    /// @param model the model's name, as on the command line
    public static Scenario of(
            String title, String story, String model, Instance instance, Trace trace) {
        var emptyScenario =
                new Scenario(
                        "scenario",
                        title.isBlank() ? "Untitled" : title.strip().replaceAll("\\R", " "),
                        story.strip(),
                        model,
                        ScenarioWriter.settings(model, instance),
                        ScenarioWriter.network(instance),
                        List.of());
        return emptyScenario.withLines(new ScenarioWriter(instance).lines(trace));
    }

    /// Returns the scenario's text, which [#parse] reads back.
    public String text() {
        var text = new StringBuilder(title).append('\n');
        if (!story.isEmpty()) {
            text.append(escapeModelLines(story)).append('\n');
        }
        text.append("\nmodel: ").append(model).append('\n');
        settings.forEach((bound, value) ->
                text.append("set: %s=%s\n".formatted(bound, ScenarioReader.setting(value))));
        network.ifPresent(kind -> text.append("network: ").append(kind.label()).append('\n'));
        if (!lines.isEmpty()) {
            text.append('\n');
        }
        lines.forEach(line -> text.append(line).append('\n'));
        return text.toString();
    }

    /// Indents each line of the scenario's description that begins with `model:`. The parser
    /// would otherwise take such a line for the start of the file's header.
    private static String escapeModelLines(String story) {
        return story.replaceAll("(?m)^model:", " model:");
    }

    /// Returns a copy with other lines, renumbered to match its text.
    public Scenario withLines(List<Line> newLines) {
        var updatedScenario = new Scenario(name, title, story, model, settings, network, newLines);
        return parse(name, updatedScenario.text());
    }

    /// Returns a copy with the bounds and network of an instance.
    public Scenario within(Instance instance) {
        var updatedScenario =
                new Scenario(
                        name,
                        title,
                        story,
                        model,
                        ScenarioWriter.settings(model, instance),
                        ScenarioWriter.network(instance),
                        lines);
        return parse(name, updatedScenario.text());
    }

    /// Returns the number of steps before the `lift bounds` line, if there is one.
    public OptionalInt stepsWithinBounds() {
        return lines.stream().anyMatch(Line.Lift.class::isInstance)
                ? OptionalInt.of(
                        (int)
                                lines.stream()
                                        .takeWhile(line -> !(line instanceof Line.Lift))
                                        .filter(Line.Play.class::isInstance)
                                        .count())
                : OptionalInt.empty();
    }

    /// Returns a copy with a line appended.
    public Scenario and(Line line) {
        return withLines(Stream.concat(lines.stream(), Stream.of(line)).toList());
    }

    /// Returns a copy extended by a trace that starts in its last state.
    public Scenario then(Instance instance, Trace continuation) {
        return withLines(
                Stream.concat(lines.stream(), steps(instance, continuation).stream()).toList());
    }

    /// Returns a line for each step of a trace, which may start in any state.
    public static List<Line> steps(Instance instance, Trace trace) {
        return new ScenarioWriter(instance).steps(trace);
    }

    /// Returns a copy with another title and description.
    public Scenario told(String newTitle, String newStory) {
        var updatedScenario =
                new Scenario(name, newTitle, newStory, model, settings, network, lines);
        return parse(name, updatedScenario.text());
    }

    /// Instantiates a model with this scenario's bounds and network.
    ///
    /// @param defaultSettings defaults for the bounds that the scenario omits, such as those of a
    ///   variant
    /// @throws IllegalArgumentException when a setting is unknown, unreadable or out of range
    public Instance instance(Model loadedModel, Map<String, String> defaultSettings) {
        var mergedSettings = new LinkedHashMap<>(defaultSettings);
        mergedSettings.putAll(settings);
        return loadedModel.within(mergedSettings, network);
    }
}
