package dev.ironwright.invariants.claims.packets;

import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.ids.TupleMap;
import dev.ironwright.explorer.rows.PacketSet;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.CacheSettings;
import dev.ironwright.invariants.claims.ClaimCache;
import dev.ironwright.invariants.claims.ObservedPart;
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
    private static final int MAX_SET_CACHE_WORDS = 1 << 22;

    private final PacketClaim claim;
    private final ObservedPart packetsPart;
    private final boolean quantifiesOverPackets;
    private final boolean cachesSearches;
    private final PacketFilters filters;
    private final SearchCache resultsBySearches;
    private final TupleMap resultsByPacketSet;

    /// @param packetsPart the part that the `Packets` component observes
    PacketSetCheck(
            Tables tables,
            @Nullable ObservedPart subject,
            ObservedPart packetsPart,
            PacketClaim claim,
            CacheSettings settings) {
        super(tables, subject);
        this.packetsPart = packetsPart;
        this.claim = claim;
        cachesSearches = settings.uses(ClaimCache.PACKET_SEARCHES);
        quantifiesOverPackets = !claim.packetPositions().isEmpty();
        filters = new PacketFilters(tables, claim.evaluator().type(), claim.setType());
        resultsBySearches = new SearchCache(tables.optimizations());
        resultsByPacketSet =
                new TupleMap(tables.optimizations().threshold(MAX_SET_CACHE_WORDS, 256));
    }

    /// Returns true if the claim also quantifies over single packets.
    boolean quantifiesOverPackets() {
        return quantifiesOverPackets;
    }

    @Override
    boolean holds(PacketSet packets, Arrival state) {
        int row = row(state);
        return quantifiesOverPackets
                ? holds(row, packets, state)
                : hasPassed(row, 0) || checkPacket(row, 0, state);
    }

    @Override
    boolean checkPacket(int row, int packet, Arrival state) {
        int result = resultsBySearches.get(row, packet, state.packets(tables));
        if (result == PairMap.ABSENT) {
            result = evaluateWithSearches(row, packet, state);
        }
        return (result == SearchCache.READS_ALL ? resultForSet(row, packet, state) : result)
                == HOLDS;
    }

    /// Evaluates the claim, records the queries that it makes on the set of in-flight packets,
    /// and caches the result together with those queries.
    ///
    /// The claim's arguments are computed before locking this object, because computing them
    /// may lock `tables`.
    private int evaluateWithSearches(int row, int packetNumber, Arrival state) {
        var packet = packet(packetNumber);
        if (packet != null && !claim.accepts(0, packet)) {
            synchronized (this) {
                var _ =
                        recordPass(row, packetNumber)
                                || resultsBySearches.put(
                                        row, packetNumber, Optional.of(List.of()), HOLDS);
            }
            return HOLDS;
        }
        var allPackets = (Packets<?>) packetsPart.valueIn(state.state(), state.state(), tables);
        var subjectValue = subject == null ? null : subject.value(row);
        var packetsInFlight = state.packets(tables);
        synchronized (this) {
            int result =
                    hasPassed(row, packetNumber)
                            ? HOLDS
                            : resultsBySearches.get(row, packetNumber, packetsInFlight);
            if (result != PairMap.ABSENT) {
                return result;
            }
            // The symmetry check must see the claim with every set.
            if (claim.evaluator().hasListener() || !cachesSearches) {
                var _ = resultsBySearches.put(row, packetNumber, Optional.empty(), HOLDS);
                return SearchCache.READS_ALL;
            }
            var recordingList = new SearchedPackets(tables, filters, allPackets, subjectValue);
            result = claim.holds(subjectValue, packet, recordingList.packets()) ? HOLDS : VIOLATED;
            var queries = recordingList.finish(packetsInFlight);
            boolean holdsForEverySet = result == HOLDS && queries.filter(List::isEmpty).isPresent();
            var _ =
                    holdsForEverySet && recordPass(row, packetNumber)
                            || resultsBySearches.put(row, packetNumber, queries, result);
            return result;
        }
    }

    private int resultForSet(int row, int packetNumber, Arrival state) {
        int packetSetId = packetsPart.view(state.state(), state.state());
        var key = new TupleMap.Key(3);
        key.add(row);
        key.add(packetNumber);
        key.add(packetSetId);
        int result = resultsByPacketSet.get(key);
        if (result != PairMap.ABSENT) {
            return result;
        }
        var allPackets = (Packets<?>) packetsPart.value(packetSetId);
        var subjectValue = subject == null ? null : subject.value(row);
        synchronized (this) {
            result = resultsByPacketSet.get(key);
            if (result == PairMap.ABSENT) {
                result =
                        claim.holds(subjectValue, packet(packetNumber), allPackets)
                                ? HOLDS
                                : VIOLATED;
                var _ = resultsByPacketSet.put(key, result);
            }
            return result;
        }
    }

    private @Nullable Packet<?> packet(int packetNumber) {
        return quantifiesOverPackets ? tables.packetNumbers().packet(packetNumber) : null;
    }
}
