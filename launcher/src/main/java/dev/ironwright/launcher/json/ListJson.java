package dev.ironwright.launcher.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;

import dev.ironwright.invariants.itf.ItfTrace;
import dev.ironwright.invariants.report.ModelWords;
import dev.ironwright.protocols.loader.Library;
import dev.ironwright.protocols.loader.Variant;
import dev.ironwright.protocols.model.Model;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// Builds the output of `list --format json`.
public final class ListJson {

    private ListJson() {}

    /// The models of a library.
    public static JsonObject of(List<Library.Entry> entries) {
        var models = new JsonArray();
        entries.forEach(entry -> models.add(model(entry)));
        var json = new JsonObject();
        json.add("models", models);
        return json;
    }

    /// The protocols of a folder, as `check` takes them.
    public static JsonObject ofFolder(List<String> specs) {
        var protocols = new JsonArray();
        specs.forEach(protocols::add);
        var json = new JsonObject();
        json.add("protocols", protocols);
        return json;
    }

    private static JsonObject model(Library.Entry entry) {
        var model = Model.of(entry.type());
        var json = new JsonObject();
        json.addProperty("name", entry.name());
        json.addProperty("summary", entry.summary());
        json.add("bounds", ItfTrace.bounds(defaults(model)));
        json.add("variants", variants(entry, _ -> true));
        json.add("claims", texts(ModelWords.properties(model)));
        json.add("configurations", variants(entry, Variant::isConfiguration));
        return json;
    }

    private static JsonArray variants(Library.Entry entry, Predicate<Variant> which) {
        return texts(
                entry.variants().stream()
                        .filter(which)
                        .map(variant -> entry.name() + ":" + variant.name())
                        .toList());
    }

    private static Map<String, Object> defaults(Model model) {
        return model.bounds().values(model.bounds().read(Map.of()));
    }

    private static JsonArray texts(List<String> texts) {
        var json = new JsonArray();
        texts.forEach(json::add);
        return json;
    }
}
