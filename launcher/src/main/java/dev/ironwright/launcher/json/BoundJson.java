package dev.ironwright.launcher.json;

import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.SearchBounds;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// A constraint or clock bound that limits the search.
///
/// @param kind The kind is `constraint`, `step-constraint` or `last-tick`.
/// @param name This is the name of the constraint or bound.
/// @param assumption If the model declares the bound to be an assumption, this is its reason.
record BoundJson(String kind, String name, @Nullable String assumption) {

    static List<BoundJson> of(Instance instance) {
        return Json.mapToList(
                new SearchBounds(instance).activeBounds(),
                it ->
                        new BoundJson(
                                Json.kebabCaseName(it.kind()),
                                it.name(),
                                it.assumptionReason().orElse(null)));
    }
}
