package dev.ironwright.protocols.internal;

import dev.ironwright.protocols.Packet;

import java.util.function.Predicate;

/// The history behind `Environment.isTimely`. It is not part of a state, because only the prover's
/// timely executions record it.
public final class TimelyPackets {
    private static final ScopedValue<Predicate<Packet<?>>> CURRENT = ScopedValue.newInstance();

    private TimelyPackets() {}

    /// Returns the scope in which to evaluate a claim in a state with these timely packets.
    public static ScopedValue.Carrier with(Predicate<Packet<?>> isTimely) {
        return ScopedValue.where(CURRENT, isTimely);
    }

    /// Returns whether a packet is timely in the state that is being evaluated.
    public static boolean contains(Packet<?> packet) {
        return CURRENT.orElseThrow(() ->
                        new IllegalStateException(
                                "only a claim that rests on a Timely assumption can call isTimely"))
                .test(packet);
    }
}
