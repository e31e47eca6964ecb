package dev.ironwright.launcher.cli.trace;

import static java.util.stream.Collectors.joining;

import dev.ironwright.diagrams.page.EmbeddedScenario;
import dev.ironwright.invariants.scenario.Assertion;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioLine;
import dev.ironwright.launcher.cli.common.ClassPathOption;
import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.protocols.internal.ClosestName;
import dev.ironwright.protocols.internal.FileNames;
import dev.ironwright.protocols.loader.Library;
import dev.ironwright.protocols.loader.ModelPlace;
import dev.ironwright.protocols.loader.internal.source.InputFileKind;
import dev.ironwright.reports.itf.StoredPaths;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The scenario named on the command line: a built-in one, a file, or an empty scenario if the
/// argument names a model.
///
/// @param modelName the name or path of the scenario's model
/// @param isModelOfFile whether a file has chosen the model
public record ScenarioChoice(Scenario scenario, String modelName, boolean isModelOfFile) {

    private static final String FILE_EXTENSION = ".scenario";

    /// A scenario bundled with a built-in protocol.
    public record BuiltInScenario(String modelName, String name, String text) {

        String title() {
            return Scenario.parse(name + FILE_EXTENSION, text).title();
        }

        String qualifiedName() {
            return modelName + "/" + name;
        }
    }

    /// Returns all built-in scenarios, ordered by model and name.
    public static List<BuiltInScenario> builtInScenarios() {
        return Library.builtIn().entries().stream()
                .flatMap(entry ->
                        entry.scenarios().stream()
                                .map(file ->
                                        new BuiltInScenario(
                                                entry.name(),
                                                withoutExtension(file.name()),
                                                file.text())))
                .toList();
    }

    private static String withoutExtension(String fileName) {
        return fileName.substring(0, fileName.length() - FILE_EXTENSION.length());
    }

    static ScenarioChoice of(String scenarioOrModelName) throws IOException {

        if ((FileNames.hasExtension(scenarioOrModelName, FILE_EXTENSION)
                        || EmbeddedScenario.isPage(scenarioOrModelName))
                && Files.isRegularFile(Path.of(scenarioOrModelName))) {
            var path = Path.of(scenarioOrModelName);
            var scenario = Scenario.parse(scenarioOrModelName, readScenarioText(path));
            return new ScenarioChoice(
                    scenario, new StoredPaths(path).findScenarioModel(scenario.modelName()), true);
        }
        var builtInScenarios = builtInScenarios();
        var matchingScenarios =
                builtInScenarios.stream()
                        .filter(builtInScenario ->
                                builtInScenario.name().equals(scenarioOrModelName)
                                        || builtInScenario
                                                .qualifiedName()
                                                .equals(scenarioOrModelName))
                        .toList();
        return switch (matchingScenarios.size()) {
            case 1 -> of(matchingScenarios.getFirst());
            case 0 ->
                    emptyScenario(scenarioOrModelName)
                            .orElseThrow(() ->
                                    unknownScenarioError(scenarioOrModelName, builtInScenarios));
            default ->
                    throw CommandFailure.usageError(
                            "several scenarios are named " + scenarioOrModelName,
                            "Specify one of: "
                                    + matchingScenarios.stream()
                                            .map(BuiltInScenario::qualifiedName)
                                            .collect(joining(", ")));
        };
    }

    private static String readScenarioText(Path path) throws IOException {
        try {
            return EmbeddedScenario.read(path);
        } catch (InputFileKind.TooLargeException | EmbeddedScenario.NoScenarioException e) {
            throw CommandFailure.usageError(
                    "cannot read the scenario %s: %s".formatted(path, e.getMessage()));
        }
    }

    private static ScenarioChoice of(BuiltInScenario builtInScenario) {
        var scenario =
                Scenario.parse(builtInScenario.name() + FILE_EXTENSION, builtInScenario.text());
        return new ScenarioChoice(scenario, scenario.modelName(), false);
    }

    /// Returns a scenario with no steps for the named model, or empty if `modelName` is
    /// neither a built-in model nor an existing path.
    private static Optional<ScenarioChoice> emptyScenario(String modelName) {
        if (ModelPlace.in(Path.of(""), modelName).isEmpty()) {
            return Optional.empty();
        }
        var emptyScenario =
                new Scenario(
                        modelName,
                        "Initial state",
                        "",
                        modelName,
                        Map.of(),
                        Optional.empty(),
                        List.of());
        return Optional.of(new ScenarioChoice(emptyScenario, modelName, false));
    }

    private static CommandFailure unknownScenarioError(
            String scenarioName, List<BuiltInScenario> builtInScenarios) {
        var knownNames =
                builtInScenarios.stream()
                        .flatMap(builtInScenario ->
                                Stream.of(builtInScenario.name(), builtInScenario.qualifiedName()))
                        .toList();
        var message = "no such scenario: " + scenarioName;
        return ClosestName.findClosest(scenarioName, knownNames)
                .map(suggestion ->
                        CommandFailure.usageError(message, "Did you mean " + suggestion + "?"))
                .orElseGet(() ->
                        CommandFailure.usageError(
                                message, "Run ./ironwright scenario to list the scenarios."));
    }

    /// Returns the scenario with a model that the user has named.
    ScenarioChoice withModel(String name) {
        return new ScenarioChoice(scenario, name, false);
    }

    /// Loads the model with the scenario's bounds and network, unless options override them.
    ModelChoice.LoadedModel loadModel(ParsedOptions options) {
        var boundSettings = new LinkedHashMap<>(scenario.boundSettings());
        boundSettings.putAll(options.nameValuePairs("--set"));
        var network = options.networkOverride("--network").or(scenario::network);
        var choice =
                new ModelChoice(
                        modelName,
                        boundSettings,
                        Map.of(),
                        List.of(),
                        network,
                        ClassPathOption.parseEntries(options));
        return isModelOfFile
                ? ModelOfFile.load(choice, violatedClaimNames(), options)
                : choice.loadForClaims(violatedClaimNames());
    }

    private List<String> violatedClaimNames() {
        var names = new ArrayList<String>();
        for (var line : scenario.lines()) {
            if (line instanceof ScenarioLine.CheckLine(var _, Assertion.ViolatesClaim(var name))) {
                names.add(name);
            }
        }
        return names;
    }
}
