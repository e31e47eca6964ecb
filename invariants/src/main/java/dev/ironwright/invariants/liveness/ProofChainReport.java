package dev.ironwright.invariants.liveness;

import dev.ironwright.protocols.Claim;

import java.util.List;

/// The result of checking each link of a liveness proof chain, for one binding of its
/// variables.
///
/// @param chainInstance the chain's record, instantiated in the first initial state
public record ProofChainReport(Claim chainInstance, List<ProofLinkReport> linkReports) {

    public ProofChainReport {
        linkReports = List.copyOf(linkReports);
    }

    /// Returns the first link with a failed proof obligation.
    ///
    /// @throws java.util.NoSuchElementException if all links are valid
    ProofLinkReport firstInvalidLink() {
        return linkReports.stream()
                .filter(linkReport -> !linkReport.isValid())
                .findFirst()
                .orElseThrow();
    }

    /// Returns whether every link is valid, so that the chain proves its goal.
    public boolean areAllLinksValid() {
        return linkReports.stream().allMatch(ProofLinkReport::isValid);
    }
}
