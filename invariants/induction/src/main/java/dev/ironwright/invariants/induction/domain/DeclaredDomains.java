package dev.ironwright.invariants.induction.domain;

import com.google.common.primitives.Primitives;

import dev.ironwright.protocols.AtMost;
import dev.ironwright.protocols.In;
import dev.ironwright.protocols.Range;
import dev.ironwright.protocols.model.Domains;
import dev.ironwright.protocols.model.Parameter;
import dev.ironwright.protocols.model.Records;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Reads the domains that a model declares with [In], [Range] and [AtMost], or suggests by naming a
/// field after a collection in the bounds.
record DeclaredDomains(Domains domains) {

    /// Returns the values of the collection in the bounds that a site refers to, if they have the
    /// given type. Booleans, enums and host ids have values by default.
    Optional<List<Object>> valuesFromBounds(Site site, Class<?> type) {
        if (site.name().isEmpty()) {
            return Optional.empty();
        }
        var domainName = site.annotation(In.class).map(In::value);
        var boxedType = Primitives.wrap(type);
        return domains.find(new Parameter(site.name(), type, domainName))
                .map(values ->
                        values.stream().map(each -> convert(boxedType, each)).distinct().toList())
                .filter(values -> values.stream().allMatch(boxedType::isInstance))
                .filter(values -> !values.isEmpty() || !isContainer(type));
    }

    private static boolean isContainer(Class<?> type) {
        return type == Optional.class
                || Collection.class.isAssignableFrom(type)
                || Map.class.isAssignableFrom(type);
    }

    static Object convert(Class<?> boxedType, Object value) {
        if (!(value instanceof Number number)) return value;
        if (boxedType == Long.class) return number.longValue();
        if (boxedType == Integer.class) return Math.toIntExact(number.longValue());
        if (boxedType == Short.class) return number.shortValue();
        return boxedType == Byte.class ? (Object) number.byteValue() : number;
    }

    /// Returns the values that an explicit [In] annotation allows.
    Optional<List<Object>> valuesFromInAnnotation(Site site, Class<?> type) {
        return site.annotation(In.class).flatMap(_ -> valuesFromBounds(site, type));
    }

    Optional<Range> range(Site site, Class<?> type) {
        return site.annotation(Range.class)
                .filter(_ ->
                        Set.of(Long.class, Integer.class, Short.class, Byte.class)
                                .contains(Primitives.wrap(type)));
    }

    Optional<Integer> atMost(Site site) {
        return site.annotation(AtMost.class)
                .map(AtMost::value)
                .map(text -> resolveNumber(site, text));
    }

    private int resolveNumber(Site site, String text) {
        if (text.matches("\\d{1,6}")) {
            return Integer.parseInt(text);
        }
        return domains.said(text)
                .filter(Number.class::isInstance)
                .map(n -> ((Number) n).intValue())
                .orElseThrow(() ->
                        new InductionException(
                                ("%s has the invalid annotation @AtMost(\"%s\"). Specify a number"
                                                + " or the name of a numeric bound.")
                                        .formatted(site, text)));
    }

    /// Returns whether a state or message satisfies all annotations of its record.
    boolean satisfiesAnnotations(Object value) {
        return satisfiesAnnotations(Site.of(value.getClass()), value);
    }

    boolean satisfiesAnnotations(Site site, @Nullable Object value) {
        if (value == null || value.getClass() == domains.bounds().getClass()) {
            return true;
        }
        var allowedValues = valuesFromInAnnotation(site, value.getClass());
        if (allowedValues.isPresent()) {
            return allowedValues.get().contains(value);
        }
        return switch (value) {
            case Number number ->
                    range(site, value.getClass()).stream()
                            .allMatch(it ->
                                    it.min() <= number.longValue()
                                            && number.longValue() <= it.max());
            case Record _ ->
                    Records.components(value.getClass()).stream()
                            .allMatch(each ->
                                    satisfiesAnnotations(Site.of(each), Records.get(each, value)));
            case Optional<?> optional ->
                    satisfiesAnnotations(site.content(), optional.orElse(null));
            case Collection<?> values ->
                    values.size() <= atMost(site).orElse(values.size())
                            && values.stream()
                                    .allMatch(each -> satisfiesAnnotations(site.elements(), each));
            case Map<?, ?> map ->
                    map.keySet().stream().allMatch(key -> satisfiesAnnotations(site.keys(), key))
                            && map.values().stream()
                                    .allMatch(it -> satisfiesAnnotations(site.content(), it));
            default -> true;
        };
    }
}
