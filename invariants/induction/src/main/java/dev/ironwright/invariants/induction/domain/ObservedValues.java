package dev.ironwright.invariants.induction.domain;

import dev.ironwright.invariants.induction.formula.SecondCopy;
import dev.ironwright.invariants.induction.formula.SharedPart;
import dev.ironwright.invariants.induction.sample.StateSample;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Instance;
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
    private final Supplier<StateSample> stateSample;
    private final Map<DomainSite, Set<Object>> valuesByField = new HashMap<>();
    private final Set<Packet<?>> observedPackets = new HashSet<>();
    private final List<Object> addedValues = new ArrayList<>();
    private final Map<DomainSite, Set<Object>> reachedValuesByField = new HashMap<>();
    private boolean isExplored;
    private Optional<SharedLayout> sharedLayout = Optional.empty();
    private boolean isLayoutFixed;

    public ObservedValues(Supplier<StateSample> stateSample) {
        this.stateSample = stateSample;
    }

    /// Adds a packet, or the value of a state variable, that a step produces.
    public void addToDomains(Object value) {
        exploreOnce();
        addedValues.add(value instanceof Packet<?> packet ? packet.message() : value);
        observe(value);
    }

    /// Returns the values of a type that were added by [#addToDomains].
    List<Object> addedValuesOfType(Class<?> type) {
        return addedValues.stream().filter(type::isInstance).toList();
    }

    Set<Object> valuesAt(DomainSite typeSite) {
        exploreOnce();
        return valuesByField.getOrDefault(typeSite, Set.of());
    }

    /// Returns the values in explored states, without those that were added.
    Set<Object> reachedValuesAt(DomainSite typeSite) {
        exploreOnce();
        return reachedValuesByField.getOrDefault(typeSite, Set.of());
    }

    /// Makes later state spaces split the shared variables, and returns whether that is possible.
    public boolean splitSharedVariables(Instance instance) {
        assert !isLayoutFixed;
        sharedLayout = SharedLayout.of(instance, this);
        return sharedLayout.isPresent();
    }

    /// Reverts [#splitSharedVariables].
    public void keepSharedVariablesWhole() {
        assert !isLayoutFixed;
        sharedLayout = Optional.empty();
    }

    /// Splits the shared variables if a state space of another instance splits them in the same
    /// way, so that the same lemmas apply to both.
    public void splitLike(StateSpace other, Instance instance) {
        sharedLayout =
                other.elementReads()
                        .flatMap(reads ->
                                SharedLayout.of(instance, this)
                                        .filter(it -> it.groups().equals(reads.layout().groups())));
        isLayoutFixed = true;
    }

    /// Makes all later state spaces use the layout of this one, on which lemmas may depend.
    public void fixLayout(StateSpace space) {
        sharedLayout = space.elementReads().map(ElementReads::layout);
        isLayoutFixed = true;
    }

    public boolean isLayoutFixed() {
        return isLayoutFixed;
    }

    Optional<SharedLayout> sharedLayout() {
        return sharedLayout;
    }

    boolean contains(Packet<?> packet) {
        exploreOnce();
        return observedPackets.contains(packet);
    }

    private void exploreOnce() {
        if (!isExplored) {
            var sampledFacts = stateSample.get();
            IntStream.range(0, sampledFacts.size())
                    .mapToObj(sampledFacts::factAt)
                    .forEach(this::observe);
            valuesByField.forEach(
                    (site, values) -> reachedValuesByField.put(site, new LinkedHashSet<>(values)));
            isExplored = true;
        }
    }

    private void observe(Object fact) {
        switch (fact) {
            case At<?> host -> observe(host.state());
            case Packet<?> packet -> {
                observedPackets.add(packet);
                observe(packet.message());
            }
            case SharedPart part -> {
                for (int i = 0; i < part.values().size(); i++) {
                    observe(DomainSite.of(part.group(), i), part.values().get(i));
                }
            }
            case SecondCopy _, Environment _ -> {}
            default -> observe(DomainSite.of(fact.getClass()), fact);
        }
    }

    private void observe(DomainSite typeSite, @Nullable Object value) {
        if (value == null
                || !valuesByField
                        .computeIfAbsent(typeSite, _ -> new LinkedHashSet<>())
                        .add(value)) {
            return;
        }
        switch (value) {
            case HostId _ -> {}
            case Record _ when typeSite.componentName().isEmpty() ->
                    Records.components(value.getClass())
                            .forEach(element ->
                                    observe(DomainSite.of(element), Records.get(element, value)));
            case Record _ -> observe(DomainSite.of(value.getClass()), value);
            case Optional<?> optional -> observe(typeSite.valueSite(), optional.orElse(null));
            case Collection<?> collection ->
                    collection.forEach(element -> observe(typeSite.elementSite(), element));
            case Map<?, ?> map ->
                    map.forEach((key, element) -> {
                        observe(typeSite.keySite(), key);
                        observe(typeSite.valueSite(), element);
                    });
            default -> {}
        }
    }
}
