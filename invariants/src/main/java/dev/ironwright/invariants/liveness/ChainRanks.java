package dev.ironwright.invariants.liveness;

import dev.ironwright.invariants.FixedTuple;
import dev.ironwright.protocols.Chain;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Link;
import dev.ironwright.protocols.model.Mistake;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// Computes a state's rank in a liveness proof chain: the index of the last link whose
/// condition it satisfies.
final class ChainRanks implements FixedTuple.Asked {

    /// The rank of a state that satisfies neither a link nor the goal.
    static final int OUTSIDE_CHAIN = -1;

    private @Nullable List<Shape> expectedShape;

    /// The name and helpful step of a proof chain's link, which must be the same in every
    /// state.
    private record Shape(String name, Link.Helper helper) {
        @Override
        public String toString() {
            return name + " (" + HelpfulSteps.text(helper) + ")";
        }
    }

    /// Returns the rank plus 1. The rank of a goal state is the number of links.
    @Override
    public int answer(Claim claim, boolean packetsInFlight) {
        var chain = (Chain) claim;
        var links = chain.links();
        requireSameLinks(claim, links);
        if (chain.reached()) {
            return links.size() + 1;
        }
        int lastSatisfiedLink = OUTSIDE_CHAIN;
        for (int i = 0; packetsInFlight && i < links.size(); i++) {
            lastSatisfiedLink = links.get(i).in() ? i : lastSatisfiedLink;
        }
        return lastSatisfiedLink + 1;
    }

    private synchronized void requireSameLinks(Claim claim, List<Link> links) {
        var currentShape =
                links.stream().map(link -> new Shape(link.name(), link.helper())).toList();
        if (expectedShape == null) {
            expectedShape = currentShape;
        } else if (!expectedShape.equals(currentShape)) {
            throw Mistake.malformed(
                    claim.getClass(),
                    "the links of chain %s differ between states: %s and %s"
                            .formatted(
                                    claim.getClass().getSimpleName(), expectedShape, currentShape),
                    "Derive link names, actions and hosts only from host ids,"
                            + " parameters and bounds. Only a link's condition may depend on"
                            + " the state.");
        }
    }
}
