package dev.ironwright.launcher.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;

import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.itf.ItfTrace;
import dev.ironwright.invariants.itf.ItfValues;
import dev.ironwright.invariants.itf.Origin;
import dev.ironwright.invariants.report.ModelWords;
import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.invariants.report.Trees;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.model.Instance;

import java.util.Map;
import java.util.Optional;

/// Encodes the bounds, values and traces of a model in the Informal Trace Format (ITF).
final class ModelValues {
    private ModelValues() {}

    static JsonObject bounds(Instance instance) {
        return ItfTrace.bounds(ModelWords.bounds(instance));
    }

    static JsonElement value(Object value) {
        return ItfValues.json(Trees.of(value));
    }

    /// Returns the components of a claim by name. Hosts appear as names, without their states.
    static Map<String, JsonElement> tuple(Claim claim, Instance instance) {
        return Json.mapValues(ModelWords.tupleOf(claim, instance), ModelValues::value);
    }

    /// Returns a trace that concerns one claim.
    static JsonObject trace(
            String model, Instance instance, String verdict, Trace trace, String claim) {
        var origin =
                new Origin(
                        model,
                        Optional.empty(),
                        ModelWords.bounds(instance),
                        instance.setup().network(),
                        verdict,
                        Optional.of(claim),
                        Loader.classPath(instance.model()));
        return ItfTrace.json(origin, TraceTree.of(trace, instance));
    }
}
