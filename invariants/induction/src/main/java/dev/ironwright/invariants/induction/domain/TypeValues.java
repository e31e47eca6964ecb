package dev.ironwright.invariants.induction.domain;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;
import com.google.common.primitives.Primitives;
import com.google.common.reflect.TypeToken;

import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.protocols.AtMost;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.In;
import dev.ironwright.protocols.Range;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Domains;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.Records;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Enumerates the values of a type within the model's bounds.
///
/// A field takes its values from its annotations, or else from the structure of its type. Numbers,
/// strings, list lengths and the roles of host ids are derived from exploration. A domain with more
/// than `limit` values is restricted to the observed ones. Combinations that a constructor rejects
/// are omitted.
final class TypeValues {
    private static final int MAX_LISTED_VALUES = 6;

    private final Domains domains;
    private final DeclaredDomains declarations;
    private final ObservedValues observedValues;
    private final int limit;
    private final Map<Site, FieldDomain> derivedDomains = new LinkedHashMap<>();
    private final Map<Site, Integer> domainSizes = new LinkedHashMap<>();
    private final Set<Class<?>> enclosingRecords = new HashSet<>();

    /// @param limit 0 restricts every type to its observed values
    TypeValues(Domains domains, ObservedValues observedValues, int limit) {
        this.domains = domains;
        this.observedValues = observedValues;
        this.limit = limit;
        declarations = new DeclaredDomains(domains);
    }

    /// Returns the values of a state or message type. The list may contain duplicates.
    List<Object> of(Class<?> type) {
        var site = Site.of(type);
        var domain =
                new ArrayList<>(limit == 0 ? restrictedDomain(site, type) : values(site, type));
        observedValues.added(type).stream()
                .filter(declarations::satisfiesAnnotations)
                .forEach(domain::add);
        domainSizes.putIfAbsent(site, domain.size());
        return domain;
    }

    List<FieldDomain> derived() {
        return List.copyOf(derivedDomains.values());
    }

    /// Names the field with the most values, and the bounds that probably determine their number.
    String advice() {
        return domainSizes.entrySet().stream()
                .max(
                        Comparator.<Map.Entry<Site, Integer>, Boolean>comparing(
                                        it -> !it.getKey().name().isEmpty() && it.getValue() > 2)
                                .thenComparing(Map.Entry::getValue))
                .map(it ->
                        "The largest domain is that of %s, with %,d values. %s"
                                .formatted(it.getKey(), it.getValue(), boundsAdvice(it.getKey())))
                .orElse("Choose smaller bounds.");
    }

    private String boundsAdvice(Site site) {
        var boundSizes = new LinkedHashMap<String, Long>();
        BoundsType.valuesOf(domains.bounds())
                .forEach((name, value) -> {
                    long size = value instanceof List<?> list ? list.size() : 0;
                    boundSizes.put(
                            name, value instanceof Number number ? number.longValue() : size);
                });
        boundSizes.values().removeIf(size -> size <= 1);
        var namedBound =
                site.annotation(AtMost.class)
                        .map(AtMost::value)
                        .or(() -> site.annotation(In.class).map(In::value))
                        .filter(boundSizes::containsKey);
        var candidates =
                boundSizes.keySet().stream()
                        .sorted(
                                Comparator.comparingLong(
                                        name -> -boundSizes.getOrDefault(name, 0L)))
                        .limit(3);
        return boundSizes.isEmpty()
                ? "Choose smaller bounds."
                : "Choose smaller bounds: lower %s."
                        .formatted(
                                namedBound.orElse(candidates.collect(Collectors.joining(" or "))));
    }

    private List<Object> values(Site site, Type type) {
        var rawType = TypeToken.of(type).getRawType();
        if (rawType == domains.bounds().getClass()) {
            return List.of(domains.bounds());
        }
        var domain =
                declarations
                        .valuesFromInAnnotation(site, rawType)
                        .orElseGet(() -> domainWithoutInAnnotation(site, type, rawType));
        domainSizes.put(site, domain.size());
        return domain;
    }

    private List<Object> domainWithoutInAnnotation(Site site, Type type, Class<?> rawType) {
        var range = declarations.range(site, rawType);
        if (range.isPresent()) {
            return range(site, rawType, range.get());
        }
        if (rawType == HostId.class) {
            return hostIdDomain(site);
        }
        if (Primitives.wrap(rawType) == Boolean.class) {
            return List.of(false, true);
        }
        if (rawType.isEnum()) {
            return List.copyOf(Arrays.asList(rawType.getEnumConstants()));
        }
        var suggestedValues = declarations.valuesFromBounds(site, rawType);
        if (suggestedValues.isPresent()) {
            var domain = new LinkedHashSet<>(suggestedValues.get());
            return domain.addAll(observedValues(site, rawType))
                    ? derivedDomain(site, domain)
                    : suggestedValues.get();
        }
        if (rawType.isRecord() && !enclosingRecords.contains(rawType)) {
            return recordDomain(TypeToken.of(type));
        }
        if (rawType.isSealed() && !rawType.isRecord()) {
            return Arrays.stream(rawType.getPermittedSubclasses())
                    .flatMap(subclass -> values(Site.of(subclass), subclass).stream())
                    .toList();
        }
        return type instanceof ParameterizedType generic
                ? containerDomain(site, rawType, generic.getActualTypeArguments())
                : derivedDomain(site, observedValues(site, rawType));
    }

    private List<Object> range(Site site, Class<?> type, Range range) {
        if ((double) range.max() - range.min() >= limit) {
            return restrictedDomain(site, type);
        }
        return LongStream.rangeClosed(range.min(), range.max())
                .mapToObj(n -> DeclaredDomains.convert(Primitives.wrap(type), n))
                .toList();
    }

    /// Returns the possible values of a `HostId` field. If the field was seen to hold a host
    /// of some role, all hosts of that role are included.
    private List<Object> hostIdDomain(Site site) {
        var observedFieldValues = observedValues(site, HostId.class);
        var roles =
                observedFieldValues.stream()
                        .map(id -> ((HostId) id).role())
                        .collect(Collectors.toSet());
        var domain = new LinkedHashSet<Object>();
        domains.hosts().stream().filter(id -> roles.contains(id.role())).forEach(domain::add);
        declarations
                .valuesFromBounds(site, HostId.class)
                .filter(namedBound ->
                        domains.setup().roles().size() == 1 || !namedBound.equals(domains.hosts()))
                .ifPresent(domain::addAll);
        domain.addAll(observedFieldValues);
        return domain.equals(Set.copyOf(domains.hosts()))
                ? List.copyOf(domain)
                : derivedDomain(site, domain);
    }

    private List<Object> containerDomain(Site site, Class<?> rawType, Type[] arguments) {
        var containers = new Containers(limit);
        Optional<List<Object>> containerValues;
        if (rawType == Optional.class) {
            var optionals = new ArrayList<Object>(List.of(Optional.empty()));
            values(site.content(), arguments[0]).forEach(each -> optionals.add(Optional.of(each)));
            containerValues = Optional.of(optionals);
        } else if (rawType == Set.class || rawType == ImmutableSet.class) {
            var elements = values(site.elements(), arguments[0]);
            containerValues =
                    containers.sets(elements, declarations.atMost(site).orElse(elements.size()));
        } else if (rawType == List.class || rawType == ImmutableList.class) {
            containerValues = lists(site, values(site.elements(), arguments[0]));
        } else if (rawType == Map.class || rawType == ImmutableMap.class) {
            containerValues =
                    maps(
                            site,
                            values(site.keys(), arguments[0]),
                            values(site.content(), arguments[1]));
        } else {
            return derivedDomain(site, observedValues(site, rawType));
        }
        return containerValues.orElseGet(() -> restrictedDomain(site, rawType));
    }

    private Optional<List<Object>> lists(Site site, List<Object> elements) {
        var declaredMaxLength = declarations.atMost(site);
        if (declaredMaxLength.isPresent()) {
            return new Containers(limit).lists(elements, 0, declaredMaxLength.get());
        }
        var lengths =
                observedValues(site, List.class).stream()
                        .mapToInt(list -> ((List<?>) list).size())
                        .summaryStatistics();
        int maxLength = Math.max(0, lengths.getMax());
        int minLength = Math.min(maxLength, lengths.getMin());
        var text = minLength == maxLength ? "" + maxLength : minLength + ".." + maxLength;
        derivedDomains.put(
                site, new FieldDomain(site.toString(), "lists of length " + text, false));
        return new Containers(limit).lists(elements, minLength, maxLength);
    }

    private Optional<List<Object>> maps(Site site, List<Object> keys, List<Object> values) {
        var observedFieldValues = observedValues(site, Map.class);
        boolean hasAllKeys =
                !observedFieldValues.isEmpty()
                        && observedFieldValues.stream()
                                .allMatch(map -> ((Map<?, ?>) map).size() == keys.size());
        if (hasAllKeys) {
            derivedDomains.put(
                    site, new FieldDomain(site.toString(), "maps with every key", false));
        }
        return new Containers(limit).maps(keys, values, hasAllKeys);
    }

    private List<Object> recordDomain(TypeToken<?> type) {
        var rawType = type.getRawType();
        var components = Records.components(rawType);
        var componentDomains = new ArrayList<List<Object>>();
        enclosingRecords.add(rawType);
        for (var each : components) {
            componentDomains.add(
                    values(Site.of(each), type.resolveType(each.getGenericType()).getType()));
        }
        enclosingRecords.remove(rawType);
        var largestFirst =
                IntStream.range(0, componentDomains.size())
                        .boxed()
                        .sorted(Comparator.comparingInt(i -> -componentDomains.get(i).size()))
                        .toList();
        for (int i : largestFirst) {
            var site = Site.of(components.get(i));
            var componentType = components.get(i).getType();
            if (combinationCount(componentDomains) > limit
                    && observedValues(site, componentType).size()
                            < componentDomains.get(i).size()) {
                componentDomains.set(i, restrictedDomain(site, componentType));
            }
        }
        if (combinationCount(componentDomains) > limit) {
            derivedDomains.keySet().removeIf(site -> site.owner() == rawType);
            return restrictedDomain(Site.of(rawType), rawType);
        }
        return Lists.cartesianProduct(componentDomains).stream()
                .flatMap(componentValues -> construct(rawType, componentValues))
                .distinct()
                .toList();
    }

    private static double combinationCount(List<List<Object>> componentDomains) {
        return componentDomains.stream().mapToDouble(List::size).reduce(1, (a, b) -> a * b);
    }

    private static Stream<Object> construct(Class<?> record, List<Object> components) {
        try {
            return Stream.of(
                    HangGuard.<Object>invoke(
                            () -> Mistake.Site.of(record, "(constructor)"),
                            () -> Records.construct(record, components.toArray())));
        } catch (IllegalArgumentException _) {
            return Stream.empty(); // The constructor rejects this combination.
        }
    }

    private List<Object> observedValues(Site site, Class<?> type) {
        return observedValues.at(site).stream()
                .filter(Primitives.wrap(type)::isInstance)
                .filter(value -> declarations.satisfiesAnnotations(site, value))
                .toList();
    }

    private List<Object> restrictedDomain(Site site, Class<?> type) {
        var domain = observedValues(site, type);
        var text = "only the %,d observed values. %s".formatted(domain.size(), boundsAdvice(site));
        derivedDomains.put(site, new FieldDomain(site.toString(), text, true));
        return domain;
    }

    private List<Object> derivedDomain(Site site, Collection<Object> values) {
        var domain = new ArrayList<>(values);
        var text = "%,d observed values".formatted(domain.size());
        if (!domain.isEmpty()
                && domain.stream().allMatch(it -> it instanceof Integer || it instanceof Long)) {
            domain.sort(Comparator.comparingLong(it -> ((Number) it).longValue()));
            long span =
                    ((Number) domain.getLast()).longValue()
                            - ((Number) domain.getFirst()).longValue();
            if (span > 0 && span == domain.size() - 1) {
                derivedDomains.put(
                        site,
                        new FieldDomain(
                                site.toString(),
                                domain.getFirst() + ".." + domain.getLast(),
                                false));
                return domain;
            }
        }
        if (domain.size() <= MAX_LISTED_VALUES) {
            text =
                    domain.stream()
                            .map(String::valueOf)
                            .collect(Collectors.joining(", ", "{", "}"))
                            .replaceAll("\\R", " ");
        }
        derivedDomains.put(site, new FieldDomain(site.toString(), text, false));
        return domain;
    }
}
