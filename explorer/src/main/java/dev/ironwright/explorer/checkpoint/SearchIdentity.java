package dev.ironwright.explorer.checkpoint;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;

import dev.ironwright.explorer.CheckpointException;
import dev.ironwright.explorer.Plan;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Identifies a search, and decides whether its checkpoint is resumed, rechecked or rejected.
public final class SearchIdentity {

    private static final String ABSENT_VALUE = "none";
    private static final String CODE_DIGEST_KEY = "code";
    private static final String ACTIONS_KEY = "actions";
    private static final String CLAIMS_KEY = "claims";

    /// Is present since 0.6.0, in which the ends of a connection close separately.
    private static final String CLOSES_KEY = "closes";

    private static final Set<String> IDENTIFYING_KEYS = Set.of("model", "network", "hosts");

    /// The lists to which a model may add. A recheck decides whether that changes the results.
    private static final List<String> EXTENSIBLE_KEYS = List.of(ACTIONS_KEY, CLAIMS_KEY);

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
        if (instance.setup().faults().resets() > 0) {
            properties.put(CLOSES_KEY, "separate");
        }
        properties.put("hosts", instance.hosts().toString());
        properties.put(
                ACTIONS_KEY,
                instance.actions().stream()
                        .map(boundAction -> boundAction.action().toString())
                        .collect(Collectors.joining(", ")));
        properties.put(
                CLAIMS_KEY,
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
        for (var key : EXTENSIBLE_KEYS) {
            var savedNames = ImmutableSet.copyOf(namesIn(savedProperties, key));
            var currentNames = ImmutableSet.copyOf(namesIn(currentProperties, key));
            if (!currentNames.containsAll(savedNames)) {
                differences.add(
                        "%s was %s, is now %s"
                                .formatted(
                                        key,
                                        String.join(", ", savedNames),
                                        String.join(", ", currentNames)));
            }
        }
        if (!differences.isEmpty()) {
            throw CheckpointException.modelChanged(String.join("; ", differences));
        }
        if (currentProperties.containsKey(CLOSES_KEY) && !savedProperties.containsKey(CLOSES_KEY)) {
            throw CheckpointException.checkerChanged(
                    "its search did not close the two ends of a connection separately");
        }
        return !savedProperties.containsKey(CODE_DIGEST_KEY)
                || Stream.of(CODE_DIGEST_KEY, ACTIONS_KEY, CLAIMS_KEY)
                        .anyMatch(key ->
                                !Objects.equals(
                                        savedProperties.get(key), currentProperties.get(key)));
    }

    /// Returns a function from a claim's index in a checkpoint to its index in the model.
    public static IntUnaryOperator claimIndexMapping(
            Map<String, String> savedProperties, Model model) {
        var savedNames = namesIn(savedProperties, CLAIMS_KEY);
        var currentNames = model.claims().stream().map(ClaimType::name).toList();
        return savedIndex -> {
            if (savedIndex < 0 || savedIndex >= savedNames.size()) {
                throw CheckpointException.modelChanged("the claims differ");
            }
            return currentNames.indexOf(savedNames.get(savedIndex));
        };
    }

    /// Returns the names in a list such as `Send[to=1, bounds=Bounds[hosts=2]], Stop[]`. The
    /// components are omitted, because they change whenever a bound is added.
    private static List<String> namesIn(Map<String, String> properties, String key) {
        var list = properties.getOrDefault(key, "");
        var names = new StringBuilder();
        int bracketDepth = 0;
        for (int i = 0; i < list.length(); i++) {
            char character = list.charAt(i);
            if (character == '[') {
                bracketDepth++;
            } else if (character == ']') {
                bracketDepth--;
            } else if (bracketDepth == 0) {
                names.append(character);
            }
        }
        return Splitter.on(", ").omitEmptyStrings().splitToList(names);
    }
}
