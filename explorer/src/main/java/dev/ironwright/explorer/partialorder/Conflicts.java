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
        private boolean observed;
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
            return new Conflict(others, observed, invisibleToStates, invisibleToSteps);
        }

        /// Accumulates the visibility of the element's moves in this host state.
        private void recordVisibility(int state) {
            for (var move : hostGraph.cell(state, element).moves()) {
                observed |= move.observed();
                invisibleToStates &= visibility.hides(host, state, element, move);
                invisibleToSteps &= visibility.hidesStep(host, state, element, move);
            }
        }

        /// Returns true if `other` cannot occur before the element, because both deliver from
        /// the same ordered channel and the element's packet is at its head.
        private boolean isBlockedBehind(int other) {
            int first = graph.packetOf(host, element);
            int second = graph.packetOf(host, other);
            return graph.network().ordered()
                    && first >= 0
                    && second >= 0
                    && graph.sender(first) == graph.sender(second);
        }

        private boolean commute(int state, int one, int other) {
            var first = hostGraph.cell(state, one);
            var second = hostGraph.cell(state, other);
            if (first.fails() || second.fails()) {
                return false;
            }
            for (int i = 0; i < first.moves().size(); i++) {
                var a = first.moves().get(i);
                var thenOther = hostGraph.cellOrNull(a.next(), other);
                if (thenOther == null || !sameOutcomeCount(thenOther, second)) {
                    return false;
                }
                for (int j = 0; j < second.moves().size(); j++) {
                    var b = second.moves().get(j);
                    var thenOne = hostGraph.cellOrNull(b.next(), one);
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

        private boolean sameOutcomeCount(LocalOutcomes later, LocalOutcomes now) {
            return !later.fails() && later.moves().size() == now.moves().size();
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
                boolean both =
                        (a.observed() || afterB.observed()) && (b.observed() || afterA.observed());
                return !both && sameObservation(a, afterB) && sameObservation(b, afterA);
            }
            return combinedSends(a, afterA).equals(combinedSends(b, afterB));
        }

        private boolean sameObservation(LocalOutcomes.Move now, LocalOutcomes.Move later) {
            return now.observed() == later.observed() && now.label().equals(later.label());
        }

        private ImmutableIntArray combinedSends(LocalOutcomes.Move first, LocalOutcomes.Move then) {
            return graph.sends().combinedSends(first.sends(), then.sends());
        }
    }
}
