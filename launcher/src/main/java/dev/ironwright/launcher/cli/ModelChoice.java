package dev.ironwright.launcher.cli;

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

/// Which model, within which bounds, with which of its claims.
///
/// @param spec the model as named on the command line
/// @param settings bounds that were given
/// @param suggested bounds to take where the model has them and none were given
/// @param properties the claims to look at; all when there are none
record ModelChoice(
        String spec,
        Map<String, String> settings,
        Map<String, String> suggested,
        List<String> properties,
        Optional<Network> network,
        List<Path> classPath) {

    /// The model at hand.
    record Ready(String spec, Loaded loaded, Instance instance) {

        /// The counterexample, to be printed.
        Optional<TraceTree> story(Verdict verdict) {
            return verdict.counterexample().map(trace -> TraceTree.of(trace, instance));
        }

        /// The counterexample in the Informal Trace Format.
        Optional<JsonObject> trace(Verdict verdict) {
            return ItfTrace.counterexample(spec, loaded, instance, verdict);
        }

        /// The same, with these claims alone.
        Ready claiming(List<String> claims, Optional<Network> wanted) {
            var bounds = Maps.transformValues(ModelWords.bounds(instance), ModelWords::setting);
            return new Ready(spec, loaded, loaded.model().claiming(claims).within(bounds, wanted));
        }

        private Origin origin(String label, Optional<String> property) {
            return Origin.of(spec, loaded, instance, label, property);
        }

        /// The way to a goal in the Informal Trace Format.
        JsonObject way(Trace trace, String goal) {
            return ItfTrace.json(
                    origin("reached", Optional.of(goal)), TraceTree.of(trace, instance));
        }

        /// The way to where a goal is out of reach in the Informal Trace Format.
        JsonObject way(GoalObstacle obstacle) {
            return ItfTrace.json(
                    origin("unreached", Optional.of(obstacle.goal())),
                    TraceTree.of(obstacle.trace(), instance));
        }

        /// An execution in the Informal Trace Format.
        JsonObject trace(Trace trace, String label, Optional<String> property) {
            return ItfTrace.json(origin(label, property), TraceTree.of(trace, instance));
        }
    }

    static ModelChoice of(ParsedOptions options) {
        return new ModelChoice(
                options.parameter(0).orElseThrow(),
                options.settings("--set"),
                Map.of(),
                options.all("--property"),
                options.network("--network"),
                ClassPathOption.of(options));
    }

    /// The same with these claims alone, or with all when there are none.
    ModelChoice about(List<String> claims) {
        return new ModelChoice(spec, settings, suggested, claims, network, classPath);
    }

    /// Loads it. The bounds of a seeded bug are those it is found with, unless given.
    Ready load() {
        return load(loaded());
    }

    /// The same with a model that was loaded.
    Ready load(Loaded loaded) {
        var all = new LinkedHashMap<String, String>();
        loaded.variant().ifPresent(variant -> all.putAll(variant.settings()));
        for (var bound : loaded.model().bounds().bounds()) {
            var value = suggested.get(bound.name());
            if (value != null) {
                all.put(bound.name(), value);
            }
        }
        all.putAll(settings);
        try {
            return new Ready(spec, loaded, claiming(loaded.model()).within(all, network));
        } catch (IllegalArgumentException e) {
            throw Failure.refused(String.valueOf(e.getMessage())).asException();
        } catch (MistakeException e) {
            throw Failure.mistaken(e, loaded.sources()).asException();
        }
    }

    Loaded loaded() {
        try {
            return Loader.load(spec, classPath);
        } catch (MistakeException e) {
            throw Failure.mistaken(e, Loader.sources(spec)).asException();
        }
    }

    private Model claiming(Model model) {
        return properties.isEmpty() ? model : model.claiming(properties);
    }
}
