package dev.ironwright.reports.suspects;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;

import dev.ironwright.reports.suspects.Behaviour.Grain;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Optional;

/// Searches a graph under 64 sets of forbidden labels at once. Bit `i` of a word belongs to set `i`.
final class ParallelSearch {
    /// The part of a graph that stays reachable.
    ///
    /// @param stateCount the number of visited states
    /// @param features the grain of each feature
    record Remainder(int stateCount, Multiset<Grain> features) {}

    private final StepGraph graph;
    private final Budget budget;
    private final long[] allowsLabel;
    private final long[] takesLabel;
    private final long[] reachesState;

    /// The sets under which no violation has been reached.
    private long safe;

    private ParallelSearch(StepGraph graph, List<BitSet> forbiddenSets, Budget budget) {
        assert !forbiddenSets.isEmpty() && forbiddenSets.size() <= Long.SIZE;
        this.graph = graph;
        this.budget = budget;
        allowsLabel = new long[graph.labelFeatures.length];
        takesLabel = new long[allowsLabel.length];
        reachesState = new long[graph.edges.length];
        safe = -1L >>> (Long.SIZE - forbiddenSets.size());
        Arrays.fill(allowsLabel, -1L);
        for (int i = 0; i < forbiddenSets.size(); i++) {
            var forbidden = forbiddenSets.get(i);
            for (int id = forbidden.nextSetBit(0); id >= 0; id = forbidden.nextSetBit(id + 1)) {
                allowsLabel[id] &= ~(1L << i);
            }
        }
    }

    /// Returns the remainder for each set, or empty if a violation remains.
    static List<Optional<Remainder>> run(
            StepGraph graph, List<BitSet> forbiddenSets, Budget budget) {
        var results = new ArrayList<Optional<Remainder>>();
        for (var batch : Lists.partition(forbiddenSets, Long.SIZE)) {
            var search = new ParallelSearch(graph, batch, budget);
            search.propagate();
            results.addAll(search.remainders(batch.size()));
        }
        return results;
    }

    /// States are numbered in order of discovery, so most edges lead forwards and few passes are needed.
    private void propagate() {
        var propagated = new long[reachesState.length];
        for (int state : graph.initialStates) {
            reachesState[state] = safe;
        }
        for (long work = 1; work > 0; budget.spend(work + reachesState.length / 8)) {
            work = 0;
            for (int state = 0; state < reachesState.length; state++) {
                long fresh = reachesState[state] & ~propagated[state] & safe;
                if (fresh != 0) {
                    propagated[state] |= fresh;
                    work += followEdges(state, fresh);
                }
            }
        }
    }

    /// Returns the number of edges.
    private int followEdges(int state, long fresh) {
        var edges = graph.edges[state];
        for (int edge = 0; edge < edges.length; edge += 2) {
            int target = edges[edge];
            // A step that changes nothing is no behaviour worth keeping.
            long passing = target == state ? 0 : fresh & allowsLabel[edges[edge + 1]];
            takesLabel[edges[edge + 1]] |= passing;
            if (target == StateSpace.VIOLATION) {
                safe &= ~passing;
            } else {
                reachesState[target] |= passing;
            }
        }
        return edges.length / 2;
    }

    private List<Optional<Remainder>> remainders(int setCount) {
        var keepsFeature = new long[graph.grains.size()];
        for (int label = 0; label < takesLabel.length; label++) {
            for (int feature : graph.labelFeatures[label]) {
                keepsFeature[feature] |= takesLabel[label];
            }
        }
        var stateCounts = new int[setCount];
        for (int state = 0; state < reachesState.length; state++) {
            if (graph.stateFeatures[state] >= 0) {
                keepsFeature[graph.stateFeatures[state]] |= reachesState[state];
                count(reachesState[state], stateCounts);
            }
        }
        var featureCounts = new EnumMap<Grain, int[]>(Grain.class);
        for (int feature = 0; feature < keepsFeature.length; feature++) {
            var counts =
                    featureCounts.computeIfAbsent(
                            graph.grains.get(feature), _ -> new int[setCount]);
            count(keepsFeature[feature], counts);
        }
        var results = new ArrayList<Optional<Remainder>>();
        for (int i = 0; i < setCount; i++) {
            var features = EnumMultiset.create(Grain.class);
            for (var entry : featureCounts.entrySet()) {
                features.add(entry.getKey(), entry.getValue()[i]);
            }
            boolean isSafe = (safe >>> i & 1) != 0;
            results.add(
                    isSafe
                            ? Optional.of(new Remainder(stateCounts[i], features))
                            : Optional.empty());
        }
        return results;
    }

    private void count(long sets, int[] counts) {
        for (long bits = sets & safe; bits != 0; bits &= bits - 1) {
            counts[Long.numberOfTrailingZeros(bits)]++;
        }
    }
}
