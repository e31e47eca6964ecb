package dev.ironwright.operations.prove;

import dev.ironwright.explorer.Control;
import dev.ironwright.invariants.internal.advice.Advice;
import dev.ironwright.operations.induct.InductionCheck;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.prover.ProofFindings;
import dev.ironwright.prover.ProofReport;
import dev.ironwright.prover.ProofRequest;
import dev.ironwright.prover.ProofRequestException;
import dev.ironwright.prover.Prover;
import dev.ironwright.reports.ClaimKind;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// A validated request to prove a model's claims for all values of its bounds.
public record ProofAttempt(Loaded loadedModel, ProofRequest request) {

    private static final Set<ClaimKind> SAFETY_KINDS =
            Set.of(ClaimKind.INVARIANT, ClaimKind.STEP_INVARIANT, ClaimKind.REFINEMENT);

    /// Validates the request.
    ///
    /// @throws ProofRequestException if the model has no safety claims, or lacks a claim or
    ///     maximum that the request names
    public ProofAttempt {
        var livenessNames = livenessClaimNames(loadedModel.model());
        var claimNames = safetyClaimNames(loadedModel.model());
        claimNames =
                Values.concat(claimNames, declaredLemmas(loadedModel, request.propertyNames()));
        if (claimNames.isEmpty()
                || (request.includesLiveness() && livenessNames.isEmpty())
                || !Values.concat(claimNames, livenessNames).containsAll(request.propertyNames())) {
            var fullModel = Prover.modelWithProofOnlyClaims(loadedModel);
            claimNames = safetyClaimNames(fullModel);
            livenessNames = livenessClaimNames(fullModel);
        }
        if (request.includesLiveness() && livenessNames.isEmpty()) {
            throw new ProofRequestException(
                    loadedModel.name()
                            + " has no liveness claims to prove; add one, such as a LeadsTo");
        }
        if (claimNames.isEmpty()
                && !request.includesLiveness()
                && Collections.disjoint(request.propertyNames(), livenessNames)) {
            throw new ProofRequestException(
                    loadedModel.name()
                            + " has no safety claims to prove; add an invariant or a refinement"
                            + (livenessNames.isEmpty()
                                    ? ""
                                    : ", or " + Advice.SELECT_LIVENESS.text()));
        }
        if (request.strategy().assumesLemmas() && request.propertyNames().isEmpty()) {
            throw new ProofRequestException(Advice.SELECT_CLAIM_TO_WORK_ON.text());
        }
        requireKnownNames(
                livenessNames.isEmpty() ? "safety claim" : "safety or liveness claim",
                request.propertyNames(),
                Values.concat(claimNames, livenessNames));
        requireKnownNames(
                "bound with a @Range maximum",
                request.scope().keptMaximums(),
                boundsWithMaximum(loadedModel.model()).stream()
                        .map(BoundsType.Bound::name)
                        .toList());
    }

    /// Recognizes the usual declaration of a lemma, which spares a resolution of the sources.
    private static List<String> declaredLemmas(Loaded model, List<String> names) {
        return Values.filter(
                names,
                name -> {
                    var declaration =
                            Pattern.compile(
                                    "record "
                                            + Pattern.quote(name)
                                            + "\\([^{]*implements Invariant");
                    return model.model().claim(name).isEmpty()
                            && model.sources().files().stream()
                                    .anyMatch(it ->
                                            it.text().contains("@ProofOnly")
                                                    && declaration.matcher(it.text()).find());
                });
    }

    /// Returns the model with its `@ProofOnly` claims, for commands that check them.
    public static Loaded withProofOnlyClaims(Loaded model) {
        return new Loaded(
                model.name(),
                Prover.modelWithProofOnlyClaims(model),
                model.sources(),
                model.variant(),
                model.warnings());
    }

    public static List<String> livenessClaimNames(Model model) {
        return model.claims().stream()
                .filter(it -> ClaimKind.of(it).isLiveness())
                .map(ClaimType::name)
                .toList();
    }

    public static boolean requestsLiveness(Loaded model, ProofRequest request) {
        var names = request.propertyNames();
        boolean areVisible = names.stream().allMatch(it -> model.model().claim(it).isPresent());
        return request.includesLiveness()
                || !Collections.disjoint(
                        names,
                        livenessClaimNames(
                                areVisible
                                        ? model.model()
                                        : Prover.modelWithProofOnlyClaims(model)));
    }

    /// Returns the names of the claims that a proof covers by default.
    public static List<String> safetyClaimNames(Model model) {
        return model.claims().stream()
                .filter(claim -> SAFETY_KINDS.contains(ClaimKind.of(claim)))
                .map(ClaimType::name)
                .toList();
    }

    /// Returns the bounds that have a `@Range` maximum, which a proof may assume on request.
    public static List<BoundsType.Bound> boundsWithMaximum(Model model) {
        return model.bounds().bounds().stream()
                .filter(bound -> bound.max() < Integer.MAX_VALUE)
                .toList();
    }

    private static void requireKnownNames(
            String noun, List<String> requestedNames, List<String> knownNames) {
        for (var name : requestedNames) {
            if (!knownNames.contains(name)) {
                throw new ProofRequestException(
                        "%s is not a %s; %s"
                                .formatted(
                                        name,
                                        noun,
                                        knownNames.isEmpty()
                                                ? "the model has none"
                                                : "choose from " + String.join(", ", knownNames)));
            }
        }
    }

    public ProofReport run(Control control, Consumer<String> progressListener) {
        return Prover.prove(loadedModel, request, control, progressListener);
    }

    /// Proves the claims from inferred lemmas only. If the request names none, they are the
    /// model's state invariants, without the proof-only ones.
    private ProofDocument runWithInference(
            SearchingProof proof, Control control, Consumer<String> progressListener) {
        var names =
                request.propertyNames().isEmpty()
                        ? InductionCheck.candidateInvariantNames(loadedModel.model())
                        : request.propertyNames();
        if (names.isEmpty()) {
            var saved = SavedLemmas.namesIn(loadedModel.model());
            names =
                    Values.filter(
                            safetyClaimNames(Prover.modelWithProofOnlyClaims(loadedModel)),
                            it -> !saved.contains(it));
        }
        return proof.withoutDeclaredLemmas(
                request.withProperties(names), control, progressListener);
    }

    /// Runs the proof, and returns its report.
    public ProofDocument runAndReport(
            LemmaPolicy policy, Control control, Consumer<String> progressListener) {
        return runAndReport(policy, control, progressListener, _ -> {});
    }

    /// Also passes on the open obligation that starts a search for lemmas.
    public ProofDocument runAndReport(
            LemmaPolicy policy,
            Control control,
            Consumer<String> progressListener,
            Consumer<ProofFindings.Failure> onSearch) {
        var proof = new SearchingProof(loadedModel, onSearch);
        return switch (policy) {
            case DECLARED -> new ProofDocument(run(control, progressListener), loadedModel);
            case SEARCH -> proof.withDeclaredLemmas(request, control, progressListener);
            case INFER -> runWithInference(proof, control, progressListener);
        };
    }
}
