package dev.ironwright.prover;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;

import dev.ironwright.protocols.Values;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/// The result of an attempt to prove a model's claims for all values of its bounds.
///
/// @param provedClaims the claims and lemmas that were proved; empty unless the outcome is
///     [ProofOutcome.Proved]
/// @param omittedClaims the reason for each claim that is not part of the proof, by name: a
///     liveness claim, a goal, or an unrequested lemma that is unsupported or was not proved
/// @param parameters the bounds that the proof ranges over, such as `hosts >= 2`
/// @param assumptions the sentences that state what is assumed about bounds and executions
/// @param generatedInvariants the roles, routes and domains that were guessed and then proved
public record ProofReport(
        ProofOutcome outcome,
        List<String> provedClaims,
        Map<String, String> omittedClaims,
        List<String> parameters,
        List<String> assumptions,
        List<String> generatedInvariants,
        ProofFindings findings,
        Statistics statistics) {

    /// The components on whose correctness every proof depends.
    public static final List<String> TRUSTED_PARTS =
            List.of(
                    "the translation from Java to logic",
                    "the axioms about the sizes of finite sets",
                    "the Z3 solver");

    private static final String LIBRARY_FACTS = "the library facts about sorting, maps and strings";

    /// The assumption that an export with proved hosts weakens.
    public static final String NO_OVERFLOW = "No integer overflows.";

    static final String ANY_CLOCK = "A @Now component may take any value.";

    static final String FALSE_IN_SAMPLE = "false in a sampled state";

    /// The work that a run did.
    ///
    /// @param obligationCount the number of discharged obligations
    /// @param solverCallCount the number of solver queries
    /// @param comparisonCount the number of formula values that were compared with the compiled
    ///     model
    /// @param validatedBounds the bounds of those comparisons, such as `hosts=3 epochs=4`
    public record Statistics(
            int obligationCount,
            int solverCallCount,
            int comparisonCount,
            List<String> validatedBounds,
            Duration elapsed) {

        public Statistics {
            validatedBounds = List.copyOf(validatedBounds);
        }
    }

    public ProofReport {
        provedClaims = List.copyOf(provedClaims);
        omittedClaims = ImmutableMap.copyOf(omittedClaims);
        parameters = List.copyOf(parameters);
        assumptions = List.copyOf(assumptions);
        generatedInvariants = List.copyOf(generatedInvariants);
    }

    /// Returns the [#TRUSTED_PARTS], and the library facts if a contract is proved from the code.
    public List<String> trustedParts() {
        return findings.contracts().stream().anyMatch(ContractUse::isProved)
                ? Values.append(TRUSTED_PARTS, LIBRARY_FACTS)
                : TRUSTED_PARTS;
    }

    /// Returns the omitted claims that the proof tried to use as lemmas, with the reasons.
    public Map<String, String> droppedLemmas() {
        return Maps.filterValues(
                omittedClaims, reason -> !ClaimSelection.OMISSION_REASONS.contains(reason));
    }

    /// Returns true for a lemma that was dropped because a sampled state violates it.
    public boolean isKnownToBeFalse(String lemmaName) {
        return FALSE_IN_SAMPLE.equals(omittedClaims.get(lemmaName));
    }

    /// Returns true if the proof relies neither on the domains of `@Now` components nor on a skew.
    public boolean coversAnyClock() {
        return assumptions.contains(ANY_CLOCK) && !assumesLimitedSkew();
    }

    /// Returns true if the proof holds only while the clocks stay within the setup's skew.
    public boolean assumesLimitedSkew() {
        return findings.skew().isPresent();
    }

    /// Returns the contracts that a proved claim assumes, because they are only tested.
    public List<ContractUse> testedContractsOf(String claimName) {
        return Values.filter(
                findings.contracts(), it -> !it.isProved() && it.claims().contains(claimName));
    }

    /// Returns the proved claims that assume no contract.
    public List<String> unconditionalClaims() {
        return Values.filter(provedClaims, it -> testedContractsOf(it).isEmpty());
    }

    /// Returns true if the claims are proved, perhaps assuming tested contracts.
    public boolean isProved() {
        return outcome instanceof ProofOutcome.Proved;
    }
}
