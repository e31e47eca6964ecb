package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.ids.TupleMap;
import dev.ironwright.explorer.rows.PacketSet;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;

/// Checks a claim with a `Packets` component for one subject, without evaluating it again for
/// every new set of packets.
///
/// The result for a tuple is kept in a [SearchCache]. If the claim reads the entire set, its
/// result is cached for that set only.
final class PacketSetCheck extends PacketCheck {

    private static final int HOLDS = 0;
    private static final int VIOLATED = 1;

    /// The size limit of the results by set, in 32-bit words.
    private static final int MAX_BY_SET = 1 << 22;

    private final PacketClaim claim;
    private final ObservedPart set;
    private final boolean overPackets;
private final boolean cachesSearches;
    private final PacketFilters filters;
    private final SearchCache bySearches;
    private final TupleMap bySet;

    /// @param set the part that the `Packets` component observes
    PacketSetCheck(
            Tables tables, @Nullable ObservedPart subject, ObservedPart set, PacketClaim claim, CacheSettings settings) {
        super(tables, subject);
        this.set = set;
        this.claim = claim; cachesSearches = settings.uses(ClaimCache.PACKET_SEARCHES);
        overPackets = !claim.packets().isEmpty();
        filters = new PacketFilters(tables, claim.evaluator().type(), claim.setType());
        bySearches = new SearchCache(tables.optimizations());
        bySet = new TupleMap(tables.optimizations().threshold(MAX_BY_SET, 256));
    }

    /// Returns true if the claim also quantifies over single packets.
    boolean isOverPackets() {
        return overPackets;
    }

    @Override
    boolean holds(PacketSet packets, Arrival state) {
        int row = row(state);
        return overPackets
                ? holds(row, packets, state)
                : hasPassed(row, 0) || resolve(row, 0, state);
    }

    @Override
    boolean resolve(int row, int packet, Arrival state) {
        int known = bySearches.get(row, packet, state.packets(tables));
        if (known == PairMap.ABSENT) {
            known = evaluateWithSearches(row, packet, state);
        }
        return (known == SearchCache.READS_ALL ? resultForSet(row, packet, state) : known) == HOLDS;
    }

    /// Everything that locks the tables is computed first, so that the two locks never nest.
    private int evaluateWithSearches(int row, int number, Arrival state) {
        var packet = packet(number);
        if (packet != null && !claim.accepts(0, packet)) {
            synchronized (this) {
                var _ =
                        pass(row, number)
                                || bySearches.put(row, number, Optional.of(List.of()), HOLDS);
            }
            return HOLDS;
        }
        var all = (Packets<?>) set.valueIn(state.state(), state.state(), tables);
        var value = subject == null ? null : subject.value(row);
        var inFlight = state.packets(tables);
        synchronized (this) {
            int known = hasPassed(row, number) ? HOLDS : bySearches.get(row, number, inFlight);
            if (known != PairMap.ABSENT) {
                return known;
            }
            // The symmetry check must see the claim with every set.
            if (claim.evaluator().hasListener() || !cachesSearches) {
                var _ = bySearches.put(row, number, Optional.empty(), HOLDS);
                return SearchCache.READS_ALL;
            }
            var searched = new SearchedPackets(tables, filters, all, value);
            known = claim.holds(value, packet, searched.packets()) ? HOLDS : VIOLATED;
            var queries = searched.finish(inFlight);
            boolean always = known == HOLDS && queries.filter(List::isEmpty).isPresent();
            var _ = always && pass(row, number) || bySearches.put(row, number, queries, known);
            return known;
        }
    }

    private int resultForSet(int row, int number, Arrival state) {
        int view = set.view(state.state(), state.state());
        var key = new TupleMap.Key(3);
        key.add(row);
        key.add(number);
        key.add(view);
        int known = bySet.get(key);
        if (known != PairMap.ABSENT) {
            return known;
        }
        var all = (Packets<?>) set.value(view);
        var value = subject == null ? null : subject.value(row);
        synchronized (this) {
            known = bySet.get(key);
            if (known == PairMap.ABSENT) {
                known = claim.holds(value, packet(number), all) ? HOLDS : VIOLATED;
                var _ = bySet.put(key, known);
            }
            return known;
        }
    }

    private @Nullable Packet<?> packet(int number) {
        return overPackets ? tables.packetNumbers().packet(number) : null;
    }
}
