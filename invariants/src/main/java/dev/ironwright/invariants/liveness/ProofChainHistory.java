package dev.ironwright.invariants.liveness;

import dev.ironwright.protocols.Claim;

import java.util.List;

/// The progress of a trace through the links of a liveness proof chain.
///
/// @param chainInstance the chain's record, instantiated in the first state
/// @param linkNames the names of the links
/// @param positions the position in the chain of each state of the trace
public record ProofChainHistory(
        Claim chainInstance, List<String> linkNames, List<ProofChainPosition> positions) {

    public ProofChainHistory {
        linkNames = List.copyOf(linkNames);
        positions = List.copyOf(positions);
    }

    /// The name of the chain.
    public String chainName() {
        return chainInstance.getClass().getSimpleName();
    }
}
