package dev.ironwright.operations.generate;

import com.google.common.collect.Maps;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Variant;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.reports.ModelDescriptions;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// Derives the generated servers' default settings from the checked bounds, and lists where the
/// two differ.
final class ServerDefaults {

    private ServerDefaults() {}

    static Map<String, String> checkedSettings(Instance instance) {
        return new LinkedHashMap<>(
                Maps.transformValues(
                        ModelDescriptions.boundValues(instance),
                        ModelDescriptions::formatBoundValue));
    }

    /// Returns the checked values that become server defaults. A number that a variant chose
    /// to keep the search small does not replace a `@Running` value.
    static Map<String, String> serverDefaults(
            Loaded loadedModel, Instance instance, Set<String> explicitBounds) {
        var bounds = instance.model().bounds();
        var variantSettings = loadedModel.variant().map(Variant::settings).orElse(Map.of());
        var checkedBounds = ModelDescriptions.boundValues(instance);
        var serverDefaults = new LinkedHashMap<String, String>();
        for (var bound : bounds.configuration()) {
            var name = bound.name();
            var value = Objects.requireNonNull(checkedBounds.get(name));
            boolean isChosenByUser =
                    explicitBounds.contains(name)
                            || !value.equals(
                                    bound.parse(
                                            variantSettings.getOrDefault(name, bound.initial())));
            boolean isScaledDown =
                    value instanceof Number && !bound.running().equals(bound.initial());
            if (isChosenByUser || (variantSettings.containsKey(name) && !isScaledDown)) {
                serverDefaults.put(name, ModelDescriptions.formatBoundValue(value));
            }
        }
        return serverDefaults;
    }

    /// Returns the server values that select other behaviour than the model's defaults:
    /// everything but numbers, and numbers whose default of zero turns a feature off.
    static Map<String, String> featureSettings(Model model, Map<String, String> serverSettings) {
        var featureSettings = new LinkedHashMap<String, String>();
        for (var bound : model.bounds().configuration()) {
            var value = serverSettings.getOrDefault(bound.name(), bound.initial());
            boolean isNonZeroNumber =
                    bound.parse(bound.initial()) instanceof Number number
                            && number.longValue() != 0;
            if (!isNonZeroNumber && !value.equals(bound.initial())) {
                featureSettings.put(bound.name(), value);
            }
        }
        return featureSettings;
    }

    /// Describes each setting that differs between the check and the servers.
    static List<String> describeDifferences(Instance instance, Map<String, String> serverSettings) {
        var lines = new ArrayList<String>();
        var checkedBounds = ModelDescriptions.boundValues(instance);
        for (var bound : instance.model().bounds().configuration()) {
            var value = Objects.requireNonNull(checkedBounds.get(bound.name()));
            var serverValue = serverSettings.get(bound.name());
            if (serverValue != null && !parsesToValue(bound, serverValue, value)) {
                lines.add(
                        "%s=%s (checked: %s)"
                                .formatted(
                                        bound.name(),
                                        serverValue,
                                        ModelDescriptions.formatBoundValue(value)));
            }
        }
        var defaultInstance = instance.model().within(Map.of(), Optional.empty());
        if (!serverHosts(defaultInstance).equals(serverHosts(instance))) {
            lines.add(
                    "generated hosts %s (checked: %s)"
                            .formatted(serverHosts(defaultInstance), serverHosts(instance)));
        }
        var network = defaultInstance.setup().network();
        if (!network.equals(instance.setup().network())) {
            lines.add(
                    "network %s (checked: %s)"
                            .formatted(network.label(), instance.setup().network().label()));
        }

        return lines;
    }

    private static boolean parsesToValue(BoundsType.Bound bound, String settingText, Object value) {
        try {
            return bound.parse(settingText).equals(value);
        } catch (IllegalArgumentException _) {
            // Servers may use values outside the range that can be checked.
            return false;
        }
    }

    static List<HostId> serverHosts(Instance instance) {
        return instance.hosts().stream()
                .filter(host ->
                        !instance.setup().isOutside(instance.role(instance.indexOf(host)).state()))
                .toList();
    }
}
