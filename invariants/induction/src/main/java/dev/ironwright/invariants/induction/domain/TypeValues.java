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
    private final ObservedValues observed;
    private final int limit;
    private final Map<Site, FieldDomain> derived = new LinkedHashMap<>();
    private final Map<Site, Integer> sizes = new LinkedHashMap<>();
    private final Set<Class<?>> enclosing = new HashSet<>();

    /// @param limit 0 restricts every type to its observed values
    TypeValues(Domains domains, ObservedValues observed, int limit) {
        this.domains = domains;
        this.observed = observed;
        this.limit = limit;
        declarations = new DeclaredDomains(domains);
    }

    /// Returns the values of a state or message type. The list may contain duplicates.
    List<Object> of(Class<?> type) {
        var site = Site.of(type);
        var domain =
                new ArrayList<>(limit == 0 ? restrictedDomain(site, type) : values(site, type));
        observed.added(type).stream().filter(declarations::allow).forEach(domain::add);
        sizes.putIfAbsent(site, domain.size());
        return domain;
    }

    List<FieldDomain> derived() {
        return List.copyOf(derived.values());
    }

    /// Names the field with the most values, and the bounds that probably determine their number.
    String advice() {
        return sizes.entrySet().stream()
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
        var named =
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
                        .formatted(named.orElse(candidates.collect(Collectors.joining(" or "))));
    }

    private List<Object> values(Site site, Type type) {
        var raw = TypeToken.of(type).getRawType();
        if (raw == domains.bounds().getClass()) {
            return List.of(domains.bounds());
        }
        var domain = declarations.in(site, raw).orElseGet(() -> undeclared(site, type, raw));
        sizes.put(site, domain.size());
        return domain;
    }

    private List<Object> undeclared(Site site, Type type, Class<?> raw) {
        var range = declarations.range(site, raw);
        if (range.isPresent()) {
            return range(site, raw, range.get());
        }
        if (raw == HostId.class) {
            return hosts(site);
        }
        if (Primitives.wrap(raw) == Boolean.class) {
            return List.of(false, true);
        }
        if (raw.isEnum()) {
            return List.copyOf(Arrays.asList(raw.getEnumConstants()));
        }
        var suggested = declarations.listed(site, raw);
        if (suggested.isPresent()) {
            var domain = new LinkedHashSet<>(suggested.get());
            return domain.addAll(observedValues(site, raw))
                    ? derivedDomain(site, domain)
                    : suggested.get();
        }
        if (raw.isRecord() && !enclosing.contains(raw)) {
            return records(TypeToken.of(type));
        }
        if (raw.isSealed() && !raw.isRecord()) {
            return Arrays.stream(raw.getPermittedSubclasses())
                    .flatMap(part -> values(Site.of(part), part).stream())
                    .toList();
        }
        return type instanceof ParameterizedType generic
                ? containers(site, raw, generic.getActualTypeArguments())
                : derivedDomain(site, observedValues(site, raw));
    }

    private List<Object> range(Site site, Class<?> type, Range range) {
        if ((double) range.max() - range.min() >= limit) {
            return restrictedDomain(site, type);
        }
        return LongStream.rangeClosed(range.min(), range.max())
                .mapToObj(n -> DeclaredDomains.convert(Primitives.wrap(type), n))
                .toList();
    }

    /// Returns the domain of a host id: the hosts of every role that the field was observed
    /// to contain.
    private List<Object> hosts(Site site) {
        var observedAtSite = observedValues(site, HostId.class);
        var roles =
                observedAtSite.stream().map(id -> ((HostId) id).role()).collect(Collectors.toSet());
        var domain = new LinkedHashSet<Object>();
        domains.hosts().stream().filter(id -> roles.contains(id.role())).forEach(domain::add);
        declarations
                .listed(site, HostId.class)
                .filter(named ->
                        domains.setup().roles().size() == 1 || !named.equals(domains.hosts()))
                .ifPresent(domain::addAll);
        domain.addAll(observedAtSite);
        return domain.equals(Set.copyOf(domains.hosts()))
                ? List.copyOf(domain)
                : derivedDomain(site, domain);
    }

    private List<Object> containers(Site site, Class<?> raw, Type[] arguments) {
        var containers = new Containers(limit);
        Optional<List<Object>> all;
        if (raw == Optional.class) {
            var optionals = new ArrayList<Object>(List.of(Optional.empty()));
            values(site.content(), arguments[0]).forEach(each -> optionals.add(Optional.of(each)));
            all = Optional.of(optionals);
        } else if (raw == Set.class || raw == ImmutableSet.class) {
            var elements = values(site.elements(), arguments[0]);
            all = containers.sets(elements, declarations.atMost(site).orElse(elements.size()));
        } else if (raw == List.class || raw == ImmutableList.class) {
            all = lists(site, values(site.elements(), arguments[0]));
        } else if (raw == Map.class || raw == ImmutableMap.class) {
            all =
                    maps(
                            site,
                            values(site.keys(), arguments[0]),
                            values(site.content(), arguments[1]));
        } else {
            return derivedDomain(site, observedValues(site, raw));
        }
        return all.orElseGet(() -> restrictedDomain(site, raw));
    }

    private Optional<List<Object>> lists(Site site, List<Object> elements) {
        var declared = declarations.atMost(site);
        if (declared.isPresent()) {
            return new Containers(limit).lists(elements, 0, declared.get());
        }
        var lengths =
                observedValues(site, List.class).stream()
                        .mapToInt(list -> ((List<?>) list).size())
                        .summaryStatistics();
        int longest = Math.max(0, lengths.getMax());
        int shortest = Math.min(longest, lengths.getMin());
        var text = shortest == longest ? "" + longest : shortest + ".." + longest;
        derived.put(site, new FieldDomain(site.toString(), "lists of length " + text, false));
        return new Containers(limit).lists(elements, shortest, longest);
    }

    private Optional<List<Object>> maps(Site site, List<Object> keys, List<Object> values) {
        var observedAtSite = observedValues(site, Map.class);
        boolean total =
                !observedAtSite.isEmpty()
                        && observedAtSite.stream()
                                .allMatch(map -> ((Map<?, ?>) map).size() == keys.size());
        if (total) {
            derived.put(site, new FieldDomain(site.toString(), "maps with every key", false));
        }
        return new Containers(limit).maps(keys, values, total);
    }

    private List<Object> records(TypeToken<?> type) {
        var raw = type.getRawType();
        var components = Records.components(raw);
        var columns = new ArrayList<List<Object>>();
        enclosing.add(raw);
        for (var each : components) {
            columns.add(values(Site.of(each), type.resolveType(each.getGenericType()).getType()));
        }
        enclosing.remove(raw);
        var largestFirst =
                IntStream.range(0, columns.size())
                        .boxed()
                        .sorted(Comparator.comparingInt(i -> -columns.get(i).size()))
                        .toList();
        for (int i : largestFirst) {
            var site = Site.of(components.get(i));
            var column = components.get(i).getType();
            if (product(columns) > limit
                    && observedValues(site, column).size() < columns.get(i).size()) {
                columns.set(i, restrictedDomain(site, column));
            }
        }
        if (product(columns) > limit) {
            derived.keySet().removeIf(site -> site.owner() == raw);
            return restrictedDomain(Site.of(raw), raw);
        }
        return Lists.cartesianProduct(columns).stream()
                .flatMap(tuple -> construct(raw, tuple))
                .distinct()
                .toList();
    }

    private static double product(List<List<Object>> columns) {
        return columns.stream().mapToDouble(List::size).reduce(1, (a, b) -> a * b);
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
        return observed.at(site).stream()
                .filter(Primitives.wrap(type)::isInstance)
                .filter(value -> declarations.allow(site, value))
                .toList();
    }

    private List<Object> restrictedDomain(Site site, Class<?> type) {
        var domain = observedValues(site, type);
        var text = "only the %,d observed values. %s".formatted(domain.size(), boundsAdvice(site));
        derived.put(site, new FieldDomain(site.toString(), text, true));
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
                derived.put(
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
        derived.put(site, new FieldDomain(site.toString(), text, false));
        return domain;
    }
}
