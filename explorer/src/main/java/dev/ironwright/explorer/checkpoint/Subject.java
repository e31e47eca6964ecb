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
public final class Subject {

    private static final String NONE = "none";
    private static final String CODE = "code";
    private static final Set<String> IDENTITY =
            Set.of("model", "network", "hosts", "actions", "claims");

    private Subject() {}

    /// Describes the model, its bounds, its code and the options that affect the result.
    public static Map<String, String> of(Instance instance, Plan plan) {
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
                        .map(each -> each.action().toString())
                        .collect(Collectors.joining(", ")));
        properties.put(
                "claims",
                model.claims().stream().map(ClaimType::name).collect(Collectors.joining(", ")));
        CodeDigest.of(model).ifPresent(digest -> properties.put(CODE, digest));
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
    public static boolean needsRecheck(
            Map<String, String> savedSubject, Map<String, String> currentSubject) {
        var names = new TreeSet<>(savedSubject.keySet());
        names.addAll(currentSubject.keySet());
        var differences = new ArrayList<String>();
        for (var name : names) {
            var before = savedSubject.getOrDefault(name, NONE);
            var after = currentSubject.getOrDefault(name, NONE);
            // Adding or removing a bound changes the code, so the recheck decides.
            boolean mustMatch =
                    IDENTITY.contains(name)
                            || name.startsWith("option ")
                            || (name.startsWith("bound ")
                                    && savedSubject.containsKey(name)
                                    && currentSubject.containsKey(name));
            if (mustMatch && !before.equals(after)) {
                differences.add("%s was %s, is now %s".formatted(name, before, after));
            }
        }
        if (!differences.isEmpty()) {
            throw CheckpointException.modelChanged(String.join("; ", differences));
        }
        return !savedSubject.containsKey(CODE)
                || !Objects.equals(savedSubject.get(CODE), currentSubject.get(CODE));
    }
}
