package dev.ironwright.launcher.json;

import dev.ironwright.invariants.report.ModelBounds;
import dev.ironwright.protocols.model.Instance;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// An element of `boundedBy`: an active constraint or clock bound.
record BoundJson(String kind, String name, @Nullable String assumption) {

    static List<BoundJson> of(Instance instance) {
        return Json.list(
                new ModelBounds(instance).all(),
                it ->
                        new BoundJson(
                                Json.label(it.kind()), it.name(), it.assumption().orElse(null)));
    }
}
