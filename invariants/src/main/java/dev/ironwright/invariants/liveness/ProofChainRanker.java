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
final class ProofChainRanker implements FixedTuple.Asked {

    /// The rank of a state that satisfies neither a link nor the conclusion.
    static final int OUTSIDE_CHAIN = -1;

    private @Nullable List<LinkSignature> expectedLinkSignatures;

    /// The name and helpful step of a proof chain's link, which must be the same in every
    /// state.
    private record LinkSignature(String name, Link.Helper helpfulStep) {
        @Override
        public String toString() {
            return name + " (" + HelpfulSteps.describe(helpfulStep) + ")";
        }
    }

    /// Returns the rank plus 1. The rank of a goal state is the number of links.
    @Override
    public int answer(Claim claim, boolean arePacketsInFlight) {
        var chain = (Chain) claim;
        var proofLinks = chain.links();
        requireSameLinks(claim, proofLinks);
        if (chain.reached()) {
            return proofLinks.size() + 1;
        }
        int lastSatisfiedIndex = OUTSIDE_CHAIN;
        for (int i = 0; arePacketsInFlight && i < proofLinks.size(); i++) {
            lastSatisfiedIndex = proofLinks.get(i).in() ? i : lastSatisfiedIndex;
        }
        return lastSatisfiedIndex + 1;
    }

    private synchronized void requireSameLinks(Claim claim, List<Link> proofLinks) {
        var linkSignatures =
                proofLinks.stream()
                        .map(link -> new LinkSignature(link.name(), link.helper()))
                        .toList();
        if (expectedLinkSignatures == null) {
            expectedLinkSignatures = linkSignatures;
        } else if (!expectedLinkSignatures.equals(linkSignatures)) {
            throw Mistake.malformed(
                    claim.getClass(),
                    "the links of chain %s differ between states: %s and %s"
                            .formatted(
                                    claim.getClass().getSimpleName(),
                                    expectedLinkSignatures,
                                    linkSignatures),
                    "Derive link names, actions and hosts only from host ids,"
                            + " parameters and bounds. Only a link's condition may depend on"
                            + " the state.");
        }
    }
}
