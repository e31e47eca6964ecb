package dev.ironwright.protocols.generator.cells;

import dev.ironwright.protocols.generator.source.Ungeneratable;
import dev.ironwright.protocols.internal.shape.ValueShape;
import dev.ironwright.protocols.model.Instance;

import org.jspecify.annotations.Nullable;

/// Rejects sorted collections with a custom comparator, which the codec would decode in natural
/// order.
public final class SortOrders {
    private SortOrders() {}

    /// Checks the initial states of all hosts, for servers that start without a search.
    public static void requireNaturalInitially(Instance instance) {
        for (int host = 0; host < instance.hosts().size(); host++) {
            var start = instance.role(host).start().apply(instance.local(host));
            requireNaturalWithin(start);
        }
    }

    private static void requireNaturalWithin(@Nullable Object value) {
        if (value != null) {
            requireNatural(value);
            ValueShape.of(value).children(value).forEach(SortOrders::requireNaturalWithin);
        }
    }

    static void requireNatural(Object value) {
        if (ValueShape.hasCustomOrder(value)) {
            throw new Ungeneratable(
                    ("the sorted collection %s has a custom comparator, which a packet or"
                                    + " snapshot cannot store; make its elements Comparable and use"
                                    + " their natural order")
                            .formatted(value));
        }
    }
}
