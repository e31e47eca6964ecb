package dev.ironwright.invariants.conform;

import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Now;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.StepInvariant;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Records;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The inputs of an execution that the model's bounds may not cover: parameters outside their
/// domains, and packets from hosts without a log.
final class OutsideInputs {

    private static final int MAX_VALUES = 10_000;

    private final Instance instance;
    private final Set<Action<?>> boundedActions = new HashSet<>();
    private final Set<Object> values = new LinkedHashSet<>();
    private final Set<String> omissions;
    private boolean includesClientRequests;

    /// The bounds whose lists include the first `widenedCount` values.
    private Record widerBounds;

    private int widenedCount;
    private long longestListSize;

    OutsideInputs(Instance instance, Set<String> omissions) {
        this.instance = instance;
        this.omissions = omissions;
        widerBounds = instance.bounds();
        instance.actions().forEach(it -> boundedActions.add(it.action()));
    }

    boolean exist() {
        return !values.isEmpty();
    }

    /// Returns whether further values are ignored, so that [#explain] may miss an explanation.
    boolean isFull() {
        return values.size() >= MAX_VALUES;
    }

    /// Estimates the work of [#explain] as one search of the longest list for each of its values.
    long workPerExplanation() {
        return longestListSize * longestListSize;
    }

    boolean includeClientRequests() {
        return includesClientRequests;
    }

    /// Adds a packet from a host without a log.
    void addPacket(Packet<?> packet) {
        includesClientRequests |=
                instance.hosts().stream()
                        .anyMatch(it ->
                                (it.role().equals(packet.source().role())
                                                || packet.source()
                                                                .role()
                                                                .equals(KnownHosts.EXTERNAL_ROLE)
                                                        && instance.indexOf(packet.source()) < 0)
                                        && KnownHosts.isClient(instance, it));
        add(packet.message());
    }

    void addParameters(ActionType type, Action<?> action) {
        if (boundedActions.contains(action)) {
            return;
        }
        var components = Records.components(type.record());
        for (int i = 0; i < components.size(); i++) {
            var value = Records.get(components.get(i), action);
            if (!(value instanceof Clock)
                    && !components.get(i).isAnnotationPresent(Now.class)
                    && !instance.domains()
                            .of(type.record(), type.parameters().get(i))
                            .contains(value)) {
                omissions.add(
                        "the domain of "
                                + type.name()
                                + "."
                                + components.get(i).getName()
                                + ", which the log exceeds");
                add(value);
            }
        }
    }

    private void add(Object value) {
        if (isFull() || !values.add(value)) {
            return;
        }
        switch (value) {
            case Record _ ->
                    Records.components(value.getClass()).forEach(it -> add(Records.get(it, value)));
            case Collection<?> elements -> elements.forEach(this::add);
            case Optional<?> optional -> optional.ifPresent(this::add);
            case Map<?, ?> map -> add(List.of(map.keySet(), map.values()));
            default -> {}
        }
    }

    /// Returns whether a false claim becomes true once the domains in the bounds include the
    /// inputs, as a claim that every stored value is one of the bounds' values does.
    boolean explain(Claim tuple) {
        // Clients often repeat values, so try the bounds of the last call before widening them.
        if (widenedCount > 0 && holdsWithWiderBounds(tuple)) {
            return true;
        }
        if (widenedCount == values.size()) {
            return false;
        }
        widenedCount = values.size();
        var bounds = instance.bounds();
        try {
            widerBounds =
                    Records.construct(
                            bounds.getClass(), fieldsOf(bounds).map(this::widen).toArray());
        } catch (RuntimeException _) {
            // The model rejects the wider bounds, so the violation stands.
            return false;
        }
        return holdsWithWiderBounds(tuple);
    }

    private boolean holdsWithWiderBounds(Claim tuple) {
        var fields = fieldsOf(tuple).map(it -> instance.bounds().equals(it) ? widerBounds : it);
        try {
            return switch (Records.construct(tuple.getClass(), fields.toArray())) {
                case Invariant invariant -> invariant.holds();
                case StepInvariant invariant -> invariant.holds();
                default -> false;
            };
        } catch (RuntimeException _) {
            // The claim rejects the wider bounds, so the violation stands.
            return false;
        }
    }

    private static Stream<Object> fieldsOf(Object record) {
        return Records.components(record.getClass()).stream().map(it -> Records.get(it, record));
    }

    private Object widen(Object bound) {
        if (!(bound instanceof Collection<?> domain) || domain.isEmpty()) {
            return bound;
        }
        var wider = new LinkedHashSet<Object>(domain);
        values.stream().filter(domain.iterator().next().getClass()::isInstance).forEach(wider::add);
        var elements = new ArrayList<>(wider);
        longestListSize = Math.max(longestListSize, elements.size());
        if (elements.getFirst() instanceof Comparable<?>) {
            // Bounds often require their lists to be sorted.
            elements.sort(null);
        }
        return bound instanceof Set<?> ? wider : elements;
    }
}
