package dev.ironwright.operations.prove;

import dev.ironwright.invariants.internal.advice.Advice;
import dev.ironwright.operations.induct.LemmaInserter;
import dev.ironwright.prover.LemmaProof.DeadEnd;
import dev.ironwright.prover.ProofFindings;
import dev.ironwright.prover.ProofOutcome;
import dev.ironwright.prover.ProofOutline;
import dev.ironwright.prover.Prover;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.document.DocumentBuilder;

import java.util.List;
import java.util.Optional;

/// The parts of a proof's report that concern found and saved lemmas.
public record LemmaSearchSection(ProofDocument document) {
    private static final int MAX_UNPROVED_LEMMAS = 20;

    /// Adds the found lemmas as code that can be pasted into the model.
    public void addSource(DocumentBuilder out) {
        if (document.inferredLemmas().isEmpty()) {
            return;
        }
        var model = document.loadedModel();
        out.addHeading(
                "Source of the found lemmas, for the class "
                        + model.model().type().getSimpleName());
        out.addGap();
        out.addCode(
                LemmaInserter.of(model)
                        .orElseThrow()
                        .proofOnlyInterface(document.inferredLemmas()));
        out.addGap();
        if (document.restsOnFoundLemmas()) {
            out.addText("To prove the model without a search, " + Advice.SAVE_LEMMAS.text() + ".");
            out.addGap();
        }
    }

    /// Lists the found lemmas with their meanings.
    public void addStatements(DocumentBuilder out) {
        if (document.inferredLemmas().isEmpty()) {
            return;
        }
        out.addHeading(
                document.restsOnFoundLemmas()
                        ? "Lemmas that were found and proved"
                        : "Lemmas that were found and proved, but do not suffice");
        for (var lemma : document.inferredLemmas()) {
            out.addText(lemma.name());
            out.addDetail(lemma.comment());
        }
        out.addGap();
    }

    /// Lists the lemmas that a failed search found but did not prove.
    void addUnprovedStatements(DocumentBuilder out) {
        var statements =
                document.inference().map(it -> it.search().unprovedStatements()).orElse(List.of());
        if (statements.isEmpty()) {
            return;
        }
        out.addHeading("Lemmas that were found but not proved, and may be false");
        statements.stream().limit(MAX_UNPROVED_LEMMAS).forEach(out::addText);
        if (statements.size() > MAX_UNPROVED_LEMMAS) {
            out.addDetail("and %s more".formatted(statements.size() - MAX_UNPROVED_LEMMAS));
        }
        out.addGap();
    }

    /// Detects found annotations that contradict those which the proof ignored.
    public Optional<String> reasonNotToSave() {
        if (!document.restsOnFoundLemmas() || !ignoresDeclaredLemmas()) {
            return Optional.empty();
        }
        var outline = ProofOutline.of(Prover.modelWithProofOnlyClaims(document.loadedModel()));
        return outline.equals(ProofOutline.NONE)
                ? Optional.of(
                        "The found lemmas cannot be saved, because they conflict with the model's"
                                + " @Proof annotations. Remove those first.")
                : Optional.empty();
    }

    private boolean ignoresDeclaredLemmas() {
        return document.inference().filter(it -> it.policy() == LemmaPolicy.INFER).isPresent();
    }

    void addFailureReason(DocumentBuilder out) {
        document.inference()
                .flatMap(it -> it.search().failureReason())
                .ifPresent(it ->
                        out.addText(Severity.CAUTION, 0, "The lemma search failed: " + it + "."));
    }

    void addObstacle(DocumentBuilder stepOut, DocumentBuilder out) {
        var obstacle = document.obstacle().orElseThrow();
        var instance = obstacle.counterexample().orElseThrow().size().instance();
        var section =
                new OpenObligationsSection(
                        List.of(obstacle), document.loadedModel().sources(), stepOut);
        section.addFailedCheck(obstacle, 0);
        section.addCounterexample(obstacle);

        new ExceededMaximums(document.loadedModel()).addWarnings(instance, out);
    }

    /// Returns the text of the verdict for a search that ended at an obstacle.
    String describe(ProofFindings.Failure obstacle) {
        return "no lemma was found to show that %s. The claims may still be true. "
                .formatted(obstacle.obligation().description());
    }

    Optional<DeadEnd> deadEnd() {
        return document.inference().flatMap(it -> it.search().deadEnd());
    }

    /// Returns the advice that replaces the request for a lemma.
    static String adviceAt(DeadEnd deadEnd) {
        return switch (deadEnd) {
            case FALSE_CLAIM ->
                    "No lemma suffices: the prover ignores constraints and fault budgets,"
                            + " and a claim is false in an execution without them. Look"
                            + " for a violation with larger bounds, or with weaker constraints.";
            case LOOP_INVARIANT ->
                    "A loop invariant disables the lemma search, so the proof has only the model's"
                            + " own lemmas. To enable the search, use a stream, or a loop that only"
                            + " searches or accumulates.";
        };
    }

    String hintAdvice() {

        boolean canUseHint =
                document.obstacle().isPresent() || !document.inferredLemmas().isEmpty();
        return "If the first state shown is unreachable, write an invariant that excludes it"
                + (ignoresDeclaredLemmas() ? ", and " + Advice.SELECT_CLAIM.text() : "")
                + (canUseHint
                        ? ". The search builds on your lemmas, so one may finish the proof."
                        : ".");
    }

    /// Returns advice, preceded by a space, if the proof failed at a saved lemma.
    String adviceOnSavedLemmas() {
        var report = document.proofReport();
        var failedNames =
                report.outcome() instanceof ProofOutcome.Violated violation
                        ? violation.claimName().or(violation.obligation()::claimName).stream()
                        : report.findings().failures().stream()
                                .flatMap(it -> it.obligation().claimName().stream());
        return failedNames
                .filter(SavedLemmas.namesIn(document.loadedModel().model())::contains)
                .findFirst()
                .map(it ->
                        " %s is a saved lemma, which may predate a change to the model. To replace the saved lemmas, %s."
                                .formatted(it, Advice.REPLACE_LEMMAS.text()))
                .orElse("");
    }
}
