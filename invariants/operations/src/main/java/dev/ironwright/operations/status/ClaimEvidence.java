package dev.ironwright.operations.status;

import dev.ironwright.explorer.Doubt;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.induction.inference.InferenceOutcome;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.operations.prove.LivenessSection;
import dev.ironwright.operations.prove.ProofDocument;
import dev.ironwright.operations.prove.ProofDoubts;
import dev.ironwright.operations.prove.ProvedSection;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.prover.ContractUse;
import dev.ironwright.prover.ProofOutcome;
import dev.ironwright.prover.ProofReport;
import dev.ironwright.prover.ProofRequest;
import dev.ironwright.reports.ClaimKind;
import dev.ironwright.reports.Sentence;
import dev.ironwright.reports.Severity;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The results for one version of a model that outlast a change of bounds: its violations and
/// proofs. A violation outranks a proof, and a proof outranks the latest search, unless that
/// found the claim vacuous.
///
/// @param violations the latest violation of each claim or lemma, by name
/// @param proofs the latest proof of each claim or lemma, by name
/// @param modelError an error in the model's code that a proof attempt reached, with its bounds
/// @param falseInSamples the claims and lemmas that a proof attempt saw false in a random walk.
///     Such a walk ignores constraints and fault budgets
public record ClaimEvidence(
        Map<String, ClaimStatus> violations,
        Map<String, Proof> proofs,
        Optional<String> modelError,
        Set<String> falseInSamples) {

    public static final ClaimEvidence NONE =
            new ClaimEvidence(Map.of(), Map.of(), Optional.empty(), Set.of());

    /// A successful proof, and the restrictions that were requested for it.
    ///
    /// @param search the attempt whose copy of the model has the found lemmas, if any are needed
    /// @param doubts the doubts about the proof that the user has not accepted
    public record Proof(
            ProofRequest.Scope scope,
            ProofReport report,
            Optional<ProofDocument> search,
            List<Doubt> doubts) {

        public Proof {
            assert report.isProved();
        }

        /// A vacuous claim is easy to prove, so it stays vacuous until a search shows otherwise.
        ClaimStatus status(String claimName, ClaimStatus searched) {
            var proved = provedStatus(claimName);
            var doubted = doubtedStatus(claimName, searched);
            if (doubted.isPresent()) {
                return doubted.get();
            }
            boolean isDecided =
                    searched.verdict().isSuccess() || searched.verdict() == ClaimVerdict.VACUOUS;
            var checked =
                    report.findings()
                            .shortCheck()
                            .filter(_ -> !isDecided)
                            .map(it ->
                                    ClaimStatus.of(
                                            claimName,
                                            new LivenessReport(it, List.of(), List.of())))
                            .orElse(searched);
            return checked.verdict() == ClaimVerdict.VACUOUS
                    ? new ClaimStatus(
                            ClaimVerdict.VACUOUS,
                            checked.scope(),
                            checked.explanation()
                                    + " Its proof may be vacuous too. "
                                    + proved.explanation(),
                            0,
                            checked.hasAssumptions())
                    : proved;
        }

        /// A search in which the claim holds, and is not vacuous, is the missing witness.
        private Optional<ClaimStatus> doubtedStatus(String claimName, ClaimStatus searched) {
            boolean hasArgument =
                    report.findings().livenessProofs().stream()
                            .anyMatch(it -> it.claim().equals(claimName));
            boolean lacksWitness = hasArgument && !searched.verdict().isSuccess();
            return doubts.stream()
                    .filter(it -> it.claims().contains(claimName) && ProofDoubts.voidsProof(it))
                    .filter(it ->
                            it.kind() == Doubt.Kind.OPAQUE_CODE
                                    || lacksWitness
                                    || report.findings().tautologies().contains(claimName))
                    .findFirst()
                    .map(it ->
                            new ClaimStatus(
                                    it.kind() == Doubt.Kind.VACUOUS
                                                    || searched.verdict() == ClaimVerdict.VACUOUS
                                            ? ClaimVerdict.VACUOUS
                                            : ClaimVerdict.UNKNOWN,
                                    "",
                                    "Its proof is in doubt. " + it.text()));
        }

        private ClaimStatus provedStatus(String claimName) {
            var argument =
                    report.findings().livenessProofs().stream()
                            .filter(it -> it.claim().equals(claimName))
                            .toList();
            var remarks =
                    argument.stream()
                            .flatMap(it -> LivenessSection.remarksOn(it).stream())
                            .toList();
            var parameters = report.parameters();
            var network = scope.network().map(ClaimStatus::networkPhrase).orElse("");
            var conditions = ProvedSection.phraseOf(parameters) + network;
            var sentence =
                    ("The claim holds in all executions " + conditions.strip()).strip() + ".";
            var assumptions =
                    report.assumptions().isEmpty()
                            ? List.<String>of()
                            : Values.prepend("The proof assumes:", report.assumptions());
            var tested = Values.map(report.testedContractsOf(claimName), ContractUse::name);
            if (!tested.isEmpty()) {
                remarks =
                        Values.prepend(
                                "It rests on contracts that are only tested: "
                                        + String.join(", ", tested)
                                        + ".",
                                remarks);
            }
            return new ClaimStatus(
                    tested.isEmpty() ? ClaimVerdict.PROVED : ClaimVerdict.PROVED_ASSUMING_CONTRACTS,
                    (ProvedSection.summaryOf(parameters) + network).strip(),
                    String.join(" ", Values.prepend(sentence, Values.concat(remarks, assumptions))),
                    tested.size(),
                    false);
        }
    }

    public ClaimEvidence withSearch(LivenessReport search) {
        var evidence = this;
        var instance = search.report().instance();
        for (var claim : instance.model().claims()) {
            if (ClaimStatus.of(claim.name(), search).verdict() == ClaimVerdict.VIOLATED) {
                evidence = evidence.withViolation(claim.name(), instance);
            }
        }
        return evidence;
    }

    /// Adds a reachable violation.
    public ClaimEvidence withViolation(String claimName, Instance instance) {
        var scope = ClaimStatus.scopeOf(instance);
        var status =
                new ClaimStatus(
                        ClaimVerdict.VIOLATED,
                        scope,
                        (claimName + " is violated " + scope).strip() + ".");
        return new ClaimEvidence(
                Values.put(violations, claimName, status), proofs, modelError, falseInSamples);
    }

    /// Adds the violations that other evidence for the same model contains.
    public ClaimEvidence withViolationsOf(ClaimEvidence other) {
        var all = new TreeMap<>(violations);
        all.putAll(other.violations);
        return new ClaimEvidence(
                Collections.unmodifiableMap(all), proofs, modelError, falseInSamples);
    }

    /// Adds the violations that an inference found at its own or other bounds.
    public ClaimEvidence withInference(InferenceOutcome outcome, Instance instance) {
        var evidence =
                outcome instanceof InferenceOutcome.Violated it
                        ? withViolation(it.property(), instance)
                        : this;
        // The last violation is kept, and the first exploration is the closest.
        for (var exploration : outcome.failedExplorations().reversed()) {
            if (exploration.violation().isPresent()) {
                evidence =
                        evidence.withViolation(
                                exploration.violation().get().property(), exploration.instance());
            }
        }
        return evidence;
    }

    /// Adds the proved claims or the counterexample of a proof attempt.
    public ClaimEvidence withProof(ProofRequest request, ProofDocument attempt) {
        var report = attempt.proofReport();

        var names = new TreeSet<>(falseInSamples);
        report.omittedClaims().keySet().stream()
                .filter(report::isKnownToBeFalse)
                .forEach(names::add);
        var evidence =
                new ClaimEvidence(
                                violations, proofs, modelError, Collections.unmodifiableSet(names))
                        .withOutcome(request, report, attempt);
        return report.findings()
                .safetyProof()
                .map(it -> evidence.withOutcome(request, it, attempt))
                .orElse(evidence);
    }

    private ClaimEvidence withOutcome(
            ProofRequest request, ProofReport report, ProofDocument attempt) {
        if (report.outcome() instanceof ProofOutcome.Violated violated) {
            var search = violated.search();
            if (search.verdict() instanceof Verdict.BrokenLink) {
                return this; // The chain's conclusion may still be true.
            }
            if (violated.claimName().isPresent()) {
                return withViolation(violated.claimName().get(), search.instance());
            }
            var cause =
                    search.verdict() instanceof Verdict.Failed(var mistake, var _)
                            ? ": " + mistake.what()
                            : "";
            var error =
                    ("The model's code fails " + ClaimStatus.scopeOf(search.instance())).strip()
                            + cause
                            + ".";
            return new ClaimEvidence(violations, proofs, Optional.of(error), falseInSamples);
        }
        if (report.outcome() instanceof ProofOutcome.Unsupported it && it.isModelError()) {
            var error =
                    "The model has "
                            + it.construct()
                            + "."
                            + it.remedy().map(" "::concat).orElse("");
            return new ClaimEvidence(violations, proofs, Optional.of(error), falseInSamples);
        }
        var allProofs = new HashMap<>(proofs);
        var lemmaSearch = Optional.of(attempt).filter(ProofDocument::restsOnFoundLemmas);
        var doubts =
                Values.filter(
                        ProofDoubts.of(report), it -> !attempt.acceptedKinds().contains(it.kind()));
        // A found lemma is no claim of the model, even if a saved one has its name.
        var foundNames = lemmaSearch.map(ProofDocument::inferredLemmaNames).orElse(List.of());
        Values.filter(report.provedClaims(), it -> !foundNames.contains(it))
                .forEach(name ->
                        allProofs.put(
                                name, new Proof(request.scope(), report, lemmaSearch, doubts)));
        return new ClaimEvidence(violations, Map.copyOf(allProofs), modelError, falseInSamples);
    }

    /// Returns the status of a claim, given its status in the latest search.
    public ClaimStatus statusOf(String claimName, ClaimStatus searched) {
        if (searched.verdict().isFailure()) {
            return searched;
        }
        var proof = proofs.get(claimName);
        return violations.getOrDefault(
                claimName, proof == null ? searched : proof.status(claimName, searched));
    }

    public boolean provesLiveness() {
        return proofs.values().stream()
                .anyMatch(it -> !it.report.findings().livenessProofs().isEmpty());
    }

    /// Returns a sentence for each known violation or error.
    public List<String> failures() {
        return Stream.concat(
                        violations.values().stream().map(ClaimStatus::explanation),
                        modelError.stream())
                .toList();
    }

    /// Returns the verdict of a search, amended if it would overstate what is known.
    public Sentence qualify(Sentence verdict, Instance instance) {
        if (verdict.severity() == Severity.BAD) {
            return verdict;
        }
        if (!failures().isEmpty()) {
            return Sentence.bad(
                    "Known failure: ", failures().getFirst() + " This search found no violation.");
        }
        boolean hasClaims =
                instance.model().claims().stream().anyMatch(it -> ClaimKind.of(it).canBeOmitted());
        return hasClaims || verdict.severity() != Severity.GOOD
                ? verdict
                : Sentence.caution("No claims: ", verdict.text());
    }
}
