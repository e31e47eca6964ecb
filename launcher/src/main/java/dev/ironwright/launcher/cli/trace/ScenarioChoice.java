package dev.ironwright.launcher.cli.trace;

import static java.util.stream.Collectors.joining;

import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.launcher.cli.common.ClassPathOption;
import dev.ironwright.launcher.cli.common.Failure;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.protocols.internal.ClosestName;
import dev.ironwright.protocols.loader.Library;
import dev.ironwright.protocols.loader.ModelPlace;
import dev.ironwright.protocols.loader.UndecodableException;
import dev.ironwright.protocols.loader.internal.source.InputFile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The scenario named on the command line: a built-in one, a file, or an empty scenario if the
/// argument names a model.
///
/// @param model the name or path of the scenario's model
public record ScenarioChoice(Scenario scenario, String model) {

    private static final String EXTENSION = ".scenario";

    /// A scenario bundled with a built-in protocol.
    public record BuiltIn(String model, String name, String text) {

        String title() {
            return Scenario.parse(name + EXTENSION, text).title();
        }

        String spec() {
            return model + "/" + name;
        }
    }

    /// Returns all built-in scenarios, ordered by model and name.
    public static List<BuiltIn> builtIn() {
        return Library.builtIn().entries().stream()
                .flatMap(entry ->
                        entry.scenarios().stream()
                                .map(file ->
                                        new BuiltIn(
                                                entry.name(), nameOf(file.name()), file.text())))
                .toList();
    }

    private static String nameOf(String file) {
        return file.substring(0, file.length() - EXTENSION.length());
    }

    static ScenarioChoice of(String modelName) throws IOException {
        var path = Path.of(modelName);
        if (modelName.endsWith(EXTENSION) && Files.isRegularFile(path)) {
            var scenario = Scenario.parse(modelName, read(path));
            return new ScenarioChoice(scenario, modelOf(path, scenario));
        }
        var builtInScenarios = builtIn();
        var matchingScenarios =
                builtInScenarios.stream()
                        .filter(each ->
                                each.name().equals(modelName) || each.spec().equals(modelName))
                        .toList();
        return switch (matchingScenarios.size()) {
            case 1 -> of(matchingScenarios.getFirst());
            case 0 ->
                    emptyScenario(modelName)
                            .orElseThrow(() -> unknownScenarioError(modelName, builtInScenarios));
            default ->
                    throw Failure.refused(
                            "several scenarios are named " + modelName,
                            "Specify one of: "
                                    + matchingScenarios.stream()
                                            .map(BuiltIn::spec)
                                            .collect(joining(", ")));
        };
    }

    private static String read(Path path) throws IOException {
        try {
            return InputFile.SCENARIO.read(path);
        } catch (UndecodableException | InputFile.TooLargeException e) {
            throw Failure.refused(
                    "cannot read the scenario %s: %s".formatted(path, e.getMessage()));
        }
    }

    /// Resolves a scenario's model. A path relative to the scenario file takes precedence over
    /// one relative to the working directory.
    private static String modelOf(Path path, Scenario scenario) {
        var folder = path.toAbsolutePath().resolveSibling("");
        return ModelPlace.in(folder, scenario.model()).orElse(scenario.model());
    }

    private static ScenarioChoice of(BuiltIn builtInScenario) {
        var scenario = Scenario.parse(builtInScenario.name() + EXTENSION, builtInScenario.text());
        return new ScenarioChoice(scenario, scenario.model());
    }

    /// Returns a scenario without steps if the argument names a model instead of a scenario.
    private static Optional<ScenarioChoice> emptyScenario(String modelName) {
        var isBuiltInModel = Library.builtIn().entry(modelName.replaceFirst(":.*", "")).isPresent();
        if (!isBuiltInModel && !Files.exists(Path.of(modelName.replaceFirst(":[^:/\\\\]*$", "")))) {
            return Optional.empty();
        }
        var empty =
                new Scenario(
                        modelName,
                        "Initial state",
                        "",
                        modelName,
                        Map.of(),
                        Optional.empty(),
                        List.of());
        return Optional.of(new ScenarioChoice(empty, modelName));
    }

    private static Failure unknownScenarioError(String modelName, List<BuiltIn> builtInScenarios) {
        var names =
                builtInScenarios.stream()
                        .flatMap(each -> Stream.of(each.name(), each.spec()))
                        .toList();
        var message = "no such scenario: " + modelName;
        return ClosestName.to(modelName, names)
                .map(suggestion -> Failure.refused(message, "Did you mean " + suggestion + "?"))
                .orElseGet(() ->
                        Failure.refused(
                                message, "Run ./ironwright scenario to list the scenarios."));
    }

    /// Loads the model with the scenario's bounds and network, unless options override them.
    ModelChoice.LoadedModel load(ParsedOptions options) {
        var settings = new LinkedHashMap<>(scenario.settings());
        settings.putAll(options.settings("--set"));
        var network = options.network("--network").or(scenario::network);
        return new ModelChoice(
                        model, settings, Map.of(), List.of(), network, ClassPathOption.of(options))
                .load();
    }
}
