package dev.ironwright.invariants.claims;

import com.google.common.collect.Iterables;

import dev.ironwright.explorer.rows.PacketSet;
import dev.ironwright.explorer.tables.SlotValues;
import dev.ironwright.explorer.tables.Tables;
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
final class SearchMemo {

    /// The result of [#evaluate] if the code reads the entire set of packets.
    static final int NOT_CACHED = SearchCache.READS_ALL;

    /// With fewer lookups for each miss, recording the searches costs more than it saves.
    private static final int MIN_LOOKUPS_PER_MISS = 3;

    private final Tables tables;
    private final @Nullable PacketFilters filters;
    private final List<ObservedPart> parts;
    private final int set;
    private final List<ObservedPart> others;
    private final SearchCache cache;
    private final HitRate hits;

    /// Consecutive states differ in few channels, so reloading a set is cheap.
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<PacketSet> loaded = ThreadLocal.withInitial(PacketSet::new);

    /// @param owner the claim to report if a search hangs
    SearchMemo(Tables tables, ClaimType owner, List<ObservedPart> parts, CacheSettings settings) {
        this.tables = tables;

        this.parts = parts;
        others = parts.stream().filter(part -> packetsOf(part).isEmpty()).toList();
        boolean fits =
                settings.uses(ClaimCache.PACKET_SEARCHES)
                        && others.size() == parts.size() - 1
                        && others.size() <= 2;
        set = fits ? Iterables.indexOf(parts, part -> packetsOf(part).isPresent()) : -1;
        filters =
                fits
                        ? new PacketFilters(
                                tables,
                                owner,
                                packetsOf(parts.get(set)).orElseThrow().reader().type())
                        : null;
        cache = new SearchCache(tables.optimizations());
        hits = new HitRate(tables.optimizations(), MIN_LOOKUPS_PER_MISS);
    }

    private static Optional<ObservedPart.AllPackets> packetsOf(ObservedPart part) {
        return part instanceof CollectionPart collection
                        && collection.parts() instanceof ObservedPart.AllPackets all
                        && !all.copies()
                ? Optional.of(all)
                : Optional.empty();
    }

    /// Returns true if results are cached.
    boolean isUseful() {
        return set >= 0 && !hits.isLow();
    }

    /// Returns the result of the code in a state or step, or [#NOT_CACHED]. Requires that
    /// [#isUseful] has returned true.
    ///
    /// @param code computes a value from a list with the value of each part
    /// @param id converts that value to the result, which must not be negative
    <T> int evaluate(
            int[] before, int[] state, Function<List<List<?>>, T> code, ToIntFunction<T> id) {
        int a = others.isEmpty() ? 0 : others.getFirst().view(before, state);
        int b = others.size() < 2 ? 0 : others.getLast().view(before, state);

        var inFlight = loaded.get();
        tables.packetBits().load(state, inFlight);
        hits.countLookup();
        int known = cache.get(a, b, inFlight);
        if (known >= 0) {
            return known;
        }
        hits.countMiss();
        return known == SearchCache.READS_ALL
                ? NOT_CACHED
                : record(a, b, values(parts, before, state, tables), inFlight, code, id);
    }

    private <T> int record(
            int a,
            int b,
            List<List<?>> values,
            PacketSet inFlight,
            Function<List<List<?>>, T> code,
            ToIntFunction<T> id) {

        var first = parts.size() < 2 ? null : values.get(set == 0 ? 1 : 0).getFirst();
        var searched =
                new SearchedPackets(
                        tables,
                        Objects.requireNonNull(filters),
                        (Packets<?>) values.get(set).getFirst(),
                        first);
        var observed = new ArrayList<>(values);
        observed.set(set, List.of(searched.packets()));
        var value = code.apply(observed);
        // A value that contains the observed list reads all of it here, and is then computed again.
        var _ = Objects.hashCode(value);
        var queries = searched.finish(inFlight);
        int result = id.applyAsInt(queries.isPresent() ? value : code.apply(values));
        var _ = cache.put(a, b, queries, result);
        return result;
    }

    /// Returns a list with the value of each single-valued part.
    static List<List<?>> values(
            List<ObservedPart> parts, int[] before, int[] state, SlotValues decoder) {
        var values = new ArrayList<List<?>>(parts.size());
        for (var part : parts) {
            values.add(List.of(part.valueIn(before, state, decoder)));
        }
        return values;
    }
}
