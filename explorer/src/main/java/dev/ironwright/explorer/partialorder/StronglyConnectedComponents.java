package dev.ironwright.explorer.partialorder;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntConsumer;

/// The strongly connected components of a graph, by Tarjan's algorithm without recursion.
///
/// They are numbered from 0 so that every edge leads to a component of the same or a smaller
/// number.
final class StronglyConnectedComponents {

    private final int[] discoveryIndexByNode;
    private final int[] lowLink;
    private final int[] componentByNode;
    private final int[][] successorsByNode;
    private final List<int[]> nodesByComponent = new ArrayList<>();
    private final int[] nodeStack;
    private final int[] dfsPathNodes;
    private final int[] nextEdgeByDepth;
    private int stackSize;
    private int nextDiscoveryIndex = 1;

    /// Enumerates the successors of a graph node.
    @FunctionalInterface
    interface SuccessorEnumerator {
        void forEachSuccessor(int node, IntConsumer visitor);
    }

    StronglyConnectedComponents(int nodeCount, SuccessorEnumerator successorEnumerator) {
        discoveryIndexByNode = new int[nodeCount];
        lowLink = new int[nodeCount];
        componentByNode = new int[nodeCount];
        nodeStack = new int[nodeCount];
        dfsPathNodes = new int[nodeCount];
        nextEdgeByDepth = new int[nodeCount];
        successorsByNode = new int[nodeCount][];
        Arrays.fill(componentByNode, -1);
        for (int node = 0; node < nodeCount; node++) {
            var successors = new BitSet(nodeCount);
            successorEnumerator.forEachSuccessor(node, successors::set);
            successorsByNode[node] = successors.stream().toArray();
        }
        for (int node = 0; node < nodeCount; node++) {
            if (discoveryIndexByNode[node] == 0) {
                searchFrom(node);
            }
        }
    }

    private void searchFrom(int root) {
        int depth = 0;
        dfsPathNodes[0] = root;
        nextEdgeByDepth[0] = 0;
        discoverNode(root);
        while (depth >= 0) {
            int node = dfsPathNodes[depth];
            if (nextEdgeByDepth[depth] < successorsByNode[node].length) {
                int successor = successorsByNode[node][nextEdgeByDepth[depth]++];
                if (discoveryIndexByNode[successor] == 0) {
                    dfsPathNodes[++depth] = successor;
                    nextEdgeByDepth[depth] = 0;
                    discoverNode(successor);
                } else if (componentByNode[successor] < 0) {
                    lowLink[node] = Math.min(lowLink[node], discoveryIndexByNode[successor]);
                }
            } else {
                if (lowLink[node] == discoveryIndexByNode[node]) {
                    popComponent(node);
                }
                if (--depth >= 0) {
                    lowLink[dfsPathNodes[depth]] =
                            Math.min(lowLink[dfsPathNodes[depth]], lowLink[node]);
                }
            }
        }
    }

    private void discoverNode(int node) {
        discoveryIndexByNode[node] = nextDiscoveryIndex;
        lowLink[node] = nextDiscoveryIndex++;
        nodeStack[stackSize++] = node;
    }

    private void popComponent(int root) {
        int componentStart = stackSize;
        int node;
        do {
            node = nodeStack[--componentStart];
            componentByNode[node] = nodesByComponent.size();
        } while (node != root);
        nodesByComponent.add(Arrays.copyOfRange(nodeStack, componentStart, stackSize));
        stackSize = componentStart;
    }

    int componentCount() {
        return nodesByComponent.size();
    }

    int[] nodesOf(int componentIndex) {
        return nodesByComponent.get(componentIndex);
    }

    /// The component of each node.
    int[] componentByNode() {
        return componentByNode;
    }
}
