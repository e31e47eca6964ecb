package dev.ironwright.explorer.analysis;

import com.google.common.primitives.Ints;

import dev.ironwright.explorer.StrayValues.Excess;
import dev.ironwright.protocols.AtMost;
import dev.ironwright.protocols.Range;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Domains;
import dev.ironwright.protocols.model.Records;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Compares the components of records with their [Range] and [AtMost] annotations.
final class DomainExcesses {

    private final Domains domains;
    private final Map<Class<?>, List<RecordComponent>> annotatedComponents = new HashMap<>();
    private final Map<String, Excess> excessesByComponent = new TreeMap<>();

    DomainExcesses(Domains domains) {
        this.domains = domains;
    }

    /// Returns true if some record so far has such an annotation.
    boolean hasAnnotations() {
        return annotatedComponents.values().stream().anyMatch(it -> !it.isEmpty());
    }

    /// Returns the first excess of each component.
    List<Excess> found() {
        return List.copyOf(excessesByComponent.values());
    }

    void add(Record value) {
        for (var component :
                annotatedComponents.computeIfAbsent(value.getClass(), this::annotatedIn)) {
            compare(component, Records.get(component, value));
        }
    }

    private List<RecordComponent> annotatedIn(Class<?> type) {
        return Values.filter(
                Records.components(type),
                it -> it.isAnnotationPresent(Range.class) || it.isAnnotationPresent(AtMost.class));
    }

    private void compare(RecordComponent component, @Nullable Object value) {
        switch (value) {
            case Number number when !(number instanceof Double || number instanceof Float) ->
                    compareNumber(component, number.longValue());
            case Optional<?> optional -> compare(component, optional.orElse(null));
            case Collection<?> elements -> {
                compareSize(component, elements.size());
                elements.forEach(it -> compare(component, it));
            }
            case Map<?, ?> map ->
                    map.forEach((key, it) -> {
                        compare(component, key);
                        compare(component, it);
                    });
            case null, default -> {}
        }
    }

    private void compareNumber(RecordComponent component, long number) {
        var range = component.getAnnotation(Range.class);
        if (range != null && (number < range.min() || number > range.max())) {
            record(
                    component,
                    "had the value %s, although its @Range %s"
                            .formatted(
                                    number,
                                    number < range.min()
                                            ? "starts at " + range.min()
                                            : "ends at " + range.max()));
        }
    }

    private void compareSize(RecordComponent component, int size) {
        Optional.ofNullable(component.getAnnotation(AtMost.class))
                .flatMap(it ->
                        Optional.<Object>ofNullable(Ints.tryParse(it.value()))
                                .or(() -> domains.said(it.value())))
                .filter(it -> it instanceof Number limit && size > limit.longValue())
                .ifPresent(it ->
                        record(
                                component,
                                "had the size %s, although its @AtMost is %s".formatted(size, it)));
    }

    private void record(RecordComponent component, String description) {
        var name = component.getDeclaringRecord().getSimpleName() + "." + component.getName();
        excessesByComponent.putIfAbsent(name, new Excess(name, description));
    }
}
