package dev.ironwright.explorer.checkpoint;

import dev.ironwright.explorer.CheckpointException;
import dev.ironwright.explorer.Plan;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Identifies a search, and decides whether its checkpoint is resumed, rechecked or rejected.
public final class SearchIdentity {

    private static final String ABSENT_VALUE = "none";
    private static final String CODE_DIGEST_KEY = "code";
    private static final Set<String> IDENTIFYING_KEYS =
            Set.of("model", "network", "hosts", "actions", "claims");

    private SearchIdentity() {}

    /// Describes the model, its bounds, its code and the options that affect the result.
    public static Map<String, String> describeSearch(Instance instance, Plan plan) {
        var properties = new LinkedHashMap<String, String>();
        var model = instance.model();
        properties.put("model", model.type().getName());
        model.bounds()
                .values(instance.bounds())
                .forEach((name, value) -> properties.put("bound " + name, String.valueOf(value)));
        properties.put("network", instance.setup().network().label());
        properties.put("hosts", instance.hosts().toString());
        properties.put(
                "actions",
                instance.actions().stream()
                        .map(boundAction -> boundAction.action().toString())
                        .collect(Collectors.joining(", ")));
        properties.put(
                "claims",
                model.claims().stream().map(ClaimType::name).collect(Collectors.joining(", ")));
        CodeDigest.of(model).ifPresent(digest -> properties.put(CODE_DIGEST_KEY, digest));
        properties.put("option deadlock", String.valueOf(plan.deadlock()));
        if (plan.keepsGoing()) {
            properties.put("option keep-going", "true");
        }
        properties.put("option exact", plan.storage().identity().name());
        properties.put("option symmetry", plan.symmetry().name());
        return properties;
    }

    /// Returns true if saved results must be rechecked, because the code may have changed.
    ///
    /// @throws CheckpointException if the checkpoint belongs to a different search
    public static boolean codeMayHaveChanged(
            Map<String, String> savedProperties, Map<String, String> currentProperties) {
        var propertyNames = new TreeSet<>(savedProperties.keySet());
        propertyNames.addAll(currentProperties.keySet());
        var differences = new ArrayList<String>();
        for (var propertyName : propertyNames) {
            var savedValue = savedProperties.getOrDefault(propertyName, ABSENT_VALUE);
            var currentValue = currentProperties.getOrDefault(propertyName, ABSENT_VALUE);
            // Adding or removing a bound changes the code, so the recheck decides.
            boolean mustMatch =
                    IDENTIFYING_KEYS.contains(propertyName)
                            || propertyName.startsWith("option ")
                            || (propertyName.startsWith("bound ")
                                    && savedProperties.containsKey(propertyName)
                                    && currentProperties.containsKey(propertyName));
            if (mustMatch && !savedValue.equals(currentValue)) {
                differences.add(
                        "%s was %s, is now %s".formatted(propertyName, savedValue, currentValue));
            }
        }
        if (!differences.isEmpty()) {
            throw CheckpointException.modelChanged(String.join("; ", differences));
        }
        return !savedProperties.containsKey(CODE_DIGEST_KEY)
                || !Objects.equals(
                        savedProperties.get(CODE_DIGEST_KEY),
                        currentProperties.get(CODE_DIGEST_KEY));
    }
}
