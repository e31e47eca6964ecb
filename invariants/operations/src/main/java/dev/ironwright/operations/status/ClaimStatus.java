package dev.ironwright.operations.status;

import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.operations.prove.ContractsSection;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.AssumptionText;
import dev.ironwright.reports.ModelDescriptions;

import java.util.List;

/// The verdict on one claim, with its scope.
///
/// @param scope the bounds of a search or the conditions of a proof, such as `at hosts=3`
/// @param explanation one or more sentences that explain the verdict
/// @param contractCount the number of tested contracts that a proof assumes
/// @param hasAssumptions whether the scope starts with the claim's eventual assumptions
public record ClaimStatus(
        ClaimVerdict verdict,
        String scope,
        String explanation,
        int contractCount,
        boolean hasAssumptions) {

    public static final ClaimStatus UNCHECKED =
            new ClaimStatus(ClaimVerdict.NOT_CHECKED, "", "This claim has not been checked yet.");

    public static final ClaimStatus NOT_APPLICABLE =
            new ClaimStatus(
                    ClaimVerdict.NOT_CHECKED, "", "This claim does not apply within these bounds.");

    public ClaimStatus(ClaimVerdict verdict, String scope, String explanation) {
        this(verdict, scope, explanation, 0, false);
    }

    /// Returns the verdict's display text, with the number of assumed contracts.
    public String label() {
        return contractCount == 0
                ? verdict.label()
                : "proved" + ContractsSection.qualifier(contractCount);
    }

    /// Returns the status that one search establishes.
    public static ClaimStatus of(String claimName, LivenessReport search) {
        return search.report()
                .instance()
                .model()
                .claim(claimName)
                .map(it -> new SearchedClaim(claimName, search).status().withAssumptionsOf(it))
                .orElse(NOT_APPLICABLE);
    }

    /// Returns a copy whose scope and explanation name the claim's eventual assumptions, if
    /// the verdict rests on them and does not name them yet.
    public ClaimStatus withAssumptionsOf(ClaimType claim) {
        boolean restsOnThem = verdict.isSuccess() || verdict == ClaimVerdict.VACUOUS;
        if (claim.assumptions().isEmpty() || !restsOnThem || hasAssumptions()) {
            return this;
        }
        return new ClaimStatus(
                verdict,
                "assuming " + AssumptionText.namesOf(claim) + (scope.isEmpty() ? "" : ", " + scope),
                explanation + AssumptionText.sentencesFor(List.of(claim)),
                contractCount,
                true);
    }

    /// Returns the bounds and the network of an instance.
    public static String scopeOf(Instance instance) {
        var bounds = ModelDescriptions.formatBounds(ModelDescriptions.boundValues(instance));
        boolean hasMessages =
                instance.model().actions().stream().anyMatch(it -> it.message().isPresent());
        var network = hasMessages ? networkPhrase(instance.setup().network()) : "";
        return ((bounds.isEmpty() ? "" : "at " + bounds) + network).strip();
    }

    static String networkPhrase(Network network) {
        return " on the %s network".formatted(network.label());
    }

    /// Returns the verdict and its scope, such as `violated at hosts=5`.
    public String summary() {
        return (label() + " " + scope).strip();
    }
}
