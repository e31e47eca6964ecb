package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.Verdict;

import java.util.List;

/// The verdict and diagnostics for one liveness claim.
///
/// @param claim the name of the claim
/// @param tuples the number of bindings of its quantified variables
/// @param notes warnings, for example that the claim holds vacuously
/// @param unneeded the fairness assumptions that can each be removed without violating the
///   claim
/// @param chains for a proof chain, the results of its links for each binding
/// @param truncations the bounds without which the claim might be violated
public record ClaimResult(
        String claim,
        LivenessVerdict answer,
        int tuples,
        List<String> notes,
        List<String> unneeded,
        List<ChainReport> chains,
        List<String> truncations) {

    /// The name of the clocks' bound in reports.
    public static final String LAST_TICK = "the last tick";

    /// Creates a result without link reports.
    ClaimResult(String claim, LivenessVerdict answer, int tuples, List<String> notes) {
        this(claim, answer, tuples, notes, List.of(), List.of(), List.of());
    }

    /// Returns a copy with the given unneeded fairness assumptions.
    ClaimResult withUnneeded(List<String> fairness) {
        return new ClaimResult(claim, answer, tuples, notes, fairness, chains, truncations);
    }

    /// Returns a copy with the given verdict and link reports.
    ClaimResult withChains(LivenessVerdict verdict, List<ChainReport> links) {
        return new ClaimResult(claim, verdict, tuples, notes, unneeded, links, truncations);
    }

    /// Returns the result for a truncated graph, in which finding nothing decides nothing.
    ClaimResult truncatedBy(List<String> bounds) {
        var weakenedVerdict =
                answer instanceof LivenessVerdict.Holds
                        ? new LivenessVerdict.Undecided(Verdict.Limit.CONSTRAINT)
                        : answer;
        return new ClaimResult(claim, weakenedVerdict, tuples, notes, unneeded, chains, bounds);
    }

    /// Returns the fairness assumptions that the chain's links use, or none unless the links
    /// are valid and the search for fair cycles agrees.
    public List<String> provedBy() {
        boolean isProved =
                answer instanceof LivenessVerdict.Holds
                        && chains.stream().allMatch(ChainReport::sound);
        return chains.stream()
                .filter(_ -> isProved)
                .flatMap(chain -> chain.links().stream())
                .filter(link -> link.states() > 0)
                .flatMap(link -> link.fairness().stream())
                .distinct()
                .toList();
    }

    public ClaimResult {
        notes = List.copyOf(notes);
        unneeded = List.copyOf(unneeded);
        chains = List.copyOf(chains);
        truncations = List.copyOf(truncations);
    }
}
