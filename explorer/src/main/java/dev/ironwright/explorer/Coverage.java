package dev.ironwright.explorer;

import java.util.List;
import java.util.Map;

/// Reports how often a search exercised each action and claim of the model.
public record Coverage(List<ActionCoverage> actions, List<ClaimCoverage> claims) {

    public Coverage {
        actions = List.copyOf(actions);
        claims = List.copyOf(claims);
    }

    /// Reports how often one action was enabled or disabled during a search.
    ///
    /// @param enabled the number of transitions generated, over all parameters and outcomes
    /// @param fresh the number of those transitions that reached a new state; 0 in a symbolic
    ///   search, which counts the transitions of each distinct input once
    /// @param skipped how often the action was disabled, by reason
    public record ActionCoverage(
            String action, long enabled, long fresh, Map<String, Long> skipped) {}

    /// Reports how often one claim was evaluated, to reveal claims that hold vacuously.
    ///
    /// @param tuples the number of distinct argument tuples evaluated; 0 means that the claim
    ///   is vacuous
    /// @param premises how often the premise of each implication was true; 0 means that the
    ///   implication is vacuous
    /// @param hiddenCopies true if equal packets were in flight that a `Packets` component of
    ///   the claim lists only once
    public record ClaimCoverage(
            String claim, long tuples, Map<String, Long> premises, boolean hiddenCopies) {

        /// Creates coverage for a claim without premises.
        public ClaimCoverage(String claimName, long bindingCount) {
            this(claimName, bindingCount, Map.of(), false);
        }
    }
}
