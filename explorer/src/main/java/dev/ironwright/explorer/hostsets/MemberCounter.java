package dev.ironwright.explorer.hostsets;

import com.google.common.collect.HashMultiset;

import java.math.BigInteger;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Counts the distinct members of nodes that have the same centre, and may overlap.
final class MemberCounter {

    private final List<Node> nodes;
    private final Budget budget;
    private final Map<Suffix, BigInteger> counts = new HashMap<>();

    /// The sets of some nodes from one part on.
    private record Suffix(BitSet nodeIndexes, int part) {}

    private MemberCounter(List<Node> nodes, Budget budget) {
        this.nodes = nodes;
        this.budget = budget;
    }

    static BigInteger count(List<Node> nodes, Budget budget) {
        if (nodes.size() == 1) {
            return productFrom(nodes.getFirst(), 0);
        }
        var all = new BitSet();
        all.set(0, nodes.size());
        return new MemberCounter(nodes, budget).count(new Suffix(all, 0));
    }

    private static BigInteger productFrom(Node node, int firstPart) {
        var product = BigInteger.ONE;
        for (int part = firstPart; part < node.sets().length; part++) {
            product = product.multiply(BigInteger.valueOf(node.sets()[part].size()));
        }
        return product;
    }

    private BigInteger count(Suffix suffix) {
        var first = nodes.get(suffix.nodeIndexes.nextSetBit(0));
        if (suffix.nodeIndexes.cardinality() == 1 || suffix.part == first.sets().length) {
            return productFrom(first, suffix.part);
        }
        var sum = counts.get(suffix);
        if (sum == null) {
            sum = BigInteger.ZERO;
            // States that belong to the same nodes can be continued in the same ways.
            for (var owners : HashMultiset.create(ownersByState(suffix).values()).entrySet()) {
                var rest = count(new Suffix(owners.getElement(), suffix.part + 1));
                sum = sum.add(rest.multiply(BigInteger.valueOf(owners.getCount())));
            }
            counts.put(suffix, sum);
        }
        return sum;
    }

    private Map<Integer, BitSet> ownersByState(Suffix suffix) {
        var owners = new HashMap<Integer, BitSet>();
        var indexes = suffix.nodeIndexes;
        long work = 0;
        for (int index = indexes.nextSetBit(0); index >= 0; index = indexes.nextSetBit(index + 1)) {
            var set = nodes.get(index).sets()[suffix.part];
            for (int i = 0; i < set.size(); i++) {
                owners.computeIfAbsent(set.stateAt(i), _ -> new BitSet()).set(index);
            }
            work += 1 + set.size();
        }
        budget.spend(work);
        return owners;
    }
}
