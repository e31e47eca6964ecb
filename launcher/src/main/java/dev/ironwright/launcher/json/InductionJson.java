package dev.ironwright.launcher.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;

import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.induction.InductionAnswer;
import dev.ironwright.invariants.induction.InductionReport;
import dev.ironwright.invariants.induction.PacketCopyBound;
import dev.ironwright.invariants.induction.counterexample.Counterexample;
import dev.ironwright.invariants.induction.counterexample.Reach;
import dev.ironwright.invariants.induction.counterexample.RelevantPart;
import dev.ironwright.invariants.induction.domain.FieldDomain;
import dev.ironwright.invariants.itf.ItfTrace;
import dev.ironwright.invariants.itf.ItfValues;
import dev.ironwright.invariants.itf.Origin;
import dev.ironwright.invariants.report.ModelWords;
import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.invariants.report.Trees;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.model.Instance;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Builds the output of `induct --format json`.
public final class InductionJson {

    private final String model;
    private final InductionReport report;

    private InductionJson(String model, InductionReport report) {
        this.model = model;
        this.report = report;
    }

    public static JsonObject of(String model, InductionReport report) {
        return new InductionJson(model, report).json();
    }

    /// That nothing was decided, since the model was not even loaded.
    public static JsonObject of(String model, String why, Duration elapsed) {
        var json = new JsonObject();
        json.addProperty("model", model);
        json.add("bounds", new JsonObject());
        json.addProperty("verdict", "unknown");
        json.addProperty("complete", false);
        json.addProperty("why", why);
        json.add("sizes", new JsonObject());
        json.addProperty("typeCorrectStates", "0");
        for (var key :
                List.of(
                        "initiation",
                        "matrix",
                        "implications",
                        "copies",
                        "domains",
                        "refinements")) {
            json.add(key, new JsonArray());
        }
        json.add("needs", new JsonObject());
        json.addProperty("problems", 0);
        json.addProperty("seconds", CheckJson.seconds(elapsed));
        return json;
    }

    private JsonObject json() {
        var json = new JsonObject();
        json.addProperty("model", model);
        json.add("bounds", ItfTrace.bounds(ModelWords.bounds(report.instance())));
        json.addProperty("verdict", report.verdict());
        json.addProperty("complete", !report.verdict().equals("unknown") && !report.cancelled());
        var sizes = new JsonObject();
        report.sizes().forEach(size -> sizes.addProperty(size.what(), size.values()));
        json.add("sizes", sizes);
        json.addProperty("typeCorrectStates", report.states().toString());
        json.add("initiation", array(report.initiation(), this::initiation));
        json.add("matrix", array(report.matrix(), this::consecution));
        json.add("implications", array(report.implications(), this::implication));
        json.add("copies", array(report.copies(), InductionJson::copies));
        json.add("domains", domains(report.domains()));
        json.add("needs", needs(report.needs()));
        json.add("refinements", array(report.refinements().entrySet(), this::refinement));
        json.addProperty("problems", report.problems());
        json.addProperty("seconds", CheckJson.seconds(report.elapsed()));
        return json;
    }

    static <T> JsonArray array(
            Collection<T> all, java.util.function.Function<T, JsonElement> element) {
        var array = new JsonArray();
        all.forEach(each -> array.add(element.apply(each)));
        return array;
    }

    private JsonObject initiation(InductionReport.Initiation each) {
        var json = new JsonObject();
        json.addProperty("invariant", each.invariant());
        json.addProperty("answer", each.label());
        each.undecided().ifPresent(why -> json.addProperty("why", why));
        json.add("tuple", each.failure().map(f -> tuple(f.tuple())).orElse(JsonNull.INSTANCE));
        json.add(
                "trace",
                each.failure()
                        .<JsonElement>map(
                                f -> itf(new Trace(f.state(), List.of()), each.invariant()))
                        .orElse(JsonNull.INSTANCE));
        return json;
    }

    private static JsonObject copies(PacketCopyBound each) {
        var json = new JsonObject();
        json.addProperty("message", each.message());
        json.addProperty("copies", each.label());
        if (each.most() instanceof PacketCopyBound.Most.Any(var why)) {
            json.addProperty("why", why);
        }
        return json;
    }

    private JsonObject consecution(InductionReport.Consecution each) {
        var json = new JsonObject();
        json.addProperty("invariant", each.invariant());
        json.addProperty("action", each.action());
        answer(json, each.answer(), each.invariant());
        json.addProperty("cases", each.cases());
        json.addProperty("seconds", CheckJson.seconds(each.time()));
        return json;
    }

    private JsonObject implication(InductionReport.Implication each) {
        var json = new JsonObject();
        json.addProperty("property", each.property());
        answer(json, each.answer(), each.property());
        json.addProperty("seconds", CheckJson.seconds(each.time()));
        return json;
    }

    private void answer(JsonObject json, InductionAnswer answer, String claim) {
        json.addProperty("answer", answer.label());
        switch (answer) {
            case InductionAnswer.Holds _ -> {}
            case InductionAnswer.Broken(var found) ->
                    json.add("counterexample", counterexample(found, claim));
            case InductionAnswer.Unknown(var why) -> json.addProperty("why", why);
        }
    }

    private JsonObject counterexample(Counterexample found, String claim) {
        var json = new JsonObject();
        json.addProperty("reach", found.reach().label());
        json.add("tuple", found.tuple().map(this::tuple).orElse(JsonNull.INSTANCE));
        json.add("explanation", VerdictJson.orNull(found.explanation()));
        json.add("trace", itf(found.trace(), claim));
        json.add("matters", array(found.pattern(), InductionJson::matter));
        json.addProperty("skeleton", found.skeleton());
        json.add("execution", execution(found.reach(), claim));
        if (found.reach() instanceof Reach.Unknown(var why)) {
            json.addProperty("why", why);
        }
        return json;
    }

    private JsonElement execution(Reach reach, String claim) {
        return reach instanceof Reach.Reachable(var trace) ? itf(trace, claim) : JsonNull.INSTANCE;
    }

    private static JsonObject matter(RelevantPart matter) {
        var json = new JsonObject();
        switch (matter) {
            case RelevantPart.Part(var what, var value, var any) -> {
                json.addProperty("part", what);
                json.add("value", ItfValues.json(Trees.of(value)));
                json.add("any", array(any.stream().sorted().toList(), JsonPrimitive::new));
            }
            case RelevantPart.Present(var packet, var any) -> {
                json.add("packet", ItfValues.json(Trees.of(packet)));
                json.add("any", array(any.stream().sorted().toList(), JsonPrimitive::new));
            }
            case RelevantPart.Missing(long candidates) -> json.addProperty("missing", candidates);
        }
        return json;
    }

    private JsonElement tuple(Claim claim) {
        var json = new JsonObject();
        ModelWords.tupleOf(claim, report.instance())
                .forEach((name, value) -> json.add(name, ItfValues.json(Trees.of(value))));
        return json;
    }

    private JsonObject refinement(Map.Entry<String, InductionAnswer> each) {
        var json = new JsonObject();
        json.addProperty("refinement", each.getKey());
        answer(json, each.getValue(), each.getKey());
        return json;
    }

    static JsonArray domains(List<FieldDomain> domains) {
        return array(
                domains,
                domain -> {
                    var json = new JsonObject();
                    json.addProperty("field", domain.field());
                    json.addProperty("values", domain.values());
                    json.addProperty("restricted", domain.restricted());
                    return json;
                });
    }

    static JsonObject needs(Map<String, List<String>> needs) {
        var json = new JsonObject();
        needs.forEach((name, others) -> json.add(name, array(others, JsonPrimitive::new)));
        return json;
    }

    private JsonObject itf(Trace trace, String claim) {
        return itf(model, report.instance(), report.verdict(), trace, claim);
    }

    static JsonObject itf(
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
