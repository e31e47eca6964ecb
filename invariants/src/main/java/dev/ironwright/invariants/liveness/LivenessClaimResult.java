package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.Values;

import java.util.List;

/// The verdict and diagnostics for one liveness claim.
///
/// @param claimName the name of the claim
/// @param bindingCount the number of bindings of its quantified variables
/// @param warnings warnings, for example that the claim holds vacuously
/// @param unneededFairness the fairness assumptions that can each be removed without violating the
///   claim
/// @param chainReports for a proof chain, the results of its links for each binding
/// @param truncatingBounds the bounds without which the claim might be violated
/// @param assumptionWitness whether a fair behaviour satisfies the claim's assumptions and
///   triggers it
public record LivenessClaimResult(
        String claimName,
        LivenessVerdict verdict,
        int bindingCount,
        List<String> warnings,
        List<String> unneededFairness,
        List<ProofChainReport> chainReports,
        List<String> truncatingBounds,
        AssumptionWitness assumptionWitness) {

    /// The name of the clocks' bound in reports.
    public static final String CLOCK_BOUND_NAME = "the last tick";

    /// Creates a result without link reports.
    LivenessClaimResult(
            String claimName, LivenessVerdict verdict, int bindingCount, List<String> warnings) {
        this(
                claimName,
                verdict,
                bindingCount,
                warnings,
                List.of(),
                List.of(),
                List.of(),
                AssumptionWitness.NOT_NEEDED);
    }

    /// Returns a copy with the given unneeded fairness assumptions.
    LivenessClaimResult withUnneededFairness(List<String> unneededAssumptions) {
        return new LivenessClaimResult(
                claimName,
                verdict,
                bindingCount,
                warnings,
                unneededAssumptions,
                chainReports,
                truncatingBounds,
                assumptionWitness);
    }

    /// Returns a copy with the outcome of the search for a witness, and further warnings.
    LivenessClaimResult withWitness(AssumptionWitness witness, List<String> addedWarnings) {
        return new LivenessClaimResult(
                claimName,
                verdict,
                bindingCount,
                Values.concat(warnings, addedWarnings),
                unneededFairness,
                chainReports,
                truncatingBounds,
                witness);
    }

    /// Returns a copy with the given verdict and link reports.
    LivenessClaimResult withChainReports(
            LivenessVerdict newVerdict, List<ProofChainReport> newChainReports) {
        return new LivenessClaimResult(
                claimName,
                newVerdict,
                bindingCount,
                warnings,
                unneededFairness,
                newChainReports,
                truncatingBounds,
                assumptionWitness);
    }

    /// Returns the result for a truncated graph, in which finding nothing decides nothing.
    LivenessClaimResult withTruncatingBounds(List<String> boundNames) {
        var weakenedVerdict =
                verdict instanceof LivenessVerdict.Holds
                        ? new LivenessVerdict.Undecided(Verdict.Limit.CONSTRAINT)
                        : verdict;
        return new LivenessClaimResult(
                claimName,
                weakenedVerdict,
                bindingCount,
                warnings,
                unneededFairness,
                chainReports,
                boundNames,
                assumptionWitness);
    }

    /// Returns the fairness assumptions that the chain's links use, or none unless the links
    /// are valid and the search for fair cycles agrees.
    public List<String> fairnessUsedByProof() {
        boolean isProved =
                verdict instanceof LivenessVerdict.Holds
                        && chainReports.stream().allMatch(ProofChainReport::areAllLinksValid);
        return chainReports.stream()
                .filter(_ -> isProved)
                .flatMap(chainReport -> chainReport.linkReports().stream())
                .filter(linkReport -> linkReport.stateCount() > 0)
                .flatMap(linkReport -> linkReport.coveringFairness().stream())
                .distinct()
                .toList();
    }

    public LivenessClaimResult {
        warnings = List.copyOf(warnings);
        unneededFairness = List.copyOf(unneededFairness);
        chainReports = List.copyOf(chainReports);
        truncatingBounds = List.copyOf(truncatingBounds);
    }
}
