package dev.ironwright.operations.generate;

import com.google.common.collect.ImmutableSet;

import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.internal.shape.ValueShape;
import dev.ironwright.protocols.model.Cell;
import dev.ironwright.protocols.model.Records;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/// Replaces parts of a step's inputs.
///
/// @param replacement returns the replacement of a part, if any, given a path such as `self.term`
record StepVariation(BiFunction<String, Object, Optional<Object>> replacement) {

    /// Sets the numbers that an example names.
    static StepVariation assigning(Map<String, Long> example) {
        return ofNumbers(example::getOrDefault);
    }

    /// Changes each `int` and `long`, unless the result does not fit or would be the first
    /// negative value.
    static StepVariation ofNumbers(BiFunction<String, Long, Long> change) {
        return new StepVariation((path, value) -> {
            if (!(value instanceof Integer || value instanceof Long)) {
                return Optional.empty();
            }
            long old = ((Number) value).longValue();
            long changed = change.apply(path, old);
            if (changed < Math.min(old, 0)
                    || (value instanceof Integer && changed != (int) changed)) {
                return Optional.of(value);
            }
            return value instanceof Integer ? Optional.of((int) changed) : Optional.of(changed);
        });
    }

    /// Makes these hosts the members of each set of their role, and the senders in each inbox.
    static StepVariation ofQuorums(List<HostId> hosts) {
        Predicate<Object> hasRole =
                it -> it instanceof HostId host && host.role().equals(hosts.getFirst().role());
        return new StepVariation((_, value) ->
                switch (value) {
                    case Set<?> set when !set.isEmpty() && set.stream().allMatch(hasRole) ->
                            Optional.of(ImmutableSet.copyOf(hosts));
                    case Inbox<?> inbox
                            when !inbox.isEmpty()
                                    && hasRole.test(inbox.packets().getFirst().source()) -> {
                        Message message = inbox.packets().getFirst().message();
                        yield Optional.of(
                                new Inbox<>(
                                        inbox.host(),
                                        Values.map(
                                                hosts,
                                                it -> new Packet<>(it, inbox.host(), message))));
                    }
                    default -> Optional.empty();
                });
    }

    /// Returns a cell with the changed inputs. Its outcome is that of the original.
    Cell applyTo(Cell step) {
        var action = step.action();
        var components = new ArrayList<>();
        for (var component : Records.components(action.getClass())) {
            var value = Records.get(component, action);
            // A host has the bounds of its instance, and an action's records may be among them.
            components.add(
                    value instanceof Record ? value : vary("action." + component.getName(), value));
        }
        return new Cell(
                step.host(),
                (Action<?>) Records.construct(action.getClass(), components.toArray()),
                vary("self", step.state()),
                step.read().map(it -> vary("in", it)),
                step.outcome(),
                step.answer());
    }

    private Object vary(String path, Object value) {
        return replacement.apply(path, value).orElseGet(() -> varyParts(path, value));
    }

    private Object varyParts(String path, Object value) {
        if (value instanceof HostId) {
            return value;
        }
        if (value instanceof Record) {
            var components =
                    Records.components(value.getClass()).stream()
                            .map(it ->
                                    Optional.ofNullable(Records.get(it, value))
                                            .map(part -> vary(path + "." + it.getName(), part))
                                            .orElse(null));
            return Records.construct(value.getClass(), components.toArray());
        }
        var shape = ValueShape.of(value);
        if (shape == ValueShape.ATOM) {
            return value;
        }
        var children = shape.children(value);
        return ValueShape.replaceAll(children, it -> vary(path + "[]", it))
                ? shape.rebuild(value, children, null, ValueShape.Order.AS_GIVEN)
                : value;
    }
}
