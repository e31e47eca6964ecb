package dev.ironwright.invariants.conform;

import dev.ironwright.invariants.StateClaims.Violation;
import dev.ironwright.protocols.HostId;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The result of checking the step logs of a running system against its model.
public sealed interface ConformanceResult {

    /// The coverage of a conformance check.
    ///
    /// @param acceptedStepCount the number of logged steps that the model accepted
    /// @param claimCount the number of claims that were not skipped at any point
    /// @param checkedStateCount the number of states in which invariants were checked
    /// @param notCompared everything that at least one line left undetermined
    /// @param skippedClaims the reason for each claim that was never or no longer checked
    /// @param sampledClaims the claims that were checked on only some steps
    /// @param unloggedHosts the hosts without a log, except a service's clients
    /// @param hasGuesses whether the search chose among several events that fit a line
    /// @param skewMillis the most by which the execution contradicts the times in partial logs
    record CheckCoverage(
            int hostCount,
            long acceptedStepCount,
            int claimCount,
            long checkedStateCount,
            List<String> notCompared,
            Map<String, String> skippedClaims,
            List<String> sampledClaims,
            List<HostId> unloggedHosts,
            boolean hasGuesses,
            long skewMillis) {

        private String qualifications(boolean isViolation) {
            var text =
                    unloggedHosts.isEmpty()
                            ? ""
                            : unloggedHosts.stream()
                                    .map(HostId::toString)
                                    .collect(
                                            Collectors.joining(
                                                    ", ",
                                                    " There is no log of ",
                                                    ", whose steps were not checked."));
            if (isViolation) {
                return text
                        + (hasGuesses
                                ? " This execution uses guessed values, but every fitting choice"
                                        + " within the bounds leads to a violation."
                                : "")
                        + (hostCount > 1 ? " Concurrent steps may have run in another order." : "");
            }
            if (claimCount == 0) {
                return text + " No claim was checked on the whole execution.";
            }
            if (hasGuesses) {
                return text
                        + " Omitted values were guessed, so claims were checked on one of possibly"
                        + " several fitting executions.";
            }
            return text + (hostCount > 1 ? " Claims were checked on one interleaving." : "");
        }

        /// Reordering can make a faulty run fit, as when it separates two critical sections.
        private String skewWarning() {
            return skewMillis == 0
                    ? ""
                    : " The fitting execution contradicts the timestamps by up to %s ms; if they are more accurate than that, it is not the real run (see conform --max-skew)."
                            .formatted(skewMillis);
        }

        /// Returns the claims that timed out and were skipped from then on.
        public List<String> timedOutClaimNames() {
            return skippedClaims.keySet().stream()
                    .filter(it -> ClaimSampler.TOO_SLOW.equals(skippedClaims.get(it)))
                    .toList();
        }

        /// Describes the gaps in the check, one sentence for each kind.
        public List<String> caveats() {
            var sentences = new ArrayList<String>();
            if (!notCompared.isEmpty()) {
                sentences.add("Not compared: " + String.join("; ", notCompared) + ".");
            }
            var namesByReason = new TreeMap<String, String>();
            skippedClaims.forEach(
                    (name, reason) -> namesByReason.merge(reason, name, (a, b) -> a + ", " + b));
            namesByReason.forEach((reason, names) ->
                    sentences.add("Claims skipped (%s): %s.".formatted(reason, names)));
            if (!sampledClaims.isEmpty()) {
                sentences.add(
                        "Claims checked on only some steps (conform --no-sampling checks all): "
                                + String.join(", ", sampledClaims)
                                + ".");
            }
            return sentences;
        }
    }

    CheckCoverage coverage();

    /// Returns the sentences that qualify the verdict, each with a leading space.
    default String qualifications() {
        return switch (this) {
            case Conforms _ -> coverage().qualifications(false) + coverage().skewWarning();
            case ClaimViolated _ -> coverage().qualifications(true);
            case StepMismatch _, Inconclusive _ -> "";
        };
    }

    /// A mismatch or a violation.
    sealed interface Finding extends ConformanceResult {
        String logLocation();

        RecentSteps recentSteps();
    }

    /// Returns the mismatch or violation, even if it is unconfirmed.
    default Optional<Finding> finding() {
        return switch (this) {
            case Finding it -> Optional.of(it);
            case Inconclusive it -> Optional.of(it.unconfirmed());
            case Conforms _ -> Optional.empty();
        };
    }

    /// Returns the line at which the longest fitting prefix ends, if no execution was found.
    default Optional<StepMismatch> mismatch() {
        return finding().filter(StepMismatch.class::isInstance).map(StepMismatch.class::cast);
    }

    /// The model allows every logged step, and no sampled state violates a claim.
    record Conforms(CheckCoverage coverage) implements ConformanceResult {}

    /// A host logged a step that the model does not allow.
    ///
    /// @param logLocation the file and line
    /// @param candidates the candidates for the next step, each with the reason why it fails
    /// @param recentSteps the longest fitting prefix, then the rejected step if it is known
    record StepMismatch(
            CheckCoverage coverage,
            String logLocation,
            String problem,
            List<String> candidates,
            RecentSteps recentSteps)
            implements Finding {

        /// Returns the candidates, unless the problem already describes the only one.
        public List<String> details() {
            return candidates.size() == 1 && candidates.getFirst().endsWith(problem)
                    ? List.of()
                    : candidates;
        }
    }

    /// The search was incomplete, or the logs fit executions with and without a violation.
    ///
    /// @param unconfirmed the violation in one fitting execution or, if no execution was found,
    ///   the mismatch after the longest fitting prefix
    record Inconclusive(String reason, Finding unconfirmed) implements ConformanceResult {
        @Override
        public CheckCoverage coverage() {
            return unconfirmed.coverage();
        }

        /// Returns the reason, followed by a sentence about the unconfirmed finding.
        public String explanation() {
            return reason
                    + switch (unconfirmed) {
                        case StepMismatch _ ->
                                ". The logs may be correct; the search got as far as ";
                        case ClaimViolated it ->
                                ". The real run may be correct, but one fitting execution violates "
                                        + it.violation().property()
                                        + " at ";
                    }
                    + unconfirmed.logLocation()
                    + ".";
        }
    }

    /// The model allows the logged steps, but every choice of omitted values violates a claim.
    record ClaimViolated(
            CheckCoverage coverage,
            String logLocation,
            Violation violation,
            RecentSteps recentSteps)
            implements Finding {}
}
