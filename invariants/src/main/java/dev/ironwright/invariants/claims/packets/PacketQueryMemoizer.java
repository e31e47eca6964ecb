package dev.ironwright.invariants.claims.packets;

import com.google.common.collect.Iterables;

import dev.ironwright.explorer.rows.PacketSet;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.CacheSettings;
import dev.ironwright.invariants.claims.ClaimCache;
import dev.ironwright.invariants.claims.HitRateMonitor;
import dev.ironwright.invariants.claims.ObservedCollection;
import dev.ironwright.invariants.claims.ObservedPart;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.model.ClaimType;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/// Caches the results of model code over single-valued parts of the state, one of which is a
/// `Packets` component, in a [PacketQueryCache] for as long as that helps. Thread-safe.
public final class PacketQueryMemoizer {

    /// The result of [#getOrCompute] if the code reads the entire set of packets.
    public static final int NOT_CACHED = PacketQueryCache.READS_ALL_PACKETS;

    /// With fewer lookups for each miss, recording the searches costs more than it saves.
    private static final int MIN_LOOKUPS_PER_MISS = 3;

    private final Tables transitionTables;
    private final @Nullable PacketFilters filters;
    private final List<ObservedPart> observedParts;
    private final int packetSetPartIndex;
    private final List<ObservedPart> nonPacketParts;
    private final PacketQueryCache cache;
    private final HitRateMonitor hitRate;

    /// Consecutive states differ in few channels, so reloading a set is cheap.
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<PacketSet> threadLocalPacketSet =
            ThreadLocal.withInitial(PacketSet::new);

    /// @param claimType the claim to report if a search hangs
    public PacketQueryMemoizer(
            Tables transitionTables,
            ClaimType claimType,
            List<ObservedPart> observedParts,
            CacheSettings settings) {
        this.transitionTables = transitionTables;

        this.observedParts = observedParts;
        nonPacketParts =
                observedParts.stream()
                        .filter(observedPart -> packetSourceOf(observedPart).isEmpty())
                        .toList();
        boolean canCacheQueries =
                settings.usesCache(ClaimCache.PACKET_SEARCHES)
                        && nonPacketParts.size() == observedParts.size() - 1
                        && nonPacketParts.size() <= 2;
        packetSetPartIndex =
                canCacheQueries
                        ? Iterables.indexOf(
                                observedParts,
                                observedPart -> packetSourceOf(observedPart).isPresent())
                        : -1;
        filters =
                canCacheQueries
                        ? new PacketFilters(
                                transitionTables,
                                claimType,
                                packetSourceOf(observedParts.get(packetSetPartIndex))
                                        .orElseThrow()
                                        .inboxReader()
                                        .messageType())
                        : null;
        cache = new PacketQueryCache(transitionTables.optimizations());
        hitRate = new HitRateMonitor(transitionTables.optimizations(), MIN_LOOKUPS_PER_MISS);
    }

    private static Optional<ObservedPart.AllPackets> packetSourceOf(ObservedPart observedPart) {
        return observedPart instanceof ObservedCollection collectionPart
                        && collectionPart.elementSource()
                                instanceof ObservedPart.AllPackets allPackets
                        && !allPackets.includesCopies()
                ? Optional.of(allPackets)
                : Optional.empty();
    }

    /// Returns true if results are cached.
    public boolean isCachingWorthwhile() {
        return packetSetPartIndex >= 0 && !hitRate.shouldBypassCache();
    }

    /// Returns the result of the code in a state or step, or [#NOT_CACHED]. Requires that
    /// [#isCachingWorthwhile] has returned true.
    ///
    /// @param modelFunction computes a value from a list with the value of each part
    /// @param resultIdOf converts that value to the result, which must not be negative
    public <T> int getOrCompute(
            int[] stateBefore,
            int[] state,
            Function<List<List<?>>, T> modelFunction,
            ToIntFunction<T> resultIdOf) {
        int firstInputId =
                nonPacketParts.isEmpty()
                        ? 0
                        : nonPacketParts.getFirst().valueId(stateBefore, state);
        int secondInputId =
                nonPacketParts.size() < 2
                        ? 0
                        : nonPacketParts.getLast().valueId(stateBefore, state);

        var packetsInFlight = threadLocalPacketSet.get();
        transitionTables.packetBits().load(state, packetsInFlight);
        hitRate.countLookup();
        int cachedResult = cache.get(firstInputId, secondInputId, packetsInFlight);
        if (cachedResult >= 0) {
            return cachedResult;
        }
        hitRate.countMiss();
        return cachedResult == PacketQueryCache.READS_ALL_PACKETS
                ? NOT_CACHED
                : runAndCache(
                        firstInputId,
                        secondInputId,
                        ObservedPart.valuesInState(
                                observedParts, stateBefore, state, transitionTables),
                        packetsInFlight,
                        modelFunction,
                        resultIdOf);
    }

    private <T> int runAndCache(
            int firstInputId,
            int secondInputId,
            List<List<?>> valuesByPart,
            PacketSet packetsInFlight,
            Function<List<List<?>>, T> modelFunction,
            ToIntFunction<T> resultIdOf) {

        assert packetSetPartIndex >= 0 : "the code has no single Packets component";
        var nonPacketInput =
                observedParts.size() < 2
                        ? null
                        : valuesByPart.get(packetSetPartIndex == 0 ? 1 : 0).getFirst();
        var recordingList =
                new QueryRecordingPacketList(
                        transitionTables,
                        Objects.requireNonNull(filters),
                        (Packets<?>) valuesByPart.get(packetSetPartIndex).getFirst(),
                        nonPacketInput);
        var recordingArguments = new ArrayList<>(valuesByPart);
        recordingArguments.set(packetSetPartIndex, List.of(recordingList.asPackets()));
        var computedValue = modelFunction.apply(recordingArguments);
        // A value that contains the observed list reads all of it here, and is then computed again.
        var _ = Objects.hashCode(computedValue);
        var queries = recordingList.finishRecording(packetsInFlight);
        int resultId =
                resultIdOf.applyAsInt(
                        queries.isPresent() ? computedValue : modelFunction.apply(valuesByPart));
        var _ = cache.put(firstInputId, secondInputId, queries, resultId);
        return resultId;
    }
}
