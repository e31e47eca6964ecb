package dev.ironwright.launcher.cli.common;

import com.google.common.collect.Maps;
import com.google.gson.JsonObject;

import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.itf.ItfTrace;
import dev.ironwright.invariants.itf.Origin;
import dev.ironwright.invariants.liveness.GoalObstacle;
import dev.ironwright.invariants.report.ModelWords;
import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Model;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The model, bounds and claims selected on the command line.
///
/// @param spec the model's name or path
/// @param settings the bounds set explicitly
/// @param suggested fallback values, ignored for bounds that the model does not declare
/// @param properties the claims to check; empty for all
public record ModelChoice(
        String spec,
        Map<String, String> settings,
        Map<String, String> suggested,
        List<String> properties,
        Optional<Network> network,
        List<Path> classPath) {

    /// A loaded model, instantiated with its bounds.
    public record LoadedModel(String spec, Loaded loaded, Instance instance) {

        /// Returns the verdict's counterexample in printable form.
        public Optional<TraceTree> counterexampleTree(Verdict verdict) {
            return verdict.counterexample().map(trace -> TraceTree.of(trace, instance));
        }

        /// Returns the verdict's counterexample in the Informal Trace Format.
        public Optional<JsonObject> trace(Verdict verdict) {
            return ItfTrace.counterexample(spec, loaded, instance, verdict);
        }

        /// Returns this model restricted to the given claims.
        public LoadedModel claiming(List<String> claims, Optional<Network> networkOverride) {
            var bounds = Maps.transformValues(ModelWords.bounds(instance), ModelWords::setting);
            return new LoadedModel(
                    spec, loaded, loaded.model().claiming(claims).within(bounds, networkOverride));
        }

        private Origin origin(String label, Optional<String> property) {
            return Origin.of(spec, loaded, instance, label, property);
        }

        /// Returns the trace to a goal in the Informal Trace Format.
        public JsonObject goalTrace(Trace trace, String goal) {
            return ItfTrace.json(
                    origin("reached", Optional.of(goal)), TraceTree.of(trace, instance));
        }

        /// Returns the trace to the state closest to an unreachable goal, in the Informal
        /// Trace Format.
        public JsonObject goalTrace(GoalObstacle obstacle) {
            return ItfTrace.json(
                    origin("unreached", Optional.of(obstacle.goal())),
                    TraceTree.of(obstacle.trace(), instance));
        }

        /// Returns a trace in the Informal Trace Format.
        public JsonObject trace(Trace trace, String label, Optional<String> property) {
            return ItfTrace.json(origin(label, property), TraceTree.of(trace, instance));
        }
    }

    public static ModelChoice of(ParsedOptions options) {
        return new ModelChoice(
                options.parameter(0).orElseThrow(),
                options.settings("--set"),
                Map.of(),
                options.all("--property"),
                options.network("--network"),
                ClassPathOption.of(options));
    }

    /// Returns a copy that selects the given claims, or all claims if the list is empty.
    public ModelChoice withProperties(List<String> claims) {
        return new ModelChoice(spec, settings, suggested, claims, network, classPath);
    }

    /// Loads the model. A seeded bug supplies its own bounds, unless they are overridden.
    public LoadedModel load() {
        return load(loaded());
    }

    public LoadedModel load(Loaded loadedModel) {
        var mergedSettings = new LinkedHashMap<String, String>();
        loadedModel.variant().ifPresent(variant -> mergedSettings.putAll(variant.settings()));
        for (var bound : loadedModel.model().bounds().bounds()) {
            var value = suggested.get(bound.name());
            if (value != null) {
                mergedSettings.put(bound.name(), value);
            }
        }
        mergedSettings.putAll(settings);
        try {
            return new LoadedModel(
                    spec,
                    loadedModel,
                    claiming(loadedModel.model()).within(mergedSettings, network));
        } catch (IllegalArgumentException e) {
            throw Failure.refused(String.valueOf(e.getMessage()));
        } catch (MistakeException e) {
            throw Failure.mistaken(e, loadedModel.sources());
        }
    }

    public Loaded loaded() {
        try {
            return Loader.load(spec, classPath);
        } catch (MistakeException e) {
            throw Failure.mistaken(e, Loader.sources(spec));
        }
    }

    private Model claiming(Model model) {
        return properties.isEmpty() ? model : model.claiming(properties);
    }
}
