package dev.ironwright.reports.overview;

import dev.ironwright.protocols.Ghosts;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.Records;

import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A part of a state or a message.
///
/// @param isClaimed whether the claim reads it
record StateField(Object value, boolean isClaimed) {

    /// Records with at most this many simple components, such as ballots, are not split.
    private static final int MAX_UNSPLIT_COMPONENTS = 3;

    /// Returns the fields of a value by their paths, such as `acceptor.votes`.
    static Map<String, StateField> allOf(Object value, Predicate<RecordComponent> isRead) {
        var fields = new LinkedHashMap<String, StateField>();
        if (value instanceof Ghosts ghosts) {
            ghosts.byName()
                    .forEach((name, ghost) ->
                            allOf(ghost, isRead)
                                    .forEach(
                                            (path, field) -> fields.put(name + "." + path, field)));
        } else if (value instanceof Record && !(value instanceof HostId)) {
            for (var component : Records.components(value.getClass())) {
                of(component, value, isRead.test(component))
                        .addTo(fields, component.getName(), isRead);
            }
        } else {
            fields.put("state", new StateField(value, true));
        }
        return fields;
    }

    private static StateField of(RecordComponent component, Object record, boolean isClaimed) {
        var value = Objects.requireNonNullElse(Records.get(component, record), "null");
        return new StateField(value, isClaimed);
    }

    private void addTo(
            Map<String, StateField> fields, String path, Predicate<RecordComponent> isRead) {
        if (!isSplit(value.getClass())) {
            fields.put(path, this);
            return;
        }
        var components = Records.components(value.getClass());
        boolean isReadWhole = components.stream().noneMatch(isRead);
        for (var component : components) {
            var partPath = components.size() == 1 ? path : path + "." + component.getName();
            var part = of(component, value, isClaimed && (isReadWhole || isRead.test(component)));
            part.addTo(fields, partPath, isRead);
        }
    }

    /// A case of a sealed type stays whole, because its name is part of its value.
    private static boolean isSplit(Class<?> type) {
        if (!type.isRecord() || Stream.of(type.getInterfaces()).anyMatch(Class::isSealed)) {
            return false;
        }
        var components = Records.components(type);
        return components.size() > MAX_UNSPLIT_COMPONENTS
                || components.stream()
                        .map(RecordComponent::getType)
                        .anyMatch(it ->
                                Collection.class.isAssignableFrom(it)
                                        || Map.class.isAssignableFrom(it));
    }

    /// Returns whether a value has contents, as opposed to being a counter, a flag or a set of hosts.
    static boolean holdsData(Object value) {
        return switch (value) {
            case Collection<?> it -> it.stream().anyMatch(element -> !(element instanceof HostId));
            case Map<?, ?> it -> !it.isEmpty();
            case Optional<?> it -> it.filter(element -> !(element instanceof HostId)).isPresent();
            default -> false;
        };
    }
}
