package dev.ironwright.workbench.claims;

import dev.ironwright.explorer.Control;
import dev.ironwright.operations.induct.InductionCheck;
import dev.ironwright.operations.induct.InferenceCheck;
import dev.ironwright.operations.prove.LemmaPolicy;
import dev.ironwright.operations.prove.OpenClaims;
import dev.ironwright.operations.prove.ProofAttempt;
import dev.ironwright.operations.prove.ProofDocument;
import dev.ironwright.operations.status.ClaimEvidence;
import dev.ironwright.protocols.Values;
import dev.ironwright.prover.ProofFindings;
import dev.ironwright.prover.ProofOutcome;
import dev.ironwright.prover.ProofRequest;
import dev.ironwright.prover.solver.SessionAnswers;
import dev.ironwright.reports.ClaimKind;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.run.ControlWording;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// One run of a [ProofMethod].
///
/// @param subject the model; a proof uses its bounds only to display traces
/// @param request the claims and the time limit, and the other options of a proof
/// @param searchesLemmas whether [ProofMethod#PROVE] searches for missing lemmas
public record ProofTask(
        ProofMethod method,
        ConfiguredModel subject,
        ProofRequest request,
        boolean searchesLemmas,
        ResultInputs inputs) {

    /// A result with the parts that cannot be stored.
    ///
    /// @param lines the result's lines with their traces, by [ProofResult.Line#index]
    /// @param addEvidence adds the proofs and violations that were found
    /// @param reusesAnswers whether it rests on the solver's answers in an earlier task
    public record Output(
            ProofResult result,
            List<ReportLine> lines,
            UnaryOperator<ClaimEvidence> addEvidence,
            boolean reusesAnswers) {}

    /// Blocks until the result is known.
    ///
    /// @param onSearch receives the report of the obligation that starts a search for lemmas
    public Output run(
            Control control, Consumer<String> progress, Consumer<List<ReportLine>> onSearch) {
        Consumer<ProofFindings.Failure> onOpen = it -> onSearch.accept(linesOf(it));
        return ControlWording.during(() -> runMethod(control, progress, onOpen));
    }

    /// Like the other overload, but shares the solver's answers with other tasks.
    Output run(
            SessionAnswers answers,
            Control control,
            Consumer<String> progress,
            Consumer<List<ReportLine>> onSearch) {
        var run = answers.newRun();
        var output = run.bindings().call(() -> run(control, progress, onSearch));
        return new Output(output.result, output.lines, output.addEvidence, run.reusedCount() > 0);
    }

    private List<ReportLine> linesOf(ProofFindings.Failure failure) {
        var renderer = new ProofLineRenderer(subject);
        var _ = renderer.linesOf(OpenClaims.reportOf(failure, subject.loadedModel().sources()));
        return Values.map(
                renderer.allLines(),
                it ->
                        it.style() == ReportLine.Style.BAD
                                ? it.withStyle(ReportLine.Style.CAUTION)
                                : it);
    }

    private Output runMethod(
            Control control, Consumer<String> progress, Consumer<ProofFindings.Failure> onOpen) {
        var builder = new ProofResultBuilder(this);
        var names = request.propertyNames();
        var plan =
                subject.searchPlan()
                        .withMaxStates(
                                Math.min(
                                        subject.searchPlan().maxStates(),
                                        InductionCheck.DEFAULT_MAX_STATES))
                        .withMaxTime(request.timeLimit());
        return switch (method) {
            case CHECK_INDUCTION ->
                    builder.ofInduction(
                            new InductionCheck(subject.instance(), names, List.of(), plan)
                                    .run(control, progress));
            case INFER_LEMMAS ->
                    builder.ofInference(
                            new InferenceCheck(
                                            subject.loadedModel(), subject.instance(), names, plan)
                                    .run(control, progress));
            case PROVE -> builder.ofProofs(prove(control, progress, onOpen));
            case INFER_AND_PROVE -> builder.ofProofs(inferAndProve(control, progress, onOpen));
        };
    }

    /// A liveness claim that is false or unsupported may end a proof before the safety claims are
    /// attempted. They then get a proof of their own.
    private List<ProofDocument> prove(
            Control control, Consumer<String> progress, Consumer<ProofFindings.Failure> onOpen) {
        var model = subject.loadedModel();
        var policy = LemmaPolicy.searchingIf(searchesLemmas);
        var whole =
                new ProofAttempt(model, request).runAndReport(policy, control, progress, onOpen);
        var report = whole.proofReport();
        boolean mayConcernOnlyLiveness =
                report.outcome() instanceof ProofOutcome.Unsupported
                        || (report.outcome() instanceof ProofOutcome.Violated it
                                && it.claimName().filter(this::isLiveness).isPresent());
        if (!mayConcernOnlyLiveness
                || !hasLiveness()
                || safetyNames().isEmpty()
                || report.findings().safetyProof().isPresent()) {
            return List.of(whole);
        }
        var safety = new ProofAttempt(model, requestAfter(whole).withProperties(safetyNames()));
        return List.of(safety.runAndReport(policy, control, progress, onOpen), whole);
    }

    /// Lemmas are inferred for the safety claims, and then also serve the liveness claims.
    private List<ProofDocument> inferAndProve(
            Control control, Consumer<String> progress, Consumer<ProofFindings.Failure> onOpen) {
        assert !safetyNames().isEmpty();
        var safety =
                new ProofAttempt(subject.loadedModel(), request.withProperties(safetyNames()))
                        .runAndReport(LemmaPolicy.INFER, control, progress, onOpen);
        if (!hasLiveness() || !safety.proofReport().isProved()) {
            return List.of(safety);
        }
        var model = safety.loadedModel();
        var report = new ProofAttempt(model, requestAfter(safety)).run(control, progress);
        return List.of(safety, new ProofDocument(report, model, safety.inference()));
    }

    private ProofRequest requestAfter(ProofDocument earlier) {
        var remaining = request.timeLimit().minus(earlier.proofReport().statistics().elapsed());
        return request.withTimeLimit(remaining.isPositive() ? remaining : Duration.ofMillis(1));
    }

    private boolean hasLiveness() {
        return request.propertyNames().stream().anyMatch(this::isLiveness);
    }

    private boolean isLiveness(String claimName) {
        return ClaimKind.of(subject.loadedModel().model(), claimName).isLiveness();
    }

    private List<String> safetyNames() {
        return Values.filter(request.propertyNames(), it -> !isLiveness(it));
    }
}
