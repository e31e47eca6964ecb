package dev.ironwright.launcher.json;

import com.google.gson.JsonObject;

import dev.ironwright.invariants.itf.ItfTrace;
import dev.ironwright.invariants.report.ModelWords;
import dev.ironwright.protocols.loader.Library;
import dev.ironwright.protocols.loader.Variant;
import dev.ironwright.protocols.model.Model;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// The output of `list --format json`.
public final class ListJson {
    private ListJson() {}

    /// The built-in models.
    public record Models(List<Entry> models) {}

    /// The protocols of a folder, each as an argument for `check`.
    public record Protocols(List<String> protocols) {}

    record Entry(
            String name,
            String summary,
            JsonObject bounds,
            List<String> variants,
            List<String> claims,
            List<String> configurations) {}

    public static Models of(List<Library.Entry> entries) {
        return new Models(Json.list(entries, ListJson::entry));
    }

    private static Entry entry(Library.Entry entry) {
        var model = Model.of(entry.type());
        return new Entry(
                entry.name(),
                entry.summary(),
                ItfTrace.bounds(model.bounds().values(model.bounds().read(Map.of()))),
                variantNames(entry, _ -> true),
                ModelWords.properties(model),
                variantNames(entry, Variant::isConfiguration));
    }

    private static List<String> variantNames(Library.Entry entry, Predicate<Variant> filter) {
        return entry.variants().stream()
                .filter(filter)
                .map(variant -> entry.name() + ":" + variant.name())
                .toList();
    }
}
