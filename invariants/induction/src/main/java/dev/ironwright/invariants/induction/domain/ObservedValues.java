package dev.ironwright.invariants.induction.domain;

import dev.ironwright.invariants.induction.formula.SecondCopy;
import dev.ironwright.invariants.induction.sample.Sample;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Records;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// The values that each field takes in reachable states, and those that were added to close the
/// domains under the steps. The instance is explored when a value is first needed.
public final class ObservedValues {
    private final Supplier<Sample> sample;
    private final Map<Site, Set<Object>> valuesByField = new HashMap<>();
    private final Set<Packet<?>> packets = new HashSet<>();
    private final List<Object> addedValues = new ArrayList<>();
    private boolean isExplored;

    public ObservedValues(Supplier<Sample> sample) {
        this.sample = sample;
    }

    /// Adds a packet, or the value of a state variable, that a step produces.
    public void widen(Object value) {
        addedValues.add(value instanceof Packet<?> packet ? packet.message() : value);
        observe(value);
    }

    /// Returns the values of a type that were added by [#widen].
    List<Object> added(Class<?> type) {
        return addedValues.stream().filter(type::isInstance).toList();
    }

    Set<Object> at(Site site) {
        explore();
        return valuesByField.getOrDefault(site, Set.of());
    }

    boolean contains(Packet<?> packet) {
        explore();
        return packets.contains(packet);
    }

    private void explore() {
        if (!isExplored) {
            var facts = sample.get();
            IntStream.range(0, facts.size()).mapToObj(facts::fact).forEach(this::observe);
            isExplored = true;
        }
    }

    private void observe(Object fact) {
        switch (fact) {
            case At<?> host -> observe(host.state());
            case Packet<?> packet -> {
                packets.add(packet);
                observe(packet.message());
            }
            case SecondCopy _, Environment _ -> {}
            default -> observe(Site.of(fact.getClass()), fact);
        }
    }

    private void observe(Site site, @Nullable Object value) {
        if (value == null
                || !valuesByField.computeIfAbsent(site, _ -> new LinkedHashSet<>()).add(value)) {
            return;
        }
        switch (value) {
            case HostId _ -> {}
            case Record _ when site.name().isEmpty() ->
                    Records.components(value.getClass())
                            .forEach(each -> observe(Site.of(each), Records.get(each, value)));
            case Record _ -> observe(Site.of(value.getClass()), value);
            case Optional<?> optional -> observe(site.content(), optional.orElse(null));
            case Collection<?> collection ->
                    collection.forEach(each -> observe(site.elements(), each));
            case Map<?, ?> map ->
                    map.forEach((key, each) -> {
                        observe(site.keys(), key);
                        observe(site.content(), each);
                    });
            default -> {}
        }
    }
}
