package dev.ironwright.invariants.induction;

import com.google.common.collect.ImmutableMap;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.invariants.induction.counterexample.ReachabilityResult;
import dev.ironwright.invariants.induction.domain.DomainSize;
import dev.ironwright.invariants.induction.domain.FieldDomain;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Instance;

import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The result of an induction check: initiation, consecution and implied properties.
///
/// @param instance the checked instance, without ghost variables unless a claim reads them
/// @param domainSizes the number of type-correct values of each part of the state
/// @param stateCount the number of type-correct states
/// @param initiationResults whether each invariant holds initially
/// @param consecutionResults whether each action preserves each invariant, in the order of the
///     request
/// @param implications whether the invariants imply each property
/// @param packetCopyBounds on a non-duplicating network, the bound on identical packets by
///     message type
/// @param fieldDomains the domains that were derived from exploration or restricted
/// @param dependencies for each preserved invariant, a minimal set of others that its proof assumes
/// @param refinementOutcomes whether the invariants imply each refinement that was not requested
///     as a property; these results do not affect the verdict
/// @param solverCallCount the number of solver calls
/// @param cancelled whether the check was cancelled
public record InductionReport(
        Instance instance,
        List<DomainSize> domainSizes,
        BigInteger stateCount,
        List<Initiation> initiationResults,
        List<Consecution> consecutionResults,
        List<Implication> implications,
        List<PacketCopyBound> packetCopyBounds,
        List<FieldDomain> fieldDomains,
        Map<String, List<String>> dependencies,
        Map<String, ObligationOutcome> refinementOutcomes,
        long solverCallCount,
        Duration elapsed,
        boolean cancelled) {

    /// The name of the matrix row for type correctness.
    public static final String TYPE_INVARIANT_NAME = "(types)";

    public InductionReport {
        domainSizes = List.copyOf(domainSizes);
        initiationResults = List.copyOf(initiationResults);
        consecutionResults = List.copyOf(consecutionResults);
        implications = List.copyOf(implications);
        packetCopyBounds = List.copyOf(packetCopyBounds);
        fieldDomains = List.copyOf(fieldDomains);
        dependencies = ImmutableMap.copyOf(dependencies);
        refinementOutcomes = ImmutableMap.copyOf(refinementOutcomes);
    }

    /// The result of checking that an invariant holds in every initial state.
    ///
    /// @param failure a violating initial state, if any
    /// @param undecidedReason the reason, if the check did not finish
    public record Initiation(
            String invariantName,
            Optional<InitiationFailure> failure,
            Optional<String> undecidedReason) {

        /// `holds`, `broken` or `unknown`.
        public String label() {
            if (failure.isPresent()) {
                return "broken";
            }
            return undecidedReason.isPresent() ? "unknown" : "holds";
        }
    }

    /// An initial state and the instance of an invariant that it violates.
    public record InitiationFailure(GlobalState state, Claim violatedClaim) {}

    /// The result of checking that an action preserves an invariant, assuming that all
    /// invariants hold before the step.
    ///
    /// @param transitionCount the number of the action's transitions from type-correct states
    public record Consecution(
            String invariantName,
            String actionName,
            ObligationOutcome outcome,
            long transitionCount,
            Duration timeSpent) {}

    /// The result of checking that the invariants imply a property.
    public record Implication(String propertyName, ObligationOutcome outcome, Duration timeSpent) {}

    /// Returns the results of all consecution and implication obligations.
    public Stream<ObligationOutcome> outcomes() {
        return Stream.concat(
                consecutionResults.stream().map(Consecution::outcome),
                implications.stream().map(Implication::outcome));
    }

    /// Returns this report without the lemmas that its counterexamples suggest.
    public InductionReport withoutSuggestedLemmas() {
        return new InductionReport(
                instance,
                domainSizes,
                stateCount,
                initiationResults,
                Values.map(
                        consecutionResults,
                        it ->
                                new Consecution(
                                        it.invariantName,
                                        it.actionName,
                                        withoutSuggestedLemma(it.outcome),
                                        it.transitionCount,
                                        it.timeSpent)),
                Values.map(
                        implications,
                        it ->
                                new Implication(
                                        it.propertyName,
                                        withoutSuggestedLemma(it.outcome),
                                        it.timeSpent)),
                packetCopyBounds,
                fieldDomains,
                dependencies,
                refinementOutcomes,
                solverCallCount,
                elapsed,
                cancelled);
    }

    private static ObligationOutcome withoutSuggestedLemma(ObligationOutcome outcome) {
        return outcome instanceof ObligationOutcome.Broken(var counterexample)
                        && !counterexample.suggestedLemma().isEmpty()
                ? new ObligationOutcome.Broken(counterexample.withSuggestedLemma(""))
                : outcome;
    }

    /// Returns whether every obligation holds.
    public boolean isInductive() {
        return initiationResults.stream()
                        .allMatch(it -> it.failure().isEmpty() && it.undecidedReason().isEmpty())
                && outcomes().allMatch(ObligationOutcome.Holds.class::isInstance);
    }

    /// Returns whether any obligation has a counterexample.
    public boolean isRefuted() {
        return initiationResults.stream().anyMatch(checkResult -> checkResult.failure().isPresent())
                || outcomes().anyMatch(ObligationOutcome.Broken.class::isInstance);
    }

    /// Describes the assumptions that hold in all reachable states but that no invariant
    /// implies.
    public List<String> assumptions() {
        return packetCopyBounds.stream()
                .filter(checkResult ->
                        checkResult.maxCopies()
                                instanceof PacketCopyBound.MaxCopies.AssumedSingleCopy)
                .map(PacketCopyBound::describe)
                .toList();
    }

    /// Returns the undecided claims, grouped by reason. A claim's actions are listed unless
    /// all of them are undecided.
    public Map<String, List<String>> undecidedByReason() {
        var claimsByReason = new LinkedHashMap<String, List<String>>();
        for (var checkResult : initiationResults) {
            checkResult
                    .undecidedReason()
                    .ifPresent(reason ->
                            addUndecided(
                                    claimsByReason,
                                    reason,
                                    checkResult.invariantName() + " initially"));
        }
        var actionsByReasonAndClaim = new LinkedHashMap<String, List<String>>();
        for (var checkResult : consecutionResults) {
            if (checkResult.outcome() instanceof ObligationOutcome.Unknown(var reason)) {
                actionsByReasonAndClaim
                        .computeIfAbsent(
                                reason + "\n" + checkResult.invariantName(), _ -> new ArrayList<>())
                        .add(checkResult.actionName());
            }
        }
        actionsByReasonAndClaim.forEach((reasonAndClaim, actionNames) -> {
            int separatorIndex = reasonAndClaim.lastIndexOf('\n');
            var claimName = reasonAndClaim.substring(separatorIndex + 1);
            boolean forAllActions =
                    consecutionResults.stream()
                                    .filter(checkResult ->
                                            checkResult.invariantName().equals(claimName))
                                    .count()
                            == actionNames.size();
            addUndecided(
                    claimsByReason,
                    reasonAndClaim.substring(0, separatorIndex),
                    forAllActions
                            ? claimName
                            : claimName + " after " + String.join(", ", actionNames));
        });
        for (var checkResult : implications) {
            if (checkResult.outcome() instanceof ObligationOutcome.Unknown(var reason)) {
                addUndecided(
                        claimsByReason,
                        reason,
                        "whether the invariants imply " + checkResult.propertyName());
            }
        }
        return claimsByReason;
    }

    private static void addUndecided(
            Map<String, List<String>> subjectsByReason, String reason, String obligationText) {
        subjectsByReason.computeIfAbsent(reason, _ -> new ArrayList<>()).add(obligationText);
    }

    /// Returns the names of the claims that have a counterexample.
    public Set<String> brokenClaimNames() {
        return failedClaimNames(ObligationOutcome.Broken.class::isInstance);
    }

    /// Returns the names of the claims that an execution from an initial state violates.
    public Set<String> violatedClaimNames() {
        return failedClaimNames(outcome ->
                outcome instanceof ObligationOutcome.Broken(var counterexample)
                        && counterexample.reachability() instanceof ReachabilityResult.Reachable);
    }

    private Set<String> failedClaimNames(Predicate<ObligationOutcome> isFailure) {
        var claimNames = new TreeSet<String>();
        initiationResults.stream()
                .filter(checkResult -> checkResult.failure().isPresent())
                .forEach(checkResult -> claimNames.add(checkResult.invariantName()));
        consecutionResults.stream()
                .filter(checkResult -> isFailure.test(checkResult.outcome()))
                .forEach(checkResult -> claimNames.add(checkResult.invariantName()));
        implications.stream()
                .filter(checkResult -> isFailure.test(checkResult.outcome()))
                .forEach(checkResult -> claimNames.add(checkResult.propertyName()));
        return claimNames;
    }

    /// The verdict in reports: `inductive`, `not-inductive` or `unknown`.
    public String verdict() {
        if (isRefuted()) {
            return "not-inductive";
        }
        return isInductive() ? "inductive" : "unknown";
    }
}
