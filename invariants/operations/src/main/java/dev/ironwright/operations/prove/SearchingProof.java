package dev.ironwright.operations.prove;

import dev.ironwright.explorer.Control;
import dev.ironwright.invariants.induction.InductionReport;
import dev.ironwright.invariants.induction.inference.InferenceOutcome.InferredLemma;
import dev.ironwright.operations.induct.LemmaInserter;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.prover.LemmaCompiler;
import dev.ironwright.prover.LemmaProof;
import dev.ironwright.prover.ProofFindings;
import dev.ironwright.prover.ProofOutcome;
import dev.ironwright.prover.ProofReport;
import dev.ironwright.prover.ProofRequest;
import dev.ironwright.prover.Prover;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Runs a proof that may search for lemmas, and compiles them into copies of the model.
record SearchingProof(Loaded model, Consumer<ProofFindings.Failure> onSearch)
        implements LemmaCompiler {
    private static final LemmaProof.Search NOT_NEEDED = LemmaProof.Search.succeeded(List.of(), 0);

    @Override
    public boolean importsType(Class<?> type) {
        return inserter().importsType(type);
    }

    @Override
    public Loaded compile(List<InferredLemma> lemmas) {
        return LemmaInserter.compileWith(model, inserter().sourceWithProof(lemmas));
    }

    private LemmaInserter inserter() {
        return LemmaInserter.of(model).orElseThrow();
    }

    ProofDocument withDeclaredLemmas(
            ProofRequest request, Control control, Consumer<String> progress) {
        var proof = Prover.proveWithSearch(model, request, this, control, progress, onSearch);
        var inference = proof.search().map(it -> new ProofInference(it, LemmaPolicy.SEARCH, false));
        boolean isExplained =
                inference.flatMap(ProofInference::obstacle).isPresent()
                        || proof.search().flatMap(LemmaProof.Search::deadEnd).isPresent();
        return new ProofDocument(
                isExplained ? withoutSuggestions(proof.report()) : proof.report(),
                proof.model(),
                inference);
    }

    /// Removes the saved lemmas first, so that the found ones can take their names and place.
    ProofDocument withoutDeclaredLemmas(
            ProofRequest request, Control control, Consumer<String> progress) {
        var stripped =
                Collections.disjoint(request.propertyNames(), SavedLemmas.namesIn(model.model()))
                        ? SavedLemmas.modelWithout(model)
                        : Optional.<Loaded>empty();
        var subject = stripped.orElse(model);
        var strategy =
                new ProofRequest.Strategy(
                        Optional.of(List.of()), false, request.strategy().searches());
        var proof =
                Prover.proveWithSearch(
                        subject,
                        request.withStrategy(strategy),
                        new SearchingProof(subject, onSearch),
                        control,
                        progress,
                        onSearch);
        var inference =
                new ProofInference(
                        proof.search().orElse(NOT_NEEDED), LemmaPolicy.INFER, stripped.isPresent());
        return new ProofDocument(
                withoutSuggestions(proof.report()), proof.model(), Optional.of(inference));
    }

    /// A counterexample's lemma is tested only at small bounds, so the search may have refuted it.
    private static ProofReport withoutSuggestions(ProofReport report) {
        if (!(report.outcome() instanceof ProofOutcome.NotInductive failure)) {
            return report;
        }
        var outcome =
                new ProofOutcome.NotInductive(
                        failure.obligation(),
                        failure.instance(),
                        failure.brokenClaimNames(),
                        failure.induction().map(InductionReport::withoutSuggestedLemmas));
        return new ProofReport(
                outcome,
                report.provedClaims(),
                report.omittedClaims(),
                report.parameters(),
                report.assumptions(),
                report.generatedInvariants(),
                report.findings(),
                report.statistics());
    }
}
