package dev.ironwright.invariants.estimate;

import dev.ironwright.protocols.model.Records;

import java.math.BigInteger;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// A number or size within a state, which may grow without bound. For internal use; this type is
/// not public API.
///
/// @param type the record of the host's state or of the shared variables, or the message type
/// @param accessors the calls that lead to the number, such as `.log().size()`. A `*` stands for
///     each element of a collection, and a final `-` for the negated number.
public record Quantity(Owner owner, Class<?> type, String accessors) {
    /// Limits the number of quantities of a recursive record.
    private static final int MAX_NESTING = 8;

    /// The part of a state that contains a quantity.
    public enum Owner {
        HOST,
        SHARED,
        NETWORK
    }

    static Quantity ofPackets(Class<?> messageType) {
        return new Quantity(Owner.NETWORK, messageType, ".size()");
    }

    /// Returns the largest value of each quantity in a host's state or the shared variables.
    static Map<Quantity, Long> measure(Owner owner, Object state) {
        var sizes = new HashMap<Quantity, Long>();
        if (state instanceof Record) {
            new Quantity(owner, state.getClass(), "").addSizes(state, MAX_NESTING, sizes);
        }
        return sizes;
    }

    private void addSizes(Object value, int nesting, Map<Quantity, Long> sizes) {
        if (nesting == 0) {
            return;
        }
        switch (value) {
            case BigInteger number -> then(".longValue()").add(number.longValue(), sizes);
            case Number number -> add(number.longValue(), sizes);
            case String text -> then(".length()").add(text.length(), sizes);
            case Optional<?> optional ->
                    optional.ifPresent(it -> then("*").addSizes(it, nesting - 1, sizes));
            case Collection<?> elements -> {
                then(".size()").add(elements.size(), sizes);
                then("*").addEach(elements, nesting, sizes);
            }
            case Map<?, ?> map -> {
                then(".size()").add(map.size(), sizes);
                then(".keySet()*").addEach(map.keySet(), nesting, sizes);
                then(".values()*").addEach(map.values(), nesting, sizes);
            }
            case Record record -> {
                for (var component : Records.components(record.getClass())) {
                    then("." + component.getName() + "()")
                            .addSizes(Records.get(component, record), nesting - 1, sizes);
                }
            }
            case null, default -> {}
        }
    }

    private void addEach(Collection<?> elements, int nesting, Map<Quantity, Long> sizes) {
        elements.forEach(it -> addSizes(it, nesting - 1, sizes));
    }

    private void add(long number, Map<Quantity, Long> sizes) {
        sizes.merge(number < 0 ? then("-") : this, Math.abs(number), Math::max);
    }

    private Quantity then(String accessor) {
        return new Quantity(owner, type, accessors + accessor);
    }

    /// Returns the name of the field or packets that contain this quantity, such as `Node.log`.
    public String partName() {
        return owner == Owner.NETWORK
                ? PartNames.ofPackets(type)
                : type.getSimpleName() + accessors.substring(0, accessors.indexOf('('));
    }

    /// Returns a Java condition that is true while this quantity is at most `limit`.
    ///
    /// @param receiver the expression to which the accessors apply
    public String atMost(String receiver, long limit) {
        var levels = accessors.split("\\*", -1);
        var condition = new StringBuilder(receiver).append(levels[0]);
        for (int i = 1; i < levels.length; i++) {
            var element = i == 1 ? "it" : "it" + i;
            condition.append(".stream().allMatch(%1$s -> %1$s%2$s".formatted(element, levels[i]));
        }
        if (accessors.endsWith("-")) {
            condition.deleteCharAt(condition.length() - 1).append(" >= -");
        } else {
            condition.append(" <= ");
        }
        return condition
                .append(limit)
                .append(limit > Integer.MAX_VALUE ? "L" : "")
                .append(")".repeat(levels.length - 1))
                .toString();
    }
}
