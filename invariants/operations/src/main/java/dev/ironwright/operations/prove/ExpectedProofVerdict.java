package dev.ironwright.operations.prove;

import dev.ironwright.explorer.Doubt;
import dev.ironwright.prover.ProofOutcome;
import dev.ironwright.prover.ProofRequest;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.options.OptionException;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The value of `prove --expect`: a verdict and, optionally, the claim that must fail.
public record ExpectedProofVerdict(String verdictLabel, Optional<String> failingClaimName) {

    static final String UNKNOWN = "unknown";

    public static final List<String> VERDICT_LABELS =
            List.of(
                    "proved",
                    ProofOutcome.Proved.CONDITIONAL_LABEL,
                    "conditional",
                    "violated",
                    "broken-contract",
                    "not-inductive",
                    UNKNOWN,
                    "unsupported");

    private static final Set<String> LABELS_WITH_CLAIM = Set.of("violated", "not-inductive");

    /// Parses a verdict such as `proved` or `violated:Agreement`.
    ///
    /// @throws OptionException if the text is not a verdict
    public static ExpectedProofVerdict parse(String text) {
        var labelAndClaim = text.split(":", 2);
        boolean namesClaim = labelAndClaim.length == 2;
        if (!(namesClaim ? LABELS_WITH_CLAIM : VERDICT_LABELS).contains(labelAndClaim[0])) {
            throw OptionException.invalidValue(
                    "--expect",
                    text,
                    "proved, proved-assuming-contracts, conditional, violated[:CLAIM],"
                            + " broken-contract, not-inductive[:CLAIM], unknown or unsupported");
        }
        return new ExpectedProofVerdict(
                labelAndClaim[0], namesClaim ? Optional.of(labelAndClaim[1]) : Optional.empty());
    }

    /// Omits the part of a theorem that is declared to assume contracts, if `proved` is expected.
    public ProofRequest restrict(ProofRequest request) {
        return verdictLabel.equals("proved") ? request.withoutConditionalClaims() : request;
    }

    /// Returns false if a failure is expected, which a search for lemmas must not repair.
    public boolean allowsLemmaSearch() {
        return verdictLabel.equals("proved")
                || verdictLabel.equals(ProofOutcome.Proved.CONDITIONAL_LABEL);
    }

    /// Returns the sentence that says why a result does not meet this expectation, if it does not.
    /// A proof that is known to be vacuous is only `unknown`. Other doubts [remain][#doubtsLeftIn].
    public Optional<String> findMismatch(ProofDocument document) {
        var outcome = document.proofReport().outcome();
        if (verdictLabel.equals(UNKNOWN) && document.verdictLabel().equals(UNKNOWN)) {
            return Optional.empty();
        }
        boolean acceptsContracts =
                verdictLabel.equals("proved")
                        && outcome instanceof ProofOutcome.Proved
                        && document.acceptedKinds().contains(Doubt.Kind.TESTED_CONTRACT);
        if (!isMetBy(outcome) && !acceptsContracts) {
            return Optional.of(describeMismatch(outcome));
        }
        var vacuous =
                document.unacceptedDoubts().stream()
                        .filter(it -> it.kind() == Doubt.Kind.VACUOUS)
                        .flatMap(it -> it.claims().stream())
                        .toList();
        return vacuous.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "Expected the verdict %s, but %s %s vacuous. Correct the claim, its assumptions or the default bounds."
                                .formatted(
                                        verdictLabel,
                                        TextFormat.joinWithAnd(vacuous),
                                        vacuous.size() == 1 ? "is" : "are"));
    }

    /// Returns the doubts that are neither accepted nor implied by this verdict.
    public List<Doubt> doubtsLeftIn(ProofDocument document) {
        return switch (verdictLabel) {
            case UNKNOWN -> List.of();
            case ProofOutcome.Proved.CONDITIONAL_LABEL -> document.voidingDoubts();
            default -> document.unacceptedDoubts();
        };
    }

    /// A proof without tested contracts also meets the expectation that allows them.
    public boolean isMetBy(ProofOutcome outcome) {
        if (verdictLabel.equals(ProofOutcome.Proved.CONDITIONAL_LABEL)) {
            return outcome instanceof ProofOutcome.Proved;
        }
        return verdictLabel.equals(outcome.label())
                && failingClaimName.map(failingClaimNames(outcome)::contains).orElse(true);
    }

    /// Returns the sentence that reports an outcome other than the expected one.
    public String describeMismatch(ProofOutcome outcome) {
        var failingNames = failingClaimNames(outcome);
        return "Expected the verdict %s, but found %s."
                .formatted(
                        verdictLabel + failingClaimName.map(name -> ":" + name).orElse(""),
                        outcome.label()
                                + (failingNames.isEmpty()
                                        ? ""
                                        : ":" + String.join(",", failingNames)));
    }

    private static List<String> failingClaimNames(ProofOutcome outcome) {
        return switch (outcome) {
            case ProofOutcome.Violated it -> it.claimName().stream().toList();
            case ProofOutcome.NotInductive it -> it.brokenClaimNames().stream().sorted().toList();
            default -> List.of();
        };
    }
}
