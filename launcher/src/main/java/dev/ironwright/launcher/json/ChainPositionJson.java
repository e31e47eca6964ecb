package dev.ironwright.launcher.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;

import dev.ironwright.invariants.itf.ItfTrace;
import dev.ironwright.invariants.liveness.ChainHistory;
import dev.ironwright.invariants.liveness.ChainPosition;
import dev.ironwright.invariants.liveness.HelpfulStepStatus;
import dev.ironwright.invariants.report.ModelWords;
import dev.ironwright.protocols.model.Instance;

import java.util.List;

/// Builds the output of `liveness --at TRACE --format json`.
public final class ChainPositionJson {

    private ChainPositionJson() {}

    /// Each tuple of a chain, with where on it each of the states is.
    ///
    /// @param model as named on the command line
    /// @param first the number of the first of the states
    public static JsonObject of(
            String model, Instance instance, List<ChainHistory> courses, int first) {
        var json = new JsonObject();
        json.addProperty("model", model);
        json.add("bounds", ItfTrace.bounds(ModelWords.bounds(instance)));
        var chains = new JsonArray();
        courses.forEach(history -> chains.add(course(history, instance, first)));
        json.add("chains", chains);
        return json;
    }

    private static JsonObject course(ChainHistory history, Instance instance, int first) {
        var json = new JsonObject();
        json.addProperty("claim", history.claim());
        json.add("tuple", VerdictJson.tuple(history.tuple(), instance));
        var links = new JsonArray();
        history.links().forEach(links::add);
        json.add("links", links);
        var states = new JsonArray();
        for (int i = 0; i < history.states().size(); i++) {
            states.add(state(history.states().get(i), first + i));
        }
        json.add("states", states);
        return json;
    }

    private static JsonObject state(ChainPosition position, int number) {
        var json = new JsonObject();
        json.addProperty("state", number);
        json.addProperty("where", position.label());
        switch (position) {
            case ChainPosition.InLink(var link, var name, var waiting) -> {
                json.addProperty("link", link + 1);
                json.addProperty("name", name);
                json.add("waitsFor", waiting(waiting));
            }
            case ChainPosition.Outside _, ChainPosition.Reached _ -> {
                json.add("link", JsonNull.INSTANCE);
                json.add("name", JsonNull.INSTANCE);
                json.add("waitsFor", JsonNull.INSTANCE);
            }
        }
        return json;
    }

    private static JsonObject waiting(HelpfulStepStatus waiting) {
        var json = new JsonObject();
        json.addProperty("step", waiting.step());
        json.add("fairness", VerdictJson.orNull(waiting.fairness()));
        json.addProperty("enabled", waiting.enabled());
        var reasons = new JsonArray();
        waiting.reasons().forEach(reasons::add);
        json.add("reasons", reasons);
        return json;
    }
}
