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

    /// In no link, and not at the end.
    static final int NOWHERE = -1;

    private @Nullable List<Shape> shape;

    /// The name and helpful step of a proof chain's link, which must be the same in every
    /// state.
    private record Shape(String name, Link.Helper helper) {
        @Override
        public String toString() {
            return name + " (" + HelpfulSteps.text(helper) + ")";
        }
    }

    /// The rank plus 1: the place of the last link that the state is in, the number of links
    /// at the end.
    @Override
    public int answer(Claim claim, boolean present) {
        var chain = (Chain) claim;
        var links = chain.links();
        checkShape(claim, links);
        if (chain.reached()) {
            return links.size() + 1;
        }
        int last = NOWHERE;
        for (int i = 0; present && i < links.size(); i++) {
            last = links.get(i).in() ? i : last;
        }
        return last + 1;
    }

    private synchronized void checkShape(Claim claim, List<Link> links) {
        var now = links.stream().map(link -> new Shape(link.name(), link.helper())).toList();
        if (shape == null) {
            shape = now;
        } else if (!shape.equals(now)) {
            throw Mistake.malformed(
                    claim.getClass(),
                    "the links of chain %s differ between states: %s and %s"
                            .formatted(claim.getClass().getSimpleName(), shape, now),
                    "Derive link names, actions and hosts only from host ids,"
                            + " parameters and bounds. Only a link's condition may depend on"
                            + " the state.");
        }
    }
}
