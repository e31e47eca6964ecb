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
    private final Tables transitionTables;
    private final ClaimType claimType;
    private final Class<?> messageType;
    private final PacketQuery allPacketsQuery;
    private final Map<Class<?>, PacketQuery> queriesByFilterClass = new ConcurrentHashMap<>();

    /// @param claimType the claim to report if a predicate hangs
    PacketFilters(Tables transitionTables, ClaimType claimType, Class<?> messageType) {
        this.transitionTables = transitionTables;
        this.claimType = claimType;
        this.messageType = messageType;
        allPacketsQuery =
                new PacketQuery(
                        (wordIndex, packetMask) ->
                                matchingPacketMask(_ -> true, wordIndex, packetMask),
                        null,
                        false);
    }

    /// Returns the query for all packets of the component's message type.
    PacketQuery allPacketsQuery() {
        return allPacketsQuery;
    }

    /// Returns a shared query that matches at least the packets that a pure filter accepts.
    PacketQuery queryCovering(Predicate<Object> filter) {
        var filterClass = filter.getClass();
        if (!filterClass.isHidden() || !ValueOrder.fields(filterClass).isEmpty()) {
            return allPacketsQuery;
        }
        return queriesByFilterClass.computeIfAbsent(
                filterClass,
                _ ->
                        new PacketQuery(
                                (wordIndex, packetMask) ->
                                        matchingPacketMask(filter, wordIndex, packetMask),
                                allPacketsQuery,
                                false));
    }

    /// See [PacketQuery.MaskPredicate#matchingMask]. A new evaluation of the claim reports any
    /// exception.
    long matchingPacketMask(
            Predicate<? super Packet<?>> predicate, int wordIndex, long packetMask) {
        var watchdog = transitionTables.invoker().watch();
        watchdog.enter(claimType.record(), "holds");
        try {
            long matchingMask = 0;
            for (long untestedMask = packetMask;
                    untestedMask != 0;
                    untestedMask &= untestedMask - 1) {
                var packet =
                        transitionTables
                                .packetNumbers()
                                .packet(
                                        Long.SIZE * wordIndex
                                                + Long.numberOfTrailingZeros(untestedMask));
                if (messageType.isInstance(packet.message()) && predicate.test(packet)) {
                    matchingMask |= Long.lowestOneBit(untestedMask);
                }
            }
            return matchingMask;
        } catch (RuntimeException | StackOverflowError | AssertionError | LinkageError _) {
            return PacketQuery.MaskPredicate.EVALUATION_FAILED;
        } finally {
            watchdog.leave();
        }
    }
}
