package dev.ironwright.workbench.bounds;

import com.google.common.base.Enums;

import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.protocols.Network;
import dev.ironwright.workbench.services.Settings;

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.StringProperty;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Keeps the bounds and options that the user has entered for one model across restarts.
record StoredForm(Settings settings, String modelNameOrPath) {

    /// @param changedBounds the bounds that differ from their defaults, so that the others follow
    ///     changes to the model
    void save(Map<String, String> changedBounds, ModelOptions options) {
        settings.putList(
                "bounds." + modelNameOrPath,
                changedBounds.entrySet().stream()
                        .map(it -> it.getKey() + "=" + it.getValue())
                        .toList());
        settings.putList(
                "options." + modelNameOrPath,
                List.of(
                        "order=" + options.order().name(),
                        "symmetry=" + options.symmetry().name(),
                        "por=" + options.partialOrder().name(),
                        "network=" + options.network().map(Network::name).orElse(""),
                        "checkpoint=" + options.checkpointFolder()));
    }

    /// Stores the remaining settings of a search, so that its result applies after a restart.
    void saveSearch(OptionsViewModel options, Set<String> deselectedClaims) {
        var lines = new ArrayList<String>();
        textFields(options).forEach((name, field) -> lines.add(name + "=" + field.get()));
        checkBoxes(options).forEach((name, box) -> lines.add(name + "=" + box.get()));
        settings.putList("search." + modelNameOrPath, lines.stream().sorted().toList());
        settings.putList(
                "deselected." + modelNameOrPath, deselectedClaims.stream().sorted().toList());
    }

    void restoreSearch(OptionsViewModel options) {
        var stored = read("search.");
        textFields(options)
                .forEach((name, field) -> field.set(stored.getOrDefault(name, field.get())));
        checkBoxes(options)
                .forEach((name, box) -> {
                    if (String.valueOf(!box.get()).equals(stored.get(name))) {
                        box.set(!box.get());
                    }
                });
    }

    Set<String> deselectedClaims() {
        return Set.copyOf(settings.getList("deselected." + modelNameOrPath));
    }

    private static Map<String, StringProperty> textFields(OptionsViewModel options) {
        return Map.of(
                "workers",
                options.workersProperty(),
                "max-depth",
                options.maxDepthProperty(),
                "max-states",
                options.maxStatesProperty(),
                "max-time",
                options.maxTimeProperty(),
                "memory",
                options.strategy().memoryLimitProperty());
    }

    private static Map<String, BooleanProperty> checkBoxes(OptionsViewModel options) {
        return Map.of(
                "deadlock",
                options.deadlockProperty(),
                "selects-sets",
                options.strategy().selectsSetsProperty(),
                "random-search",
                options.strategy().randomSearchProperty(),
                "exact",
                options.strategy().exactComparisonProperty(),
                "no-optimizations",
                options.strategy().optimizationsDisabledProperty());
    }

    Map<String, String> bounds() {
        return read("bounds.");
    }

    /// Returns the stored options, with a default for each that is missing or unknown.
    ModelOptions options(ModelOptions defaults) {
        var stored = read("options.");
        return new ModelOptions(
                constant(Order.class, stored, "order").orElse(defaults.order()),
                constant(Plan.Symmetry.class, stored, "symmetry").orElse(defaults.symmetry()),
                constant(Plan.PartialOrder.class, stored, "por").orElse(defaults.partialOrder()),
                constant(Network.class, stored, "network").or(defaults::network),
                stored.getOrDefault("checkpoint", defaults.checkpointFolder()));
    }

    private static <E extends Enum<E>> Optional<E> constant(
            Class<E> type, Map<String, String> stored, String name) {
        return Enums.getIfPresent(type, stored.getOrDefault(name, "")).toJavaUtil();
    }

    private Map<String, String> read(String prefix) {
        var values = new HashMap<String, String>();
        for (var line : settings.getList(prefix + modelNameOrPath)) {
            int split = line.indexOf('=');
            if (split > 0) {
                values.put(line.substring(0, split), line.substring(split + 1));
            }
        }
        return values;
    }
}
