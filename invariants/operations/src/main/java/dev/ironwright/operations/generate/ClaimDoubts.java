package dev.ironwright.operations.generate;

import dev.ironwright.explorer.Doubt;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.operations.prove.ProofDocument;
import dev.ironwright.operations.prove.ProofDoubts;
import dev.ironwright.operations.status.ClaimEvidence;
import dev.ironwright.operations.status.ClaimStatus;
import dev.ironwright.operations.status.ClaimVerdict;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Diagnostic;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.reports.CheckWarnings;
import dev.ironwright.reports.Sentence;
import dev.ironwright.reports.StatelessClaims;
import dev.ironwright.reports.document.CheckDoubts;
import dev.ironwright.reports.document.SourceWarnings;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.TreeMap;

/// The evidence against an exported model's claims that falls short of a counterexample.
///
/// @param claims the claims that the export lists
record ClaimDoubts(
        Loaded loaded, List<ClaimType> claims, LivenessReport search, ClaimEvidence evidence) {

    ClaimStatus statusOf(ClaimType claim) {
        var status =
                evidence.statusOf(claim.name(), ClaimStatus.of(claim.name(), search))
                        .withAssumptionsOf(claim);
        return status.verdict().isSuccess() && isRefutedBySample(claim)
                ? new ClaimStatus(ClaimVerdict.UNKNOWN, "", describeSample(claim.name()))
                : status;
    }

    private boolean isRefutedBySample(ClaimType claim) {
        return evidence.falseInSamples().contains(claim.name());
    }

    private static String describeSample(String claimName) {
        return ("%1$s is false in a state that the prover sampled, ignoring constraints and fault"
                        + " budgets. Run prove --property %1$s.")
                .formatted(claimName);
    }

    /// Returns whether the loader warns of the claim, or of a mismatch in a helper or action.
    boolean hasSourceWarning(ClaimType claim) {
        return loaded.warnings().stream().anyMatch(it -> isIn(claim.record(), it))
                || SourceWarnings.of(loaded).mismatches().stream().anyMatch(this::isOutsideClaims);
    }

    private boolean isOutsideClaims(Diagnostic warning) {
        return claims.stream().noneMatch(it -> isIn(it.record(), warning));
    }

    private boolean isIn(Class<?> type, Diagnostic warning) {
        return loaded.sources()
                .locate(type)
                .filter(span -> span.file().name().equals(warning.file()))
                .filter(span ->
                        span.firstLine() <= warning.line() && warning.line() <= span.lastLine())
                .isPresent();
    }

    /// Returns the doubts of the check and of the proofs, and those that the prover's samples raise.
    List<Doubt> doubts() {
        var doubts = new LinkedHashSet<>(CheckDoubts.of(loaded, search));
        new TreeMap<>(evidence.proofs())
                .values().stream()
                        .map(ClaimEvidence.Proof::report)
                        .distinct()
                        .forEach(it -> doubts.addAll(ProofDoubts.of(it)));
        for (var claim : claims) {
            if (!statusOf(claim).verdict().isFailure() && isRefutedBySample(claim)) {
                doubts.add(
                        new Doubt(
                                Doubt.Kind.UNCHECKED_CLAIM,
                                List.of(claim.name()),
                                describeSample(claim.name())));
            }
        }
        return doubts.stream().filter(it -> !isSettled(it)).toList();
    }

    /// Returns true if the check and the proofs together exclude what one of them doubts.
    private boolean isSettled(Doubt doubt) {
        return (doubt.kind() == Doubt.Kind.VACUOUS || doubt.kind() == Doubt.Kind.NO_WITNESS)
                && !doubt.claims().isEmpty()
                && doubt.claims().stream().allMatch(this::needsNoFurtherWitness);
    }

    /// A proved safety claim is true whether or not a search exercises it. For a proved liveness
    /// claim, a search in which it holds, and is not vacuous, is the witness.
    private boolean needsNoFurtherWitness(String claimName) {
        var proof = evidence.proofs().get(claimName);
        return proof != null
                && !proof.report().findings().tautologies().contains(claimName)
                && !StatelessClaims.includes(loaded.model(), claimName)
                && (ClaimStatus.of(claimName, search).verdict().isSuccess()
                        || proof.report().findings().livenessProofs().stream()
                                .noneMatch(it -> it.claim().equals(claimName)));
    }

    /// Returns the warnings of the loader and the proofs, and those of the search about claims.
    List<String> warnings() {
        var sentences =
                new LinkedHashSet<String>(
                        Values.map(SourceWarnings.of(loaded).texts(), it -> it + "."));
        var proofs =
                evidence.proofs().values().stream()
                        .map(it ->
                                new ProofDocument(
                                        it.report(),
                                        loaded,
                                        it.search().flatMap(ProofDocument::inference)))
                        .distinct()
                        .toList();
        proofs.stream()
                .flatMap(it -> it.summaryReport().warnings().stream())
                .map(Sentence::text)
                .sorted()
                .forEach(sentences::add);
        if (search.report().exploredAll()) {
            var listed = proofs.stream().flatMap(it -> it.checkWarnings().stream()).toList();
            CheckWarnings.includingExpected(search.report()).stream()
                    .filter(it ->
                            it.kind() != CheckWarnings.Kind.NOT_REACHED
                                    && loaded.model().claim(it.subjectName()).isPresent())
                    .filter(it -> !listed.contains(it))
                    .map(it -> it.text() + ".")
                    .forEach(sentences::add);
        }
        evidence.falseInSamples().stream()
                .filter(name -> !evidence.violations().containsKey(name))
                .forEach(name -> sentences.add(describeSample(name)));
        return List.copyOf(sentences);
    }
}
