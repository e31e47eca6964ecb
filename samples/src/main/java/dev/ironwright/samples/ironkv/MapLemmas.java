package dev.ironwright.samples.ironkv;

import static dev.ironwright.samples.ironkv.MapTerms.areSorted;
import static dev.ironwright.samples.ironkv.MapTerms.isServer;
import static dev.ironwright.samples.ironkv.MapTerms.isSorted;
import static dev.ironwright.samples.ironkv.MapTerms.namesServers;

import dev.ironwright.protocols.Contract;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Opaque;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;

import java.util.List;
import java.util.stream.IntStream;

/// Lemmas for the [MapContracts], about searching, replacing and merging ranges.
@ProofOnly
@SuppressWarnings("ComparisonOutOfRange") // The prover's integers have no limits.
interface MapLemmas {

    static int rankAt(List<DelegationMap.Low> lows, int index) {
        return lows.get(index).klo().rank();
    }

    /// Whether exactly the first `count` ranges start at or below a rank.
    static boolean splitsAt(List<DelegationMap.Low> lows, int count, long rank) {
        return 0 <= count
                && count <= lows.size()
                && (count == 0 || rankAt(lows, count - 1) <= rank)
                && (count == lows.size() || rankAt(lows, count) > rank)
                && IntStream.range(0, lows.size())
                        .allMatch(i -> rankAt(lows, i) <= rank == i < count);
    }

    /// The search stops between the lower ranges and the higher ones.
    @Proof
    record CountSplits(DelegationMap map, long rank) implements Contract {
        @Override
        public boolean requires() {
            return isSorted(map);
        }

        @Override
        public boolean holds() {
            return splitsAt(map.lows(), map.countUpTo(rank), rank);
        }
    }

    /// A higher rank has no fewer ranges below it.
    @Proof(
            contracts = CountSplits.class,
            hides = {"countUpTo", "isSorted"})
    record CountsAscend(DelegationMap map, long rank, long higher) implements Contract {
        @Override
        public boolean requires() {
            return isSorted(map) && rank <= higher;
        }

        @Override
        public boolean holds() {
            return 0 <= map.countUpTo(rank)
                    && map.countUpTo(rank) <= map.countUpTo(higher)
                    && map.countUpTo(higher) <= map.lows().size();
        }
    }

    /// Assigning a range keeps the order.
    @Proof(
            contracts = CountSplits.class,
            hides = {"countUpTo", "owner"})
    record RangeKeepsOrder(DelegationMap map, KeyRange range, HostId host) implements Contract {
        @Override
        public boolean requires() {
            return isSorted(map) && !range.isEmpty();
        }

        @Override
        public boolean holds() {
            return isSorted(map.withRange(range, host));
        }
    }

    /// Assigning a range names no other host.
    @Proof(
            contracts = {CountSplits.class, RangeKeepsOrder.class},
            hides = "countUpTo")
    record RangeKeepsServers(DelegationMap map, KeyRange range, HostId host, int count)
            implements Contract {
        @Override
        public boolean requires() {
            return namesServers(map, count) && isServer(host, count) && !range.isEmpty();
        }

        @Override
        public boolean holds() {
            return namesServers(map.withRange(range, host), count);
        }
    }

    /// Returns how many ranges start at or below a key, after a range is assigned.
    @Opaque
    static int newCount(DelegationMap map, KeyRange range, int key) {
        int below = map.countUpTo(range.klo().rank() - 1L);
        int old = map.countUpTo(key);
        int shifted = old - map.countUpTo(range.khi().rank()) + below + 2;
        return key < range.klo().rank() ? old : key < range.khi().rank() ? below + 1 : shifted;
    }

    /// Assigning a range shifts the positions of the higher keys.
    @Proof(
            contracts = CountSplits.class,
            hides = {"countUpTo", "isSorted", "owner"})
    record RangeShiftsKeys(DelegationMap map, KeyRange range, HostId host, int key)
            implements Contract {
        @Override
        public boolean requires() {
            return isSorted(map)
                    && !range.isEmpty()
                    && map.countUpTo(key) > 0
                    && key < Integer.MAX_VALUE;
        }

        @Override
        public boolean holds() {
            return splitsAt(map.withRange(range, host).lows(), newCount(map, range, key), key);
        }

        @Override
        public List<?> trigger() {
            return List.of(map.withRange(range, host).countUpTo(key));
        }
    }

    /// The new position of a key has its new owner.
    @Proof(
            contracts = CountsAscend.class,
            hides = {"countUpTo", "isSorted"})
    record RangeShiftsOwners(DelegationMap map, KeyRange range, HostId host, int key)
            implements Contract {
        @Override
        public boolean requires() {
            return isSorted(map)
                    && !range.isEmpty()
                    && map.countUpTo(key) > 0
                    && key < Integer.MAX_VALUE;
        }

        @Override
        public boolean holds() {
            var lows = map.withRange(range, host).lows();
            int count = newCount(map, range, key);
            return count > 0
                    && lows.get(count - 1)
                            .host()
                            .equals(range.contains(key) ? host : map.owner(key));
        }

        @Override
        public List<?> trigger() {
            return List.of(map.withRange(range, host).countUpTo(key));
        }
    }

    /// Assigning a range changes the owners of exactly its keys.
    @Proof(
            contracts = {
                CountSplits.class,
                RangeKeepsOrder.class,
                RangeShiftsKeys.class,
                RangeShiftsOwners.class
            },
            hides = {"countUpTo", "withRange"})
    record RangeChangesItsKeys(DelegationMap map, KeyRange range, HostId host, int key)
            implements Contract {
        @Override
        public boolean requires() {
            return isSorted(map)
                    && !range.isEmpty()
                    && Integer.MIN_VALUE <= key
                    && key < Integer.MAX_VALUE;
        }

        @Override
        public boolean holds() {
            return map.withRange(range, host)
                    .owner(key)
                    .equals(range.contains(key) ? host : map.owner(key));
        }
    }

    /// Whether the last merged range reaches to the last visited one.
    static boolean endsAlike(List<DelegationMap.Low> merged, List<DelegationMap.Low> visited) {
        return visited.isEmpty()
                ? merged.isEmpty()
                : areSorted(merged)
                        && merged.getLast().host().equals(visited.getLast().host())
                        && merged.getLast().klo().rank() <= visited.getLast().klo().rank();
    }

    /// Merging keeps the order.
    @Proof
    record MergeKeepsOrder(DelegationMap map) implements Contract {
        @Override
        public boolean requires() {
            return isSorted(map);
        }

        @Override
        public boolean holds() {
            return isSorted(map.canonical());
        }

        @Override
        public List<?> trigger() {
            return List.of(map.canonical());
        }

        boolean invariant(List<DelegationMap.Low> merged, List<DelegationMap.Low> visited) {
            return endsAlike(merged, visited);
        }
    }

    /// Merging names no other host.
    @Proof(contracts = MergeKeepsOrder.class, hides = "isSorted")
    record MergeKeepsServers(DelegationMap map, int count) implements Contract {
        @Override
        public boolean requires() {
            return namesServers(map, count);
        }

        @Override
        public boolean holds() {
            return namesServers(map.canonical(), count);
        }

        boolean invariant(List<DelegationMap.Low> merged) {
            return merged.stream().allMatch(low -> isServer(low.host(), count));
        }
    }

    /// Merging changes no owner.
    @Proof(
            contracts = {CountSplits.class, MergeKeepsOrder.class},
            hides = "countUpTo")
    record MergeKeepsOwners(DelegationMap map, int key) implements Contract {
        @Override
        public boolean requires() {
            return isSorted(map) && Integer.MIN_VALUE <= key;
        }

        @Override
        public boolean holds() {
            return map.canonical().owner(key).equals(map.owner(key));
        }

        boolean invariant(List<DelegationMap.Low> merged, List<DelegationMap.Low> visited) {
            return endsAlike(merged, visited)
                    && (visited.size() < map.countUpTo(key)
                            || IntStream.range(0, merged.size())
                                    .allMatch(i -> isRightOrHidden(merged, i)));
        }

        /// The last range that starts at or below the key has the key's owner.
        private boolean isRightOrHidden(List<DelegationMap.Low> merged, int i) {
            return rankAt(merged, i) > key
                    || merged.get(i).host().equals(map.owner(key))
                    || i + 1 < merged.size() && rankAt(merged, i + 1) <= key;
        }
    }
}
