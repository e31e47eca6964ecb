package dev.ironwright.invariants.liveness;

import dev.ironwright.protocols.Claim;

import java.util.List;

/// The progress of a trace through the links of a liveness proof chain.
///
/// @param tuple the chain's record, instantiated in the first state
/// @param links the names of the links
/// @param states the position in the chain of each state of the trace
public record ChainHistory(Claim tuple, List<String> links, List<ChainPosition> states) {

    public ChainHistory {
        links = List.copyOf(links);
        states = List.copyOf(states);
    }

    /// The name of the chain.
    public String claim() {
        return tuple.getClass().getSimpleName();
    }
}
