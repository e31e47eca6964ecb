package dev.ironwright.reports.suspects;

import dev.ironwright.reports.suspects.Behaviour.Grain;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/// A stored graph with labelled edges, and the features of [Behaviour] that its parts show.
final class StepGraph {
    private static final int SEARCH_TREES = 3;
    private static final int PATHS_PER_TREE = 20;

    final int[] initialStates;

    /// For each state, pairs of a target, which may be [StateSpace#VIOLATION], and a label.
    final int[][] edges;

    /// The feature of each state, or -1 if the state was not visited.
    final int[] stateFeatures;

    final int[][] labelFeatures;

    /// The grain of each feature.
    final List<Grain> grains;

    StepGraph(
            int[] initialStates,
            int[][] edges,
            int[] stateFeatures,
            int[][] labelFeatures,
            List<Grain> grains) {
        this.initialStates = initialStates;
        this.edges = edges;
        this.stateFeatures = stateFeatures;
        this.labelFeatures = labelFeatures;
        this.grains = grains;
    }

    int visitedCount() {
        return (int) Arrays.stream(stateFeatures).filter(it -> it >= 0).count();
    }

    /// Returns the labels of some different counterexamples.
    List<List<Integer>> sampleCounterexamples() {
        var paths = new ArrayList<List<Integer>>();
        var random = new Random(1);
        for (int i = 0; i < SEARCH_TREES; i++) {
            paths.addAll(counterexamplesOfRandomTree(random));
        }
        return paths;
    }

    private List<List<Integer>> counterexamplesOfRandomTree(Random random) {
        record End(int state, int label) {}
        var ends = new ArrayList<End>();
        var isQueued = new boolean[edges.length];
        var parents = new int[edges.length];
        var labels = new int[edges.length];
        var queue = Arrays.copyOf(initialStates, edges.length);
        int count = initialStates.length;
        for (int state : initialStates) {
            isQueued[state] = true;
            parents[state] = -1;
        }
        for (int i = 0; i < count; i++) {
            int chosen = i + random.nextInt(count - i);
            int state = queue[chosen];
            queue[chosen] = queue[i];
            for (int edge = 0; edge < edges[state].length; edge += 2) {
                int target = edges[state][edge];
                if (target == StateSpace.VIOLATION) {
                    ends.add(new End(state, edges[state][edge + 1]));
                } else if (!isQueued[target]) {
                    isQueued[target] = true;
                    queue[count++] = target;
                    parents[target] = state;
                    labels[target] = edges[state][edge + 1];
                }
            }
        }
        Collections.shuffle(ends, random);
        var paths = new ArrayList<List<Integer>>();
        for (var end : ends.subList(0, Math.min(ends.size(), PATHS_PER_TREE))) {
            var path = new ArrayList<>(List.of(end.label));
            for (int state = end.state; parents[state] >= 0; state = parents[state]) {
                path.add(labels[state]);
            }
            paths.add(path);
        }
        return paths;
    }
}
