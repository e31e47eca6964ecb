package dev.ironwright.launcher.json;

import com.google.gson.JsonObject;

import dev.ironwright.protocols.loader.Library;
import dev.ironwright.protocols.loader.Variant;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.reports.ModelDescriptions;
import dev.ironwright.reports.itf.ItfWriter;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// The output of `list --format json`.
public final class ListJson {
    private ListJson() {}

    /// The output of `list --format json`.
    ///
    /// @param models These are the built-in models.
    public record BuiltInModels(List<ModelEntry> models) {}

    /// The output of `list DIR --format json`.
    ///
    /// @param protocols These are the protocols in the folder, each as an argument for
    ///     `check`.
    public record FolderProtocols(List<String> protocols) {}

    /// A built-in model.
    ///
    /// @param name This is the name that commands accept.
    /// @param summary This sentence describes the model.
    /// @param bounds The keys are the model's bounds, and each has its default value.
    /// @param variants These are all its variants, each as an argument for `check`.
    /// @param claims These are the names that `--property` accepts.
    /// @param configurations These variants are configurations rather than seeded bugs.
    record ModelEntry(
            String name,
            String summary,
            JsonObject bounds,
            List<String> variants,
            List<String> claims,
            List<String> configurations) {}

    public static BuiltInModels of(List<Library.Entry> entries) {
        return new BuiltInModels(Json.mapToList(entries, ListJson::modelEntry));
    }

    private static ModelEntry modelEntry(Library.Entry entry) {
        var model = Model.of(entry.type());
        return new ModelEntry(
                entry.name(),
                entry.summary(),
                ItfWriter.boundsJson(model.bounds().values(model.bounds().read(Map.of()))),
                variantNames(entry, _ -> true),
                ModelDescriptions.selectablePropertyNames(model),
                variantNames(entry, Variant::isConfiguration));
    }

    private static List<String> variantNames(
            Library.Entry entry, Predicate<Variant> variantFilter) {
        return entry.variants().stream()
                .filter(variantFilter)
                .map(variant -> entry.name() + ":" + variant.name())
                .toList();
    }
}
