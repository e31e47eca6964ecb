package dev.ironwright.invariants.liveness;

import dev.ironwright.protocols.HostId;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Computes the maximum number of clock ticks that a behaviour can spend in one link of a
/// liveness proof chain.
final class LinkTickCounter {

    private static final int NO_PARENT = -1;
    private static final int UNVISITED = -2;

    private final StateGraph stateGraph;
    private final SuccessorBuffer successorBuffer;
    private final int[] rankByState;
    private final int[] tickByState;

    /// @param rankByState the rank of each state in the chain
    /// @param clockHost the host whose ticks are counted
    LinkTickCounter(
            StateGraph stateGraph,
            SuccessorBuffer successorBuffer,
            int[] rankByState,
            HostId clockHost) {
        this.stateGraph = stateGraph;
        this.successorBuffer = successorBuffer;
        this.rankByState = rankByState;
        tickByState =
                IntStream.range(0, rankByState.length)
                        .map(stateIndex -> clockTickIn(stateIndex, clockHost))
                        .toArray();
    }

    /// The number of ticks spent in a link of a proof chain, with a path that demonstrates it.
    ///
    /// @param pathStates the states from an initial state to the source of the step `lastEdge`
    record StayInLink(int tickCount, List<Integer> pathStates, StateGraphEdge lastEdge) {}

    private int clockTickIn(int stateIndex, HostId clockHost) {
        var transitionTables = stateGraph.transitionTables();
        return transitionTables.hasEnvironment()
                ? transitionTables
                        .environment(
                                stateGraph.state(stateIndex)[transitionTables.environmentSlot()])
                        .clock(clockHost)
                        .tick()
                : 0;
    }

    /// Returns the longest stay in a link, if any state satisfies it. Entry states are
    /// processed in clock order, so each state is first reached by the longest stay that ends
    /// in it.
    Optional<StayInLink> longestStayIn(int linkIndex) {
        var parentIndices = new int[rankByState.length];
        var entryTickByState = new int[rankByState.length];
        Arrays.fill(parentIndices, UNVISITED);
        var longestStay = Optional.<StayInLink>empty();
        for (int entryStateIndex : entryStates(linkIndex)) {
            var stateQueue = new ArrayList<Integer>();
            if (parentIndices[entryStateIndex] == UNVISITED) {
                parentIndices[entryStateIndex] = NO_PARENT;
                entryTickByState[entryStateIndex] = tickByState[entryStateIndex];
                stateQueue.add(entryStateIndex);
            }
            for (int queuePosition = 0; queuePosition < stateQueue.size(); queuePosition++) {
                longestStay =
                        longerStay(
                                longestStay,
                                expandState(
                                        stateQueue,
                                        queuePosition,
                                        linkIndex,
                                        parentIndices,
                                        entryTickByState));
            }
        }
        return longestStay;
    }

    /// Expands one state of a breadth-first search through the states in which step
    /// `linkIndex` of a liveness proof applies. Enqueues the successors in which that proof
    /// step still applies. Returns the path through this state to a successor that takes the
    /// most clock ticks, counted from when the proof step began to apply.
    private Optional<StayInLink> expandState(
            List<Integer> stateQueue,
            int queuePosition,
            int linkIndex,
            int[] parentIndices,
            int[] entryTickByState) {
        int stateIndex = stateQueue.get(queuePosition);
        var longestStay = Optional.<StayInLink>empty();
        int successorCount = successorBuffer.loadSuccessors(stateIndex);
        for (int successorIndex = 0; successorIndex < successorCount; successorIndex++) {
            int targetIndex = successorBuffer.targetIndex(successorIndex);
            if (targetIndex < 0) {
                continue;
            }
            int elapsedTicks = tickByState[targetIndex] - entryTickByState[stateIndex];
            if (longestStay.isEmpty() || elapsedTicks > longestStay.get().tickCount) {
                var lastEdge =
                        new StateGraphEdge(
                                stateIndex, successorBuffer.event(successorIndex), targetIndex);
                longestStay =
                        Optional.of(
                                new StayInLink(
                                        elapsedTicks, pathTo(stateIndex, parentIndices), lastEdge));
            }
            if (rankByState[targetIndex] == linkIndex && parentIndices[targetIndex] == UNVISITED) {
                parentIndices[targetIndex] = stateIndex;
                entryTickByState[targetIndex] = entryTickByState[stateIndex];
                stateQueue.add(targetIndex);
            }
        }
        return longestStay;
    }

    private static Optional<StayInLink> longerStay(
            Optional<StayInLink> firstStay, Optional<StayInLink> secondStay) {
        boolean isSecondLonger =
                secondStay.isPresent()
                        && (firstStay.isEmpty()
                                || firstStay.get().tickCount < secondStay.get().tickCount);
        return isSecondLonger ? secondStay : firstStay;
    }

    private List<Integer> pathTo(int stateIndex, int[] parentIndices) {
        var pathStates = new ArrayList<Integer>();
        int currentIndex = stateIndex;
        for (; parentIndices[currentIndex] >= 0; currentIndex = parentIndices[currentIndex]) {
            pathStates.addFirst(currentIndex);
        }
        pathStates.addAll(0, stateGraph.pathTo(currentIndex));
        return pathStates;
    }

    /// Returns the states in which step `linkIndex` of a liveness proof begins to apply,
    /// sorted by clock value. A liveness proof is a chain of leads-to steps, called links.
    private int[] entryStates(int linkIndex) {
        return IntStream.range(0, rankByState.length)
                .flatMap(stateIndex -> entryStatesFrom(stateIndex, linkIndex))
                .boxed()
                .distinct()
                .sorted(Comparator.comparingInt(stateIndex -> tickByState[stateIndex]))
                .mapToInt(Integer::intValue)
                .toArray();
    }

    private IntStream entryStatesFrom(int stateIndex, int linkIndex) {
        if (rankByState[stateIndex] == linkIndex) {
            return stateGraph.parentIndex(stateIndex) < 0
                    ? IntStream.of(stateIndex)
                    : IntStream.empty();
        }
        int successorCount = successorBuffer.loadSuccessors(stateIndex);
        var targetIndices =
                IntStream.range(0, successorCount).map(successorBuffer::targetIndex).toArray();
        return IntStream.of(targetIndices)
                .filter(targetIndex -> targetIndex >= 0 && rankByState[targetIndex] == linkIndex);
    }
}
