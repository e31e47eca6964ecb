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

    /// A claim that is no chain, or of which no link was looked at.
    ClaimResult(String claim, LivenessVerdict answer, int tuples, List<String> notes) {
        this(claim, answer, tuples, notes, List.of(), List.of(), List.of());
    }

    /// The same, with this fairness unneeded.
    ClaimResult withUnneeded(List<String> fairness) {
        return new ClaimResult(claim, answer, tuples, notes, fairness, chains, truncations);
    }

    /// The same, with what came of the links.
    ClaimResult withChains(LivenessVerdict found, List<ChainReport> links) {
        return new ClaimResult(claim, found, tuples, notes, unneeded, links, truncations);
    }

    /// Returns the result for a truncated graph, in which finding nothing decides nothing.
    ClaimResult truncatedBy(List<String> bounds) {
        var weaker =
                answer instanceof LivenessVerdict.Holds
                        ? new LivenessVerdict.Undecided(Verdict.Limit.CONSTRAINT)
                        : answer;
        return new ClaimResult(claim, weaker, tuples, notes, unneeded, chains, bounds);
    }

    /// The fairness by which sound chains prove the claim, which the search for fair components
    /// agrees with; none where chains do not prove it.
    public List<String> provedBy() {
        boolean proved =
                answer instanceof LivenessVerdict.Holds
                        && chains.stream().allMatch(ChainReport::sound);
        return chains.stream()
                .filter(_ -> proved)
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
