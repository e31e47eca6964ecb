package dev.ironwright.launcher.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;

import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.ModelDescriptions;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.ValueTrees;
import dev.ironwright.reports.itf.ItfValues;
import dev.ironwright.reports.itf.ItfWriter;
import dev.ironwright.reports.itf.TraceOrigin;

import java.util.Map;
import java.util.Optional;

/// Encodes the bounds, values and traces of a model in the Informal Trace Format (ITF).
final class ModelJsonEncoder {
    private ModelJsonEncoder() {}

    static JsonObject encodeBounds(Instance instance) {
        return ItfWriter.boundsJson(ModelDescriptions.boundValues(instance));
    }

    static JsonElement encodeValue(Object value) {
        return ItfValues.toJson(ValueTrees.of(value));
    }

    /// Returns the components of a claim by name. Hosts appear as names, without their states.
    static Map<String, JsonElement> encodeBinding(Claim claim, Instance instance) {
        return Json.mapValues(
                ModelDescriptions.claimArguments(claim, instance), ModelJsonEncoder::encodeValue);
    }

    /// Returns a trace that concerns one claim.
    static JsonObject encodeTrace(
            String modelName,
            Instance instance,
            String verdictLabel,
            Trace trace,
            String claimName) {
        return encodeTrace(modelName, instance, verdictLabel, trace, Optional.of(claimName));
    }

    static JsonObject encodeTrace(
            String modelName,
            Instance instance,
            String verdictLabel,
            Trace trace,
            Optional<String> claimName) {
        var origin =
                new TraceOrigin(
                        modelName,
                        Optional.empty(),
                        ModelDescriptions.boundValues(instance),
                        instance.setup().network(),
                        verdictLabel,
                        claimName,
                        Loader.classPath(instance.model()));
        return ItfWriter.traceJson(origin, TraceTree.of(trace, instance));
    }
}
