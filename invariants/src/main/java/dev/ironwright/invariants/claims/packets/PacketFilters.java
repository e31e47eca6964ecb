package dev.ironwright.invariants.claims.packets;

import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.internal.collect.ValueOrder;
import dev.ironwright.protocols.model.ClaimType;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/// Applies the predicates of one claim to the packets of its `Packets` component. The results
/// of predicates that are the same in every evaluation are shared. Thread-safe.
final class PacketFilters {
    private final Tables tables;
    private final ClaimType claimType;
    private final Class<?> messageType;
    private final PacketQuery allOfType;
    private final Map<Class<?>, PacketQuery> queriesByFilterClass = new ConcurrentHashMap<>();

    /// @param claimType the claim to report if a predicate hangs
    PacketFilters(Tables tables, ClaimType claimType, Class<?> messageType) {
        this.tables = tables;
        this.claimType = claimType;
        this.messageType = messageType;
        allOfType =
                new PacketQuery((word, packets) -> matching(_ -> true, word, packets), null, false);
    }

    /// Returns the query for all packets of the component's message type.
    PacketQuery allOfType() {
        return allOfType;
    }

    /// Returns a shared query that matches at least the packets that a pure filter accepts.
    PacketQuery queryCovering(Predicate<Object> filter) {
        var type = filter.getClass();
        if (!type.isHidden() || !ValueOrder.fields(type).isEmpty()) {
            return allOfType;
        }
        return queriesByFilterClass.computeIfAbsent(
                type,
                _ ->
                        new PacketQuery(
                                (word, packets) -> matching(filter, word, packets),
                                allOfType,
                                false));
    }

    /// See [PacketQuery.Test#matching]. A new evaluation of the claim reports any exception.
    long matching(Predicate<? super Packet<?>> predicate, int word, long packets) {
        var watchdog = tables.invoker().watch();
        watchdog.enter(claimType.record(), "holds");
        try {
            long matchingMask = 0;
            for (long untestedMask = packets; untestedMask != 0; untestedMask &= untestedMask - 1) {
                var packet =
                        tables.packetNumbers()
                                .packet(
                                        Long.SIZE * word
                                                + Long.numberOfTrailingZeros(untestedMask));
                if (messageType.isInstance(packet.message()) && predicate.test(packet)) {
                    matchingMask |= Long.lowestOneBit(untestedMask);
                }
            }
            return matchingMask;
        } catch (RuntimeException | StackOverflowError | AssertionError | LinkageError _) {
            return PacketQuery.Test.FAILED;
        } finally {
            watchdog.leave();
        }
    }
}
