package dev.ironwright.explorer.partialorder;

import com.google.common.primitives.ImmutableIntArray;

import java.util.ArrayDeque;
import java.util.BitSet;

/// Computes the dependency relation for partial-order reduction: the steps of the same host
/// with which a step does not commute, now or later.
///
/// Two steps commute if each stays enabled after the other, and both orders produce the same
/// host state and packets. Postponing a step behind commuting steps therefore does not change
/// its effect.
final class Conflicts {

    private final LocalGraph graph;
    private final Visibility visibility;

    Conflicts(LocalGraph graph, Visibility visibility) {
        this.graph = graph;
        this.visibility = visibility;
    }

    /// The dependencies and visibility of one host step.
    ///
    /// @param others the steps of the same host that do not commute with it
    /// @param observed true if ghost variables may observe it
    /// @param invisibleToStates true if it is invisible to state claims
    /// @param invisibleToSteps true if it is invisible to step claims
    record Conflict(
            BitSet others, boolean observed, boolean invisibleToStates, boolean invisibleToSteps) {}

    /// Returns the conflicts of an element that is enabled in this host state.
    Conflict of(int host, int state, int element) {
        return new Search(host, element).from(state);
    }

    private final class Search {
        private final int host;
        private final int element;
        private final HostGraph hostGraph;
        private final BitSet others = new BitSet();
        private boolean observedByGhost;
        private boolean invisibleToStates = true;
        private boolean invisibleToSteps = true;

        Search(int host, int element) {
            this.host = host;
            this.element = element;
            hostGraph = graph.host(host);
        }

        /// Collects the conflicts in all host states that are reachable through steps that
        /// commute with the element.
        Conflict from(int start) {
            var visited = new BitSet();
            var queue = new ArrayDeque<Integer>();
            visited.set(start);
            queue.add(start);
            while (!queue.isEmpty()) {
                int state = queue.remove();
                recordVisibility(state);
                var enabled = hostGraph.effectiveIn(state);
                for (int e = enabled.nextSetBit(0); e >= 0; e = enabled.nextSetBit(e + 1)) {
                    if (e == element || others.get(e) || isBlockedBehind(e)) {
                        continue;
                    }
                    if (!commute(state, element, e)) {
                        others.set(e);
                        continue;
                    }
                    for (var move : hostGraph.cell(state, e).moves()) {
                        if (!visited.get(move.next())) {
                            visited.set(move.next());
                            queue.add(move.next());
                        }
                    }
                }
            }
            return new Conflict(others, observedByGhost, invisibleToStates, invisibleToSteps);
        }

        /// Records whether the analyzed step, taken in this host state, is visible to the
        /// ghost variables, the invariants or the step claims.
        private void recordVisibility(int state) {
            for (var move : hostGraph.cell(state, element).moves()) {
                observedByGhost |= move.observed();
                invisibleToStates &= visibility.hides(host, state, element, move);
                invisibleToSteps &= visibility.hidesStep(host, state, element, move);
            }
        }

        /// Returns true if the step `otherElement` cannot occur before the analyzed step. This
        /// is so if both receive from the same FIFO channel, since the analyzed step's packet
        /// is first in the queue.
        private boolean isBlockedBehind(int otherElement) {
            int first = graph.packetOf(host, element);
            int second = graph.packetOf(host, otherElement);
            return graph.network().ordered()
                    && first >= 0
                    && second >= 0
                    && graph.sender(first) == graph.sender(second);
        }

        private boolean commute(int state, int firstElement, int otherElement) {
            var first = hostGraph.cell(state, firstElement);
            var second = hostGraph.cell(state, otherElement);
            if (first.fails() || second.fails()) {
                return false;
            }
            for (int i = 0; i < first.moves().size(); i++) {
                var a = first.moves().get(i);
                var thenOther = hostGraph.cellOrNull(a.next(), otherElement);
                if (thenOther == null || !sameOutcomeCount(thenOther, second)) {
                    return false;
                }
                for (int j = 0; j < second.moves().size(); j++) {
                    var b = second.moves().get(j);
                    var thenOne = hostGraph.cellOrNull(b.next(), firstElement);
                    if (thenOne == null
                            || !sameOutcomeCount(thenOne, first)
                            || !sameEffect(
                                    a, thenOther.moves().get(j), b, thenOne.moves().get(i))) {
                        return false;
                    }
                }
            }
            return true;
        }

        private boolean sameOutcomeCount(
                LocalOutcomes outcomesAfter, LocalOutcomes outcomesBefore) {
            return !outcomesAfter.fails()
                    && outcomesAfter.moves().size() == outcomesBefore.moves().size();
        }

        /// Returns true if `a` followed by `afterA` has the same effect as `b` followed by
        /// `afterB`, including on the ghost variables.
        private boolean sameEffect(
                LocalOutcomes.Move a,
                LocalOutcomes.Move afterA,
                LocalOutcomes.Move b,
                LocalOutcomes.Move afterB) {
            if (afterA.next() != afterB.next()) {
                return false;
            }
            if (a.observed() || afterA.observed() || b.observed() || afterB.observed()) {
                boolean bothObserved =
                        (a.observed() || afterB.observed()) && (b.observed() || afterA.observed());
                return !bothObserved && sameObservation(a, afterB) && sameObservation(b, afterA);
            }
            return combinedSends(a, afterA).equals(combinedSends(b, afterB));
        }

        private boolean sameObservation(
                LocalOutcomes.Move moveBefore, LocalOutcomes.Move moveAfter) {
            return moveBefore.observed() == moveAfter.observed()
                    && moveBefore.label().equals(moveAfter.label());
        }

        private ImmutableIntArray combinedSends(
                LocalOutcomes.Move first, LocalOutcomes.Move second) {
            return graph.sends().combinedSends(first.sends(), second.sends());
        }
    }
}
