package dev.ironwright.launcher.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;

import dev.ironwright.explorer.Shares;
import dev.ironwright.invariants.Estimate;
import dev.ironwright.invariants.Growth;
import dev.ironwright.invariants.advice.Advice;
import dev.ironwright.invariants.advice.SearchOverride;
import dev.ironwright.invariants.advice.SizeReport;
import dev.ironwright.invariants.advice.StateCount;
import dev.ironwright.invariants.itf.ItfTrace;
import dev.ironwright.invariants.report.ModelWords;
import dev.ironwright.protocols.model.Instance;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/// Builds the output of `estimate --format json`.
public final class EstimateJson {

    private EstimateJson() {}

    public static JsonObject of(String model, Instance instance, SizeReport size) {
        var estimate = size.whole();
        var json = new JsonObject();
        json.addProperty("model", model);
        json.add("bounds", ItfTrace.bounds(ModelWords.bounds(instance)));
        json.addProperty("complete", estimate.complete());
        json.addProperty("distinctStates", estimate.census().distinct());
        json.addProperty("depth", estimate.census().depth());
        json.add("forecast", CheckJson.orNull(estimate.forecast().map(CheckJson::forecast)));
        json.add("factors", factors(size.growths()));
        json.add("contributions", contributions(estimate.contributions()));
        json.add("hosts", hosts(estimate.shares().hosts()));
        json.add("messages", counts(estimate.shares().messages()));
        json.add("channels", counts(estimate.shares().channels()));
        json.add("unmentioned", CheckJson.orNull(estimate.unmentioned().map(EstimateJson::texts)));
        var advice = new JsonArray();
        size.advice().forEach(each -> advice.add(advice(each)));
        json.add("advice", advice);
        json.add("obstacles", texts(size.obstacles()));
        json.add("applied", JsonNull.INSTANCE);
        return json;
    }

    /// What came of an advice that was followed.
    ///
    /// @param keep the command that does the same again
    public static JsonObject applied(SizeReport size, SizeReport.Applied applied, String keep) {
        var json = advice(applied.advice());
        json.add("before", count(size.explored()));
        json.add("after", count(applied.after()));
        json.addProperty("keep", keep);
        return json;
    }

    private static JsonObject advice(Advice advice) {
        var json = new JsonObject();
        json.addProperty("kind", advice.kind().label());
        json.addProperty("text", advice.what());
        json.add("factor", finite(advice.gain().factor()));
        json.addProperty("measured", advice.gain().measured());
        json.add("write", orNull(advice.write()));
        json.add(
                "settings",
                strings(advice.change().map(SearchOverride::settings).orElse(Map.of())));
        json.add("options", strings(advice.change().map(SearchOverride::options).orElse(Map.of())));
        json.addProperty("applies", advice.change().isPresent());
        return json;
    }

    private static JsonObject count(StateCount count) {
        var json = new JsonObject();
        json.addProperty("distinctStates", count.census().distinct());
        json.addProperty("complete", count.complete());
        json.add("states", finite(count.states()));
        json.addProperty("seconds", count.census().elapsed().toMillis() / 1e3);
        return json;
    }

    private static JsonElement finite(double number) {
        return Double.isInfinite(number) ? JsonNull.INSTANCE : new JsonPrimitive(number);
    }

    private static JsonElement orNull(Optional<String> text) {
        return text.<JsonElement>map(JsonPrimitive::new).orElse(JsonNull.INSTANCE);
    }

    private static JsonObject strings(Map<String, String> all) {
        var json = new JsonObject();
        all.forEach(json::addProperty);
        return json;
    }

    private static JsonObject factors(List<Growth> growths) {
        var json = new JsonObject();
        for (var growth : growths) {
            var one = new JsonObject();
            one.addProperty("to", growth.to());
            one.add("factor", orNull(growth.factor()));
            one.add("states", orNull(growth.states()));
            json.add(growth.bound(), one);
        }
        return json;
    }

    private static JsonElement orNull(OptionalDouble number) {
        return number.isPresent() ? new JsonPrimitive(number.getAsDouble()) : JsonNull.INSTANCE;
    }

    private static JsonObject contributions(List<Estimate.Contribution> all) {
        var json = new JsonObject();
        all.forEach(each -> json.addProperty(each.part(), each.factor()));
        return json;
    }

    private static JsonObject hosts(List<Shares.Host> hosts) {
        var json = new JsonObject();
        for (var host : hosts) {
            var one = new JsonObject();
            one.addProperty("states", host.states());
            one.add("fields", counts(host.fields()));
            json.add(host.id().toString(), one);
        }
        return json;
    }

    private static JsonObject counts(Map<String, Long> counts) {
        var json = new JsonObject();
        counts.forEach(json::addProperty);
        return json;
    }

    private static JsonArray texts(List<String> texts) {
        var array = new JsonArray();
        texts.forEach(array::add);
        return array;
    }
}
