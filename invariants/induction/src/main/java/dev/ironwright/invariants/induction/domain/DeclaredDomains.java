package dev.ironwright.invariants.induction.domain;

import com.google.common.primitives.Primitives;

import dev.ironwright.invariants.induction.formula.SharedPart;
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
import java.util.stream.IntStream;

/// Reads the domains that a model declares with [In], [Range] and [AtMost], or suggests by naming a
/// field after a collection in the bounds.
record DeclaredDomains(Domains domains) {

    /// Returns the values of the collection in the bounds that a site refers to, if they have the
    /// given type. Booleans, enums and host ids have values by default.
    Optional<List<Object>> valuesFromBounds(DomainSite typeSite, Class<?> type) {
        if (typeSite.componentName().isEmpty()) {
            return Optional.empty();
        }
        var domainName = typeSite.annotation(In.class).map(In::value);
        var boxedType = Primitives.wrap(type);
        return domains.find(new Parameter(typeSite.componentName(), type, domainName))
                .map(values ->
                        values.stream()
                                .map(element -> convertNumber(boxedType, element))
                                .distinct()
                                .toList())
                .filter(values -> values.stream().allMatch(boxedType::isInstance))
                .filter(values -> !values.isEmpty() || !isContainer(type));
    }

    private static boolean isContainer(Class<?> type) {
        return type == Optional.class
                || Collection.class.isAssignableFrom(type)
                || Map.class.isAssignableFrom(type);
    }

    static Object convertNumber(Class<?> boxedType, Object value) {
        if (!(value instanceof Number number)) return value;
        if (boxedType == Long.class) return number.longValue();
        if (boxedType == Integer.class) return Math.toIntExact(number.longValue());
        if (boxedType == Short.class) return number.shortValue();
        return boxedType == Byte.class ? (Object) number.byteValue() : number;
    }

    /// Returns the values that an explicit [In] annotation allows.
    Optional<List<Object>> valuesFromInAnnotation(DomainSite typeSite, Class<?> type) {
        return typeSite.annotation(In.class).flatMap(_ -> valuesFromBounds(typeSite, type));
    }

    Optional<Range> rangeAnnotation(DomainSite typeSite, Class<?> type) {
        return typeSite.annotation(Range.class)
                .filter(_ ->
                        Set.of(Long.class, Integer.class, Short.class, Byte.class)
                                .contains(Primitives.wrap(type)));
    }

    Optional<Integer> declaredMaxSize(DomainSite typeSite) {
        return typeSite.annotation(AtMost.class)
                .map(AtMost::value)
                .map(annotationValue -> resolveNumber(typeSite, annotationValue));
    }

    private int resolveNumber(DomainSite typeSite, String annotationValue) {
        if (annotationValue.matches("\\d{1,6}")) {
            return Integer.parseInt(annotationValue);
        }
        return domains.said(annotationValue)
                .filter(Number.class::isInstance)
                .map(boundValue -> ((Number) boundValue).intValue())
                .orElseThrow(() ->
                        new InductionException(
                                ("%s has the invalid annotation @AtMost(\"%s\"). Specify a number"
                                                + " or the name of a numeric bound.")
                                        .formatted(typeSite, annotationValue)));
    }

    /// Returns whether a state or message satisfies all annotations of its record.
    boolean satisfiesAnnotations(Object value) {
        if (value instanceof SharedPart(var group, var _, var values)) {
            return IntStream.range(0, values.size())
                    .allMatch(i -> satisfiesAnnotations(DomainSite.of(group, i), values.get(i)));
        }
        return satisfiesAnnotations(DomainSite.of(value.getClass()), value);
    }

    boolean satisfiesAnnotations(DomainSite typeSite, @Nullable Object value) {
        if (value == null || value.getClass() == domains.bounds().getClass()) {
            return true;
        }
        var allowedValues = valuesFromInAnnotation(typeSite, value.getClass());
        if (allowedValues.isPresent()) {
            return allowedValues.get().contains(value);
        }
        return switch (value) {
            case Number number ->
                    rangeAnnotation(typeSite, value.getClass()).stream()
                            .allMatch(it ->
                                    it.min() <= number.longValue()
                                            && number.longValue() <= it.max());
            case Record _ ->
                    Records.components(value.getClass()).stream()
                            .allMatch(element ->
                                    satisfiesAnnotations(
                                            DomainSite.of(element), Records.get(element, value)));
            case Optional<?> optional ->
                    satisfiesAnnotations(typeSite.valueSite(), optional.orElse(null));
            case Collection<?> values ->
                    values.size() <= declaredMaxSize(typeSite).orElse(values.size())
                            && values.stream()
                                    .allMatch(element ->
                                            satisfiesAnnotations(typeSite.elementSite(), element));
            case Map<?, ?> map ->
                    map.keySet().stream()
                                    .allMatch(key -> satisfiesAnnotations(typeSite.keySite(), key))
                            && map.values().stream()
                                    .allMatch(it -> satisfiesAnnotations(typeSite.valueSite(), it));
            default -> true;
        };
    }
}
