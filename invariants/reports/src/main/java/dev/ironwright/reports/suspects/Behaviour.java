package dev.ironwright.reports.suspects;

import com.google.common.primitives.Ints;

import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.Mentions;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Records;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Numbers the *features* of a model's behaviour. A good experiment keeps most of them.
final class Behaviour {
    enum Grain {
        /// A branch of an action is taken.
        BRANCH,
        /// A field has a certain value.
        FIELD_VALUE,
        /// A step writes a certain state, or sends a certain message.
        WHOLE_VALUE,
        /// The fields that the claim reads have certain values at all hosts together.
        CLAIM_VIEW
    }

    private record Feature(Grain grain, String path, Object value) {}

    private final Tables tables;
    private final List<Mentions> mentions = new ArrayList<>();
    private final Map<Class<?>, List<RecordComponent>> fieldsOfClaim = new HashMap<>();
    private final Map<Feature, Integer> ids = new HashMap<>();
    private final List<Grain> grains = new ArrayList<>();
    private final Map<Object, int[]> featuresByValue = new HashMap<>();

    /// For each slot and value id, a hash of the fields that the claim reads.
    private final List<List<Long>> viewsBySlot = new ArrayList<>();

    Behaviour(Tables tables, ClaimType claim) {
        this.tables = tables;
        mentions.add(Mentions.by(claim.record(), tables.instance()));
        for (var component : claim.components()) {
            if (component instanceof Component.Abstraction it) {
                mentions.add(Mentions.by(it.refinement().record(), tables.instance()));
            }
        }
        for (int slot = 0; slot < tables.hosts() + (tables.hasShared() ? 1 : 0); slot++) {
            viewsBySlot.add(new ArrayList<>());
        }
    }

    /// Returns the grain of each feature so far.
    List<Grain> grains() {
        return List.copyOf(grains);
    }

    int[] featuresOf(LocalStep step) {
        var features = new ArrayList<int[]>();
        features.add(new int[] {idOf(Grain.BRANCH, "", step.branch())});
        features.add(featuresOfValue(step.move().next()));
        step.move().shared().ifPresent(it -> features.add(featuresOfValue(it)));
        step.move().sent().forEach(it -> features.add(featuresOfValue(it.message())));
        return Ints.concat(features.toArray(int[][]::new));
    }

    private int[] featuresOfValue(Object value) {
        return featuresByValue.computeIfAbsent(
                value,
                _ -> {
                    var features = new LinkedHashSet<>(List.of(idOf(Grain.WHOLE_VALUE, "", value)));
                    addFieldValues(value, value.getClass().getSimpleName(), features);
                    return Ints.toArray(features);
                });
    }

    private void addFieldValues(@Nullable Object value, String path, Set<Integer> features) {
        switch (value) {
            case null -> {}
            case Record _ when !(value instanceof HostId) -> {
                for (var field : Records.components(value.getClass())) {
                    addFieldValues(
                            Records.get(field, value), path + "." + field.getName(), features);
                }
            }
            case Optional<?> it -> addFieldValues(it.stream().toList(), path, features);
            case Map<?, ?> it -> addFieldValues(it.values(), path, features);
            case Collection<?> elements -> {
                features.add(idOf(Grain.FIELD_VALUE, path + "#", elements.size()));
                elements.forEach(it -> addFieldValues(it, path + "*", features));
            }
            default -> features.add(idOf(Grain.FIELD_VALUE, path, value));
        }
    }

    /// Returns the [Grain#CLAIM_VIEW] of a state. It is a sum, so the order of the hosts is ignored.
    int featureOf(int[] state) {
        long sum = 0;
        for (int slot = 0; slot < viewsBySlot.size(); slot++) {
            var views = viewsBySlot.get(slot);
            while (views.size() <= state[slot]) {
                views.add(StableHash.mix(viewOf(tables.value(slot, views.size())) + 1));
            }
            sum += views.get(state[slot]);
        }
        return idOf(Grain.CLAIM_VIEW, "", sum);
    }

    private long viewOf(Object value) {
        if (!(value instanceof Record)) {
            return StableHash.of(value);
        }
        long hash = value.getClass().getName().hashCode();
        for (var field : fieldsOfClaim.computeIfAbsent(value.getClass(), this::findFieldsOfClaim)) {
            hash = StableHash.sequence(hash, StableHash.of(Records.get(field, value)));
        }
        return hash;
    }

    private List<RecordComponent> findFieldsOfClaim(Class<?> type) {
        return Records.components(type).stream()
                .filter(field -> mentions.stream().anyMatch(it -> it.readsComponent(field)))
                .toList();
    }

    private int idOf(Grain grain, String path, Object value) {
        return ids.computeIfAbsent(
                new Feature(grain, path, value),
                _ -> {
                    grains.add(grain);
                    return grains.size() - 1;
                });
    }
}
