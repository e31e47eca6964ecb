package dev.ironwright.invariants.liveness;

import dev.ironwright.protocols.Claim;

import java.util.List;

/// The result of checking each link of a liveness proof chain, for one binding of its
/// variables.
///
/// @param tuple the chain's record, instantiated in the first initial state
public record ChainReport(Claim tuple, List<LinkReport> links) {

    public ChainReport {
        links = List.copyOf(links);
    }

    /// Returns the first link with a failed proof obligation.
    ///
    /// @throws java.util.NoSuchElementException if all links are valid
    LinkReport firstFlawed() {
        return links.stream().filter(link -> !link.sound()).findFirst().orElseThrow();
    }

    /// Returns whether every link is valid, so that the chain proves its goal.
    public boolean sound() {
        return links.stream().allMatch(LinkReport::sound);
    }
}
