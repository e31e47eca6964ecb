package dev.ironwright.launcher.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;

import dev.ironwright.invariants.induction.InductionReport;
import dev.ironwright.invariants.induction.inference.InferenceOutcome;
import dev.ironwright.invariants.internal.induct.InferenceResult;
import dev.ironwright.invariants.itf.ItfTrace;
import dev.ironwright.invariants.report.ModelWords;
import dev.ironwright.protocols.model.Instance;

import java.time.Duration;
import java.util.List;

/// Builds the output of `infer --format json`.
public final class InferenceJson {
    private final String model;
    private final InferenceResult result;
    private final JsonObject json;

    private InferenceJson(String model, InferenceResult result) {
        this.model = model;
        this.result = result;
        json = of(model, "", result.elapsed());
    }

    /// Returns a report in which nothing was decided. It has every key.
    public static JsonObject of(String model, String why, Duration elapsed) {
        var json = new JsonObject();
        json.addProperty("model", model);
        json.add("bounds", new JsonObject());
        json.addProperty("verdict", "unknown");
        json.addProperty("complete", false);
        json.addProperty("why", why);
        json.addProperty("confirmed", false);
        json.addProperty("minimal", false);
        for (var key :
                List.of(
                        "properties",
                        "lemmas",
                        "singleCopies",
                        "domains",
                        "inductiveAt",
                        "notInductiveAt",
                        "learnedFrom",
                        "validatedAt")) {
            json.add(key, new JsonArray());
        }
        json.add("needs", new JsonObject());
        json.add("counterexample", JsonNull.INSTANCE);
        json.add("execution", JsonNull.INSTANCE);
        json.addProperty("seconds", CheckJson.seconds(elapsed));
        return json;
    }

    public static JsonObject of(String model, InferenceResult result) {
        return new InferenceJson(model, result).build();
    }

    private JsonObject build() {
        var verdict = result.outcome().verdict();
        json.add("bounds", bounds(result.instance()));
        json.addProperty("verdict", verdict);
        json.addProperty("complete", !verdict.equals("unknown") && !result.cancelled());
        json.add("properties", InductionJson.array(result.properties(), JsonPrimitive::new));
        switch (result.outcome()) {
            case InferenceOutcome.Inductive found -> inductive(found);
            case InferenceOutcome.Violated(var property, var _, var trace) -> {
                json.addProperty("why", "a reachable state violates " + property);
                json.add(
                        "execution",
                        InductionJson.itf(model, result.instance(), "violated", trace, property));
            }
            case InferenceOutcome.NoInvariant(var breach, var _, var unsafe) -> {
                json.add("validatedAt", InductionJson.array(unsafe, InferenceJson::exploration));
                json.addProperty("why", "no lemma excludes the counterexample to induction");
                json.add("counterexample", breach(breach));
            }
            case InferenceOutcome.Unknown(var why, var breach) -> {
                json.addProperty("why", why);
                breach.ifPresent(it -> json.add("counterexample", breach(it)));
            }
        }
        return json;
    }

    private void inductive(InferenceOutcome.Inductive found) {
        var evidence = found.evidence();
        json.add("why", VerdictJson.orNull(result.unconfirmed()));
        json.addProperty(
                "confirmed",
                result.confirmation().filter(InductionReport::isInductive).isPresent());
        json.addProperty("minimal", evidence.minimal());
        json.add("lemmas", InductionJson.array(found.lemmas(), this::lemma));
        json.add("needs", InductionJson.needs(found.needs()));
        json.add("singleCopies", InductionJson.array(found.singleCopies(), JsonPrimitive::new));
        json.add("domains", InductionJson.domains(found.domains()));
        json.add("inductiveAt", InductionJson.array(evidence.inductive(), InferenceJson::bounds));
        json.add(
                "notInductiveAt",
                InductionJson.array(evidence.refuted().stream().toList(), InferenceJson::bounds));
        json.add(
                "learnedFrom", InductionJson.array(evidence.learned(), InferenceJson::exploration));
        json.add(
                "validatedAt",
                InductionJson.array(evidence.validated(), InferenceJson::exploration));
    }

    private static JsonElement bounds(Instance instance) {
        return ItfTrace.bounds(ModelWords.bounds(instance));
    }

    private static JsonObject exploration(InferenceOutcome.Exploration each) {
        var json = new JsonObject();
        json.add("bounds", bounds(each.instance()));
        json.addProperty("states", each.states());
        json.addProperty("complete", each.complete());
        json.add("violated", InductionJson.array(each.violated(), JsonPrimitive::new));
        return json;
    }

    private JsonObject lemma(InferenceOutcome.InferredLemma lemma) {
        var one = new JsonObject();
        one.addProperty("name", lemma.name());
        one.addProperty("comment", lemma.comment());
        one.addProperty("source", lemma.source());
        one.add(
                "excludes",
                lemma.excludes().<JsonElement>map(this::breach).orElse(JsonNull.INSTANCE));
        return one;
    }

    private JsonObject breach(InferenceOutcome.Breach breach) {
        var one = new JsonObject();
        one.addProperty("invariant", breach.claim());
        one.add("lemma", VerdictJson.orNull(breach.lemma()));
        one.addProperty("action", breach.action());
        one.add("explanation", VerdictJson.orNull(breach.escape()));
        one.add(
                "trace",
                InductionJson.itf(
                        model, breach.instance(), "not-inductive", breach.trace(), breach.claim()));
        return one;
    }
}
