package dev.ironwright.invariants.claims.packets;

import com.google.common.collect.Iterables;

import dev.ironwright.explorer.rows.PacketSet;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.CacheSettings;
import dev.ironwright.invariants.claims.ClaimCache;
import dev.ironwright.invariants.claims.CollectionPart;
import dev.ironwright.invariants.claims.HitRate;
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
/// `Packets` component, in a [SearchCache] for as long as that helps. Thread-safe.
public final class SearchMemo {

    /// The result of [#evaluate] if the code reads the entire set of packets.
    public static final int NOT_CACHED = SearchCache.READS_ALL;

    /// With fewer lookups for each miss, recording the searches costs more than it saves.
    private static final int MIN_LOOKUPS_PER_MISS = 3;

    private final Tables tables;
    private final @Nullable PacketFilters filters;
    private final List<ObservedPart> parts;
    private final int setIndex;
    private final List<ObservedPart> otherParts;
    private final SearchCache cache;
    private final HitRate hitRate;

    /// Consecutive states differ in few channels, so reloading a set is cheap.
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<PacketSet> threadPackets = ThreadLocal.withInitial(PacketSet::new);

    /// @param claimType the claim to report if a search hangs
    public SearchMemo(
            Tables tables, ClaimType claimType, List<ObservedPart> parts, CacheSettings settings) {
        this.tables = tables;

        this.parts = parts;
        otherParts = parts.stream().filter(part -> packetsOf(part).isEmpty()).toList();
        boolean isSupported =
                settings.uses(ClaimCache.PACKET_SEARCHES)
                        && otherParts.size() == parts.size() - 1
                        && otherParts.size() <= 2;
        setIndex = isSupported ? Iterables.indexOf(parts, part -> packetsOf(part).isPresent()) : -1;
        filters =
                isSupported
                        ? new PacketFilters(
                                tables,
                                claimType,
                                packetsOf(parts.get(setIndex)).orElseThrow().reader().type())
                        : null;
        cache = new SearchCache(tables.optimizations());
        hitRate = new HitRate(tables.optimizations(), MIN_LOOKUPS_PER_MISS);
    }

    private static Optional<ObservedPart.AllPackets> packetsOf(ObservedPart part) {
        return part instanceof CollectionPart collection
                        && collection.source() instanceof ObservedPart.AllPackets all
                        && !all.copies()
                ? Optional.of(all)
                : Optional.empty();
    }

    /// Returns true if results are cached.
    public boolean isUseful() {
        return setIndex >= 0 && !hitRate.isLow();
    }

    /// Returns the result of the code in a state or step, or [#NOT_CACHED]. Requires that
    /// [#isUseful] has returned true.
    ///
    /// @param code computes a value from a list with the value of each part
    /// @param resultIdOf converts that value to the result, which must not be negative
    public <T> int evaluate(
            int[] before,
            int[] state,
            Function<List<List<?>>, T> code,
            ToIntFunction<T> resultIdOf) {
        int firstId = otherParts.isEmpty() ? 0 : otherParts.getFirst().view(before, state);
        int secondId = otherParts.size() < 2 ? 0 : otherParts.getLast().view(before, state);

        var packetsInFlight = threadPackets.get();
        tables.packetBits().load(state, packetsInFlight);
        hitRate.countLookup();
        int cachedResult = cache.get(firstId, secondId, packetsInFlight);
        if (cachedResult >= 0) {
            return cachedResult;
        }
        hitRate.countMiss();
        return cachedResult == SearchCache.READS_ALL
                ? NOT_CACHED
                : runAndCache(
                        firstId,
                        secondId,
                        ObservedPart.valuesIn(parts, before, state, tables),
                        packetsInFlight,
                        code,
                        resultIdOf);
    }

    private <T> int runAndCache(
            int firstId,
            int secondId,
            List<List<?>> values,
            PacketSet packetsInFlight,
            Function<List<List<?>>, T> code,
            ToIntFunction<T> resultIdOf) {

        assert setIndex >= 0 : "the code has no single Packets component";
        var otherInput = parts.size() < 2 ? null : values.get(setIndex == 0 ? 1 : 0).getFirst();
        var recordingList =
                new SearchedPackets(
                        tables,
                        Objects.requireNonNull(filters),
                        (Packets<?>) values.get(setIndex).getFirst(),
                        otherInput);
        var recordingArguments = new ArrayList<>(values);
        recordingArguments.set(setIndex, List.of(recordingList.packets()));
        var value = code.apply(recordingArguments);
        // A value that contains the observed list reads all of it here, and is then computed again.
        var _ = Objects.hashCode(value);
        var queries = recordingList.finish(packetsInFlight);
        int result = resultIdOf.applyAsInt(queries.isPresent() ? value : code.apply(values));
        var _ = cache.put(firstId, secondId, queries, result);
        return result;
    }
}
