package dev.ironwright.protocols.internal;

import java.util.function.Predicate;

/// The history behind `Environment.isTimely`. It is not part of a state, because only the prover's
/// timely executions record it.
public final class TimelyPackets {
    private static final ScopedValue<Predicate<Object>> CURRENT = ScopedValue.newInstance();

    private TimelyPackets() {}

    /// Returns the scope in which to evaluate a claim in a state with these timely packets.
    ///
    /// @param <P> the type `Packet<?>`, on whose package this one must not depend
    @SuppressWarnings("unchecked")
    public static <P> ScopedValue.Carrier with(Predicate<P> isTimely) {
        return ScopedValue.where(CURRENT, (Predicate<Object>) isTimely);
    }

    /// Returns whether a packet is timely in the state that is being evaluated.
    public static boolean contains(Object packet) {
        return CURRENT.orElseThrow(() ->
                        new IllegalStateException(
                                "only a claim that rests on a Timely assumption can call isTimely"))
                .test(packet);
    }
}
