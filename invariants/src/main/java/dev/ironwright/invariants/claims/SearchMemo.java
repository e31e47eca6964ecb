package dev.ironwright.invariants.claims;

import com.google.common.collect.Iterables;

import dev.ironwright.explorer.rows.PacketSet;
import dev.ironwright.explorer.tables.Arrival;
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

/// Evaluates model code over single-valued parts of the state, after a cache that is keyed by all
/// of them has missed. If one part is a `Packets` component, a [SearchCache] is used for as long
/// as it helps. Thread-safe.
final class SearchMemo {

    /// With fewer lookups for each miss, recording the searches costs more than it saves.
    private static final int MIN_LOOKUPS_PER_MISS = 3;

    private final Tables tables;
    private final ClaimType owner;
    private final List<ObservedPart> parts;
    private final int set;
    private final List<ObservedPart> others;
    private final SearchCache cache;
    private final HitRate hits;

    /// @param owner the claim to report if a search hangs
    SearchMemo(Tables tables, ClaimType owner, List<ObservedPart> parts) {
        this.tables = tables;
        this.owner = owner;
        this.parts = parts;
        others = parts.stream().filter(part -> packetsOf(part).isEmpty()).toList();
        boolean fits =
                tables.optimizations().enabled()
                        && others.size() == parts.size() - 1
                        && others.size() <= 2;
        set = fits ? Iterables.indexOf(parts, part -> packetsOf(part).isPresent()) : -1;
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

    /// Returns the result of the code in a state or step.
    ///
    /// @param code computes a value from a list with the value of each part
    /// @param id converts that value to the result, which must not be negative
    /// @param arrival holds the packets of the state, if it is not null
    <T> int evaluate(
            int[] before,
            int[] state,
            @Nullable Arrival arrival,
            Function<List<List<?>>, T> code,
            ToIntFunction<T> id) {
        if (!isUseful()) {
            return id.applyAsInt(code.apply(values(parts, before, state, tables)));
        }
        int a = others.isEmpty() ? 0 : others.getFirst().view(before, state);
        int b = others.size() < 2 ? 0 : others.getLast().view(before, state);
        var inFlight = arrival == null ? packets(state) : arrival.packets(tables);
        hits.countLookup();
        int known = cache.get(a, b, inFlight);
        if (known >= 0) {
            return known;
        }
        hits.countMiss();
        var values = values(parts, before, state, tables);
        return known == SearchCache.READS_ALL
                ? id.applyAsInt(code.apply(values))
                : record(a, b, values, inFlight, code, id);
    }

    private PacketSet packets(int[] state) {
        var inFlight = new PacketSet();
        tables.packetBits().load(state, inFlight);
        return inFlight;
    }

    private <T> int record(
            int a,
            int b,
            List<List<?>> values,
            PacketSet inFlight,
            Function<List<List<?>>, T> code,
            ToIntFunction<T> id) {
        var type = packetsOf(parts.get(set)).orElseThrow().reader().type();
        var first = parts.size() < 2 ? null : values.get(set == 0 ? 1 : 0).getFirst();
        var searched =
                new SearchedPackets(
                        tables, owner, type, (Packets<?>) values.get(set).getFirst(), first);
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
