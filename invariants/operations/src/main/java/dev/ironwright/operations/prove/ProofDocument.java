package dev.ironwright.operations.prove;

import static dev.ironwright.reports.TextFormat.formatCount;

import dev.ironwright.explorer.Doubt;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.induction.InductionReport;
import dev.ironwright.invariants.induction.inference.InferenceOutcome.InferredLemma;
import dev.ironwright.invariants.internal.advice.Advice;
import dev.ironwright.operations.induct.InductionDocument;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Span;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.prover.OpenObligation;
import dev.ironwright.prover.ProofFindings;
import dev.ironwright.prover.ProofOutcome;
import dev.ironwright.prover.ProofReport;
import dev.ironwright.reports.CheckWarnings;
import dev.ironwright.reports.ModelDescriptions;
import dev.ironwright.reports.Sentence;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.VerdictSentence;
import dev.ironwright.reports.document.CounterexampleWriter;
import dev.ironwright.reports.document.DocumentBuilder;
import dev.ironwright.reports.document.ReportDocument;
import dev.ironwright.reports.document.SourceWarnings;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Builds the report of a proof: its scope and assumptions, or the reason why it failed.
///
/// @param acceptedKinds the kinds of doubt that the user accepts
public record ProofDocument(
        ProofReport proofReport,
        Loaded loadedModel,
        Optional<ProofInference> inference,
        Set<Doubt.Kind> acceptedKinds) {

    private static final int MAX_REPEATED_BOUNDS = 10;

    public ProofDocument(ProofReport proofReport, Loaded loadedModel) {
        this(proofReport, loadedModel, Optional.empty());
    }

    public ProofDocument(
            ProofReport proofReport, Loaded loadedModel, Optional<ProofInference> inference) {
        this(proofReport, loadedModel, inference, Set.of());
    }

    /// Returns a copy whose verdict and claim statuses disregard doubts of these kinds.
    public ProofDocument accepting(Set<Doubt.Kind> kinds) {
        return new ProofDocument(proofReport, loadedModel, inference, kinds);
    }

    /// Returns all doubts about a successful proof, including the accepted ones.
    public List<Doubt> doubts() {
        return proofReport.isProved()
                ? Values.concat(
                        SourceWarnings.of(loadedModel).doubts(), ProofDoubts.of(proofReport))
                : List.of();
    }

    public List<Doubt> unacceptedDoubts() {
        return Values.filter(doubts(), it -> !acceptedKinds.contains(it.kind()));
    }

    /// Returns the doubts because of which the verdict is `unknown`, although the solver succeeded.
    public List<Doubt> voidingDoubts() {
        return Values.filter(unacceptedDoubts(), ProofDoubts::voidsProof);
    }

    /// Returns the verdict's name in JSON and for `--expect`.
    public String verdictLabel() {
        return voidingDoubts().isEmpty()
                ? proofReport.outcome().label()
                : ExpectedProofVerdict.UNKNOWN;
    }

    public List<InferredLemma> inferredLemmas() {
        return inference.map(ProofInference::lemmas).orElse(List.of());
    }

    public List<String> inferredLemmaNames() {
        return Values.map(inferredLemmas(), InferredLemma::name);
    }

    /// Returns true if the requested safety claims are proved, even if a liveness claim is not.
    public boolean provesSafety() {
        return proofReport.isProved() || proofReport.findings().safetyProof().isPresent();
    }

    /// Returns true if found lemmas complete the safety proof. [#loadedModel] then contains them.
    public boolean restsOnFoundLemmas() {
        return !inferredLemmas().isEmpty()
                && inference.orElseThrow().search().failureReason().isEmpty();
    }

    /// Returns the step at which the search for lemmas failed. It replaces the counterexamples of
    /// the open obligations, which found lemmas may exclude.
    public Optional<ProofFindings.Failure> obstacle() {
        var obstacle = inference.flatMap(ProofInference::obstacle);
        return switch (proofReport.outcome()) {
            case ProofOutcome.NotInductive _ -> obstacle;
            // Otherwise the cause may be opaque code, which needs a contract instead of a lemma.
            case ProofOutcome.Undecided undecided
                    when undecided.cause() == ProofOutcome.Undecided.Cause.SOLVER ->
                    obstacle.filter(it -> it.counterexample().orElseThrow().isConfirmed());
            default -> Optional.empty();
        };
    }

    public ReportDocument fullReport() {
        var out = new DocumentBuilder();
        searchSection().addSource(out);
        searchSection().addStatements(out);
        return buildWithVerdict(out, true);
    }

    /// Returns the report without the code of the found lemmas.
    public ReportDocument reportWithoutSource() {
        var out = new DocumentBuilder();
        searchSection().addStatements(out);
        return buildWithVerdict(out, true);
    }

    private LemmaSearchSection searchSection() {
        return new LemmaSearchSection(this);
    }

    /// Returns the report without the inferred lemmas and the parts that [OpenClaims] has.
    public ReportDocument summaryReport() {
        return buildWithVerdict(new DocumentBuilder(), false);
    }

    /// Returns the warnings and the general assumptions of a successful proof.
    public ReportDocument basisReport() {
        assert proofReport.isProved();
        var out = new DocumentBuilder();
        addWarnings(out);
        new ProvedSection(proofReport, loadedModel.sources()).addWithoutClaims(out);
        return out.build();
    }

    /// Returns true if a successful proof needs attention, apart from its tested contracts.
    public boolean hasCaveats() {

        return doubts().stream().anyMatch(ProofDoubts::voidsProof)
                || !ProofCaveats.of(proofReport).falseClaims().isEmpty();
    }

    /// Returns the sentences of a successful verdict that remark on single claims.
    public String remarks() {
        return (new LivenessSection(proofReport.findings()).remarks()
                        + ProofCaveats.of(proofReport).sentences())
                .strip();
    }

    private ReportDocument buildWithVerdict(DocumentBuilder out, boolean showsFailures) {
        addWarnings(out);
        searchSection().addUnprovedStatements(out);
        if (obstacle().isPresent()) {
            searchSection().addFailureReason(out);
            searchSection().addObstacle(showsFailures ? out : new DocumentBuilder(), out);
            addDroppedLemmas(out);
        } else {
            addOutcome(out, showsFailures);
            searchSection().addFailureReason(out);
        }
        return out.build(List.of(verdictSentence()));
    }

    private void addOutcome(DocumentBuilder out, boolean showsFailures) {
        var failuresOut = showsFailures ? out : new DocumentBuilder();
        var obligations =
                new OpenObligationsSection(
                        proofReport.findings().failures(), loadedModel.sources(), failuresOut);
        obligations.addList();
        switch (proofReport.outcome()) {
            case ProofOutcome.Proved _ ->
                    new ProvedSection(proofReport, loadedModel.sources()).addTo(out);
            case ProofOutcome.Conditional conditional -> addConditions(conditional, out);
            case ProofOutcome.Violated(var obligation, var search) -> {
                if (obligations.failures().isEmpty()) {
                    out.addText(
                            Severity.BAD,
                            1,
                            "Could not prove that " + obligation.description() + ".");
                }
                new CounterexampleWriter(search.instance(), loadedModel.sources(), out)
                        .addCounterexample(search, false);
                new ExceededMaximums(loadedModel).addWarnings(search.instance(), out);
            }
            case ProofOutcome.NotInductive(var obligation, var instance, var _, var induction) -> {
                if (obligations.failures().stream().anyMatch(ProofFindings.Failure::breaksClaim)) {
                    obligations.addCounterexamples();
                    induction.ifPresent(obligations::addSuggestedLemmas);

                } else {
                    addCounterexampleToInduction(obligation, induction.orElseThrow(), out);
                }
                new ExceededMaximums(loadedModel).addWarnings(instance, out);
                addDroppedLemmas(out);
            }
            case ProofOutcome.Undecided undecided -> {
                obligations.addCounterexamples();
                new LivenessSection(proofReport.findings()).addFailures(failuresOut);
                new UndecidedSection(proofReport, undecided).addTo(out, !showsFailures);
                addDroppedLemmas(out);
            }
            case ProofOutcome.BrokenContract _, ProofOutcome.UnprovedContract _ ->
                    addContractLocation(out);
            case ProofOutcome.Unsupported first -> unsupportedSection().addTo(first, out);
            case ProofOutcome.SolverUnavailable(var reason) -> out.addText(reason);
        }
        proofReport
                .findings()
                .safetyProof()
                .ifPresent(
                        it -> new ProvedSection(it, loadedModel.sources()).addAsPartialResult(out));
    }

    private void addConditions(ProofOutcome.Conditional outcome, DocumentBuilder out) {
        out.addItems("Assumed without proof", outcome.assumedNames());
        out.addItems("Contracts assumed without tests", outcome.contractNames());
        if (!outcome.livenessClaims().isEmpty()) {
            LivenessSection.addAssumptions(outcome.livenessAssumptions(), out);
            out.addHeading("Assumptions");
            proofReport.assumptions().forEach(out::addText);
        }
        addDroppedLemmas(out);
    }

    /// Adds the warnings that `check` would give, because a proof of the wrong model also succeeds.
    private void addWarnings(DocumentBuilder out) {
        SourceWarnings.of(loadedModel).texts().forEach(out::addWarning);
        proofReport.findings().shortCheck().ifPresent(it -> addCheckWarnings(it, out));
    }

    /// Returns the warnings of a report that come from the short check.
    public List<Sentence> checkWarningSentences() {
        var out = new DocumentBuilder();
        proofReport.findings().shortCheck().ifPresent(it -> addCheckWarnings(it, out));
        return out.build().warnings();
    }

    private void addCheckWarnings(Report check, DocumentBuilder out) {
        var scope =
                check.verdict() instanceof Verdict.HoldsWithin
                        ? "in the first " + formatCount(check.census().distinct(), "state")
                        : "in a check";
        boolean hasManyBounds =
                ModelDescriptions.boundValues(check.instance()).size() > MAX_REPEATED_BOUNDS;
        var bounds = hasManyBounds ? " at small bounds" : boundsPhrase(check.instance());
        checkWarnings().forEach(it -> out.addWarning(scope + bounds + ", " + it.text()));
    }

    /// Returns the warnings of the short check, and one for each proved claim that it had to omit.
    public List<CheckWarnings.Warning> checkWarnings() {
        var warnings = new ArrayList<CheckWarnings.Warning>();
        proofReport
                .findings()
                .shortCheck()
                .ifPresent(check -> {
                    warnings.addAll(CheckWarnings.includingExpected(check));
                    for (var name : proofReport.provedClaims()) {
                        if (check.instance().model().claim(name).isEmpty()
                                && proofReport.findings().livenessProofs().stream()
                                        .noneMatch(it -> it.claim().equals(name))) {
                            warnings.add(
                                    new CheckWarnings.Warning(
                                            CheckWarnings.Kind.NEVER_ASKED,
                                            name,
                                            name
                                                    + " was never evaluated. If it has @When, make"
                                                    + " sure that other bounds enable it"));
                        }
                    }
                });
        // A found lemma often forbids a combination of packets, so no state evaluates it.
        var foundNames =
                Values.concat(SavedLemmas.namesIn(loadedModel.model()), inferredLemmaNames());
        return Values.filter(warnings, it -> !foundNames.contains(it.subjectName()));
    }

    private void addContractLocation(DocumentBuilder out) {
        unsupportedLocation()
                .map(it -> it.file().name() + ":" + it.firstLine())
                .ifPresent(it -> out.addText("The contract is at " + it + "."));
    }

    private UnsupportedSection unsupportedSection() {
        return new UnsupportedSection(proofReport, loadedModel);
    }

    /// Returns a failed contract, or the first line that the prover could not translate.
    public Optional<Span> unsupportedLocation() {
        return switch (proofReport.outcome()) {
            case ProofOutcome.BrokenContract it -> loadedModel.sources().locate(it.contract());
            case ProofOutcome.UnprovedContract it -> loadedModel.sources().locate(it.contract());
            case ProofOutcome.Unsupported it -> locationOf(it);
            default -> Optional.empty();
        };
    }

    public Optional<Span> locationOf(ProofOutcome.Unsupported unsupported) {
        return unsupportedSection().locationOf(unsupported);
    }

    private void addDroppedLemmas(DocumentBuilder out) {
        var droppedLemmas = proofReport.droppedLemmas();
        if (!droppedLemmas.isEmpty()) {
            out.addHeading("Lemmas that the proof could not use");
            droppedLemmas.forEach((lemmaName, reason) -> out.addText(lemmaName + ": " + reason));
            out.addText("To see why one fails, " + Advice.PROVE_LEMMA.text() + ".");
        }
    }

    private static void addCounterexampleToInduction(
            OpenObligation obligation, InductionReport induction, DocumentBuilder out) {
        new InductionDocument(induction)
                .addOneCounterexample(
                        consecution ->
                                obligation.equals(
                                        new OpenObligation(
                                                Optional.of(consecution.invariantName()),
                                                Optional.of(consecution.actionName()))),
                        out);
    }

    public Sentence verdictSentence() {
        var verdict = outcomeSentence();
        var text =
                obstacle()
                        .map(it -> searchSection().describe(it) + inductionAdvice())
                        .orElse(verdict.text());
        return new Sentence(
                verdict.severity(),
                verdict.openingWords(),
                text + searchSection().adviceOnSavedLemmas());
    }

    private Sentence outcomeSentence() {
        return switch (proofReport.outcome()) {
            case ProofOutcome.Proved(var tested) -> provedSentence(tested.size());
            case ProofOutcome.BrokenContract(var contract, var problem, var remedy) ->
                    Sentence.bad(
                            "Broken contract: ",
                            "%s %s. %s".formatted(contract.getSimpleName(), problem, remedy));
            case ProofOutcome.UnprovedContract it ->
                    Sentence.caution("Unknown: ", ContractsSection.describe(it));
            case ProofOutcome.Violated(var _, var search) -> describeViolation(search);
            case ProofOutcome.Conditional it ->
                    Sentence.caution(
                            "Conditional: ",
                            "the obligations of %s hold, with %s assumed. This is not a proof; %s for one."
                                            .formatted(
                                                    TextFormat.joinWithAnd(it.claimNames()),
                                                    formatCount(
                                                            it.assumedNames().size(),
                                                            "other claim"),
                                                    Advice.STOP_ASSUMING.text())
                                    + LivenessSection.sentenceOn(it.livenessAssumptions())
                                    + ProofCaveats.of(proofReport).sentences());
            case ProofOutcome.NotInductive(var _, var instance, var _, var _) ->
                    Sentence.caution(
                            "Not inductive: ",
                            "there is a counterexample to induction%s. The claims may still be"
                                            .formatted(boundsPhrase(instance))
                                    + " true. "
                                    + inductionAdvice());
            case ProofOutcome.Undecided undecided ->
                    Sentence.caution(
                            "Unknown: ",
                            new UndecidedSection(proofReport, undecided)
                                    .describe(searchSection().deadEnd()));
            case ProofOutcome.Unsupported it ->
                    Sentence.caution(
                            "Unsupported: ",
                            unsupportedSection()
                                    .describe(
                                            it, Advice.PROVER_NAME.text() + " does not support "));
            case ProofOutcome.SolverUnavailable _ ->
                    Sentence.bad(
                            "Error: ",
                            "the Z3 solver cannot be loaded, so nothing was proved. "
                                    + ProofOutcome.SolverUnavailable.REQUIREMENTS);
        };
    }

    private Sentence provedSentence(int testedCount) {
        var caveats = ProofCaveats.of(proofReport);
        var remarks = new LivenessSection(proofReport.findings()).caveats() + caveats.sentences();
        var doubtTexts =
                doubts().stream()
                        .map(it ->
                                (acceptedKinds.contains(it.kind()) ? " Accepted doubt: " : " ")
                                        + it.text())
                        .collect(Collectors.joining());
        if (!voidingDoubts().isEmpty()) {
            return Sentence.caution(
                    "Unknown: ",
                    "the solver found a proof, but it is in doubt." + doubtTexts + remarks);
        }
        var text = describeProof() + describeUnconditional() + remarks + doubtTexts;
        return doubts().isEmpty() && caveats.falseClaims().isEmpty()
                ? Sentence.good("Proved: ", text)
                : Sentence.caution("Proved" + ContractsSection.qualifier(testedCount) + ": ", text);
    }

    private String describeUnconditional() {
        int count = proofReport.unconditionalClaims().size();
        return count == 0 || count == proofReport.provedClaims().size()
                ? ""
                : " No contract is assumed for %s.".formatted(formatCount(count, "claim"));
    }

    private String inductionAdvice() {
        var deadEnd = searchSection().deadEnd();
        if (deadEnd.isPresent()) {
            return LemmaSearchSection.adviceAt(deadEnd.get());
        }

        if (!proofReport.droppedLemmas().isEmpty()) {
            return "First fix the lemmas that the proof could not use.";
        }
        return inference.isPresent()
                ? searchSection().hintAdvice()
                : "Add a lemma that excludes the state before the step, or "
                        + Advice.SEARCH_FOR_LEMMAS.text()
                        + ".";
    }

    private String describeProof() {
        var lemmaNames = inferredLemmaNames();
        var claimNames =
                proofReport.provedClaims().stream().filter(it -> !lemmaNames.contains(it)).toList();
        var parameters = proofReport.parameters();
        int omittedCount = proofReport.omittedClaims().size();
        return "%s in all executions%s%s.%s%s%s"
                .formatted(
                        claimNames.size() == 1
                                ? claimNames.getFirst() + " holds"
                                : claimNames.size() + " claims hold",
                        parameters.isEmpty() ? "" : " " + ProvedSection.summaryOf(parameters),
                        proofReport.assumptions().isEmpty() ? "" : ", under the listed assumptions",
                        proofReport.findings().opaqueCode().isEmpty()
                                ? ""
                                : " Opaque code is assumed not to throw.",
                        lemmaNames.isEmpty()
                                ? ""
                                : " The proof uses %s."
                                        .formatted(
                                                formatCount(lemmaNames.size(), "inferred lemma")),
                        omittedCount == 0
                                ? ""
                                : " The proof does not cover %s."
                                        .formatted(formatCount(omittedCount, "other claim")));
    }

    private static Sentence describeViolation(Report search) {
        var headline = new VerdictSentence(search).headline();
        return Sentence.bad(
                headline.openingWords(),
                headline.text().replaceFirst("\\.$", "") + boundsPhrase(search.instance()) + ".");
    }

    static String boundsPhrase(Instance instance) {
        var boundsText = formatBounds(instance);
        return boundsText.isEmpty() ? "" : " at " + boundsText;
    }

    static String formatBounds(Instance instance) {
        return ModelDescriptions.formatBounds(ModelDescriptions.boundValues(instance));
    }
}
