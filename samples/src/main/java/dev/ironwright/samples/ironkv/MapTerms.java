package dev.ironwright.samples.ironkv;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Opaque;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.protocols.Values;

import java.util.List;
import java.util.stream.IntStream;

/// The terms in which the contracts and lemmas about delegation maps are stated.
@ProofOnly
@SuppressWarnings("ComparisonOutOfRange") // The prover's integers have no limits.
interface MapTerms {
    /// The representation invariant: the ranges start below all keys, and ascend.
    @Opaque
    static boolean isSorted(DelegationMap map) {
        return areSorted(map.lows());
    }

    static boolean areSorted(List<DelegationMap.Low> lows) {
        var ranks = Values.map(lows, low -> low.klo().rank());
        return !ranks.isEmpty()
                && ranks.getFirst() <= Integer.MIN_VALUE
                && IntStream.range(0, ranks.size())
                        .allMatch(i ->
                                IntStream.range(0, ranks.size())
                                        .allMatch(j -> i >= j || ranks.get(i) < ranks.get(j)));
    }

    /// Whether a map is sorted, and names only the first `count` servers.
    @Opaque
    static boolean namesServers(DelegationMap map, int count) {
        return isSorted(map) && map.lows().stream().allMatch(low -> isServer(low.host(), count));
    }

    static boolean isServer(HostId id, int count) {
        return id.role().equals("host") && 0 <= id.index() && id.index() < count;
    }
}
