package dev.ironwright.invariants.conform;

import dev.ironwright.explorer.Doubt;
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
    /// @param skippedClaims the reason for each claim that was not completely checked
    /// @param unloggedHosts the hosts without a log, except a service's clients
    /// @param hasGuesses whether the search chose among several events that fit a line
    /// @param skewMillis the most by which the execution contradicts the times in partial logs
    record CheckCoverage(
            int hostCount,
            long acceptedStepCount,
            int claimCount,
            long checkedStateCount,
            List<String> notCompared,
            Map<String, SkipReason> skippedClaims,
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

        /// Returns the names of the skipped claims, by reason.
        public Map<SkipReason, List<String>> skippedClaimsByReason() {
            var names = new TreeMap<SkipReason, List<String>>();
            skippedClaims.forEach((name, reason) ->
                    names.computeIfAbsent(reason, _ -> new ArrayList<>()).add(name));
            return names;
        }

        /// Describes the gaps in the check, one sentence for each kind.
        public List<String> caveats() {
            var sentences = new ArrayList<String>();
            if (!notCompared.isEmpty()) {
                sentences.add("Not compared: " + String.join("; ", notCompared) + ".");
            }
            skippedClaimsByReason()
                    .forEach((reason, names) ->
                            sentences.add(
                                    "Claims skipped (%s): %s."
                                            .formatted(reason.text(), String.join(", ", names))));
            return sentences;
        }
    }

    CheckCoverage coverage();

    /// Returns the reasons why the logs may violate a claim although they fit the model.
    default List<Doubt> doubts() {
        if (!(this instanceof Conforms)) {
            return List.of();
        }
        return coverage().skippedClaimsByReason().entrySet().stream()
                .flatMap(it -> it.getKey().doubtsAbout(it.getValue()).stream())
                .toList();
    }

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

    /// The model allows every logged step, and no checked claim is violated. See [#doubts].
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
