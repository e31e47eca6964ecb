package dev.ironwright.protocols;

import java.util.OptionalInt;

/// The maximum number of packets in flight from one host to another. See [Setup#capacity].
public record Capacity(int packets) implements Assumption {

    public Capacity {
        if (packets < 1) {
            throw new IllegalArgumentException(
                    "the channel capacity is %s; use 1 or more".formatted(packets));
        }
    }

    /// Returns the capacity that the setup declared last, or empty if channels are unbounded.
    public static OptionalInt of(Setup setup) {
        var capacities = setup.assumptionsOfType(Capacity.class);
        return capacities.isEmpty()
                ? OptionalInt.empty()
                : OptionalInt.of(capacities.getLast().packets);
    }
}
