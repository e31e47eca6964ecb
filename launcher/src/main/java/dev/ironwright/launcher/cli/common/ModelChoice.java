package dev.ironwright.launcher.cli.common;

import com.google.common.collect.Maps;
import com.google.gson.JsonObject;

import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.GoalObstacle;
import dev.ironwright.invariants.liveness.Stall;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.operations.prove.ProofAttempt;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.model.Ambiguities;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.reports.ModelDescriptions;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.itf.ItfWriter;
import dev.ironwright.reports.itf.TraceOrigin;
import dev.ironwright.reports.options.CommandLineBuilder;
import dev.ironwright.reports.options.SearchOptions;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The model, bounds and claims selected on the command line.
///
/// @param modelName the model's name or path
/// @param boundSettings the bounds set explicitly
/// @param fallbackSettings fallback values, ignored for bounds that the model does not declare
/// @param selectedClaims the claims to check; empty for all
/// @param optimizes whether the model's classes are rewritten for speed
public record ModelChoice(
        String modelName,
        Map<String, String> boundSettings,
        Map<String, String> fallbackSettings,
        List<String> selectedClaims,
        Optional<Network> networkOverride,
        List<Path> classPath,
        boolean optimizes) {

    public ModelChoice(
            String modelName,
            Map<String, String> boundSettings,
            Map<String, String> fallbackSettings,
            List<String> selectedClaims,
            Optional<Network> networkOverride,
            List<Path> classPath) {
        this(
                modelName,
                boundSettings,
                fallbackSettings,
                selectedClaims,
                networkOverride,
                classPath,
                true);
    }

    /// A loaded model, instantiated with its bounds.
    public record LoadedModel(String modelName, Loaded compiledModel, Instance instance) {

        /// Warns of ambiguous components, for a command without a check report.
        public void warnOfAmbiguities(Console console) {
            Ambiguities.in(instance)
                    .values()
                    .forEach(text -> console.printErr("Warning: " + text + "."));
        }

        /// Returns the verdict's counterexample in printable form.
        public Optional<TraceTree> counterexampleTree(Verdict verdict) {
            return verdict.counterexample().map(trace -> TraceTree.of(trace, instance));
        }

        /// Returns the verdict's counterexample in the Informal Trace Format.
        public Optional<JsonObject> counterexampleItf(Verdict verdict) {
            return ItfWriter.counterexampleJson(modelName, compiledModel, instance, verdict);
        }

        /// Returns a stall in the Informal Trace Format.
        public JsonObject stallItf(Stall stall) {
            return ItfWriter.stallJson(modelName, compiledModel, instance, stall);
        }

        /// Returns this model restricted to the given claims.
        public LoadedModel withClaims(List<String> claimNames, Optional<Network> networkOverride) {
            var boundSettings =
                    Maps.transformValues(
                            ModelDescriptions.boundValues(instance),
                            ModelDescriptions::formatBoundValue);
            return new LoadedModel(
                    modelName,
                    compiledModel,
                    compiledModel
                            .model()
                            .claiming(claimNames)
                            .within(boundSettings, networkOverride));
        }

        private TraceOrigin traceOrigin(String verdictLabel, Optional<String> claimName) {
            return TraceOrigin.of(modelName, compiledModel, instance, verdictLabel, claimName);
        }

        /// Returns the trace to a goal in the Informal Trace Format.
        public JsonObject goalTraceItf(Trace trace, String goalName) {
            return ItfWriter.traceJson(
                    traceOrigin("reached", Optional.of(goalName)), TraceTree.of(trace, instance));
        }

        /// Returns the trace to the state closest to an unreachable goal, in the Informal
        /// Trace Format.
        public JsonObject goalTraceItf(GoalObstacle obstacle) {
            return ItfWriter.traceJson(
                    traceOrigin("unreached", Optional.of(obstacle.goalName())),
                    TraceTree.of(obstacle.trace(), instance));
        }

        /// Returns a trace in the Informal Trace Format.
        public JsonObject toItfTrace(Trace trace, String verdictLabel, Optional<String> claimName) {
            return ItfWriter.traceJson(
                    traceOrigin(verdictLabel, claimName), TraceTree.of(trace, instance));
        }
    }

    public static ModelChoice of(ParsedOptions options) {
        return new ModelChoice(
                options.positionalArgument(0).orElseThrow(),
                options.nameValuePairs("--set"),
                Map.of(),
                options.allValues("--property"),
                options.networkOverride("--network"),
                ClassPathOption.parseEntries(options),
                !options.hasOption(SearchOptions.NO_OPTIMIZATIONS_OPTION));
    }

    /// Returns a copy that selects the given claims, or all claims if the list is empty.
    public ModelChoice withProperties(List<String> claimNames) {
        return new ModelChoice(
                modelName,
                boundSettings,
                fallbackSettings,
                claimNames,
                networkOverride,
                classPath,
                optimizes);
    }

    /// Returns a copy with a scenario's bounds and network, unless options override them.
    public ModelChoice withDefaultsOf(Scenario scenario) {
        var settings = new LinkedHashMap<>(scenario.boundSettings());
        settings.putAll(boundSettings);
        return new ModelChoice(
                modelName,
                settings,
                fallbackSettings,
                selectedClaims,
                networkOverride.or(scenario::network),
                classPath,
                optimizes);
    }

    /// Starts a command line for this model and its bounds.
    public CommandLineBuilder commandLine(String command) {
        return new CommandLineBuilder(command)
                .addArgument(modelName)
                .addClassPath(classPath)
                .addBoundSettings(boundSettings);
    }

    /// Loads the model. A seeded bug supplies its own bounds, unless they are overridden.
    public LoadedModel load() {
        return load(compileModel());
    }

    /// Loads the model, with its `@ProofOnly` claims if `--lemmas` or `--property` asks for any.
    public LoadedModel loadWithLemmas(ParsedOptions options) {
        if (!options.hasOption("--lemmas")) {
            return loadForClaims(selectedClaims);
        }
        var compiled = compileModel();
        if (compiled.sources().files().isEmpty()) {
            throw CommandFailure.usageError(
                    "--lemmas needs the model's source files",
                    "Package the sources next to the classes.");
        }
        return load(withLemmas(compiled, selectedClaims));
    }

    /// Adds the `@ProofOnly` claims, except those that no search can check.
    private static Loaded withLemmas(Loaded compiled, List<String> claimNames) {
        var model = ProofAttempt.withProofOnlyClaims(compiled).model();
        var searchableNames = new ArrayList<String>();
        for (var claim : model.claims()) {
            if (claim.isSearchable()) {
                searchableNames.add(claim.name());
            } else if (claimNames.contains(claim.name())) {
                var feature =
                        claim.timeLimits().isEmpty() ? "chooses a value" : "assumes time limits";
                throw CommandFailure.usageError(
                        claim.name() + " " + feature + ", which a search does not support",
                        "Use prove with --property " + claim.name() + ".");
            }
        }
        return new Loaded(
                compiled.name(),
                model.claiming(searchableNames),
                compiled.sources(),
                compiled.variant(),
                compiled.warnings());
    }

    /// Loads the model, with its `@ProofOnly` claims if it otherwise lacks one of the named claims.
    public LoadedModel loadForClaims(List<String> claimNames) {
        var compiled = compileModel();
        boolean hasAll = claimNames.stream().allMatch(it -> compiled.model().claim(it).isPresent());
        return load(hasAll ? compiled : withLemmas(compiled, claimNames));
    }

    public LoadedModel load(Loaded compiledModel) {
        var mergedSettings = new LinkedHashMap<String, String>();
        compiledModel.variant().ifPresent(variant -> mergedSettings.putAll(variant.settings()));
        var boundsType = compiledModel.model().bounds();
        var recordedSettings = boundsType.withAddedParameters(fallbackSettings);
        for (var bound : boundsType.bounds()) {
            var fallbackValue = recordedSettings.get(bound.name());
            if (fallbackValue != null) {
                mergedSettings.put(bound.name(), fallbackValue);
            }
        }
        mergedSettings.putAll(boundSettings);
        try {
            return new LoadedModel(
                    modelName,
                    compiledModel,
                    withSelectedClaims(compiledModel.model())
                            .within(mergedSettings, networkOverride));
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usageError(String.valueOf(e.getMessage()));
        } catch (MistakeException e) {
            throw CommandFailure.invalidModel(e, compiledModel.sources());
        }
    }

    public Loaded compileModel() {
        try {
            return Loader.withOptimizations(optimizes, () -> Loader.load(modelName, classPath));
        } catch (MistakeException e) {
            throw CommandFailure.invalidModel(e, Loader.sources(modelName));
        }
    }

    private Model withSelectedClaims(Model model) {
        return selectedClaims.isEmpty() ? model : model.claiming(selectedClaims);
    }
}
