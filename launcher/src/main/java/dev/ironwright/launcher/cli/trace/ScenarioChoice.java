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

    static ScenarioChoice of(String spec) throws IOException {
        var path = Path.of(spec);
        if (spec.endsWith(EXTENSION) && Files.isRegularFile(path)) {
            var scenario = Scenario.parse(spec, read(path));
            return new ScenarioChoice(scenario, modelOf(path, scenario));
        }
        var all = builtIn();
        var named =
                all.stream()
                        .filter(each -> each.name().equals(spec) || each.spec().equals(spec))
                        .toList();
        return switch (named.size()) {
            case 1 -> of(named.getFirst());
            case 0 -> emptyScenario(spec).orElseThrow(() -> unknown(spec, all));
            default ->
                    throw Failure.refused(
                            "several scenarios are named " + spec,
                            "Specify one of: "
                                    + named.stream().map(BuiltIn::spec).collect(joining(", ")));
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

    private static ScenarioChoice of(BuiltIn chosen) {
        var scenario = Scenario.parse(chosen.name() + EXTENSION, chosen.text());
        return new ScenarioChoice(scenario, scenario.model());
    }

    /// Returns a scenario without steps if the argument names a model instead of a scenario.
    private static Optional<ScenarioChoice> emptyScenario(String spec) {
        var known = Library.builtIn().entry(spec.replaceFirst(":.*", "")).isPresent();
        if (!known && !Files.exists(Path.of(spec.replaceFirst(":[^:/\\\\]*$", "")))) {
            return Optional.empty();
        }
        var empty =
                new Scenario(
                        spec, "Initial state", "", spec, Map.of(), Optional.empty(), List.of());
        return Optional.of(new ScenarioChoice(empty, spec));
    }

    private static Failure unknown(String spec, List<BuiltIn> all) {
        var names = all.stream().flatMap(each -> Stream.of(each.name(), each.spec())).toList();
        var message = "no such scenario: " + spec;
        return ClosestName.to(spec, names)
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
