package dev.ironwright.launcher.json;

import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.SearchBounds;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// An element of `boundedBy`: an active constraint or clock bound.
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
