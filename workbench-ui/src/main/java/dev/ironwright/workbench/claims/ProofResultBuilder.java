package dev.ironwright.workbench.claims;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Multimaps;

import dev.ironwright.explorer.Doubt;
import dev.ironwright.invariants.induction.InductionReport;
import dev.ironwright.invariants.induction.InductionReport.Consecution;
import dev.ironwright.invariants.induction.ObligationOutcome;
import dev.ironwright.invariants.induction.inference.InferenceOutcome;
import dev.ironwright.operations.induct.InductionDocument;
import dev.ironwright.operations.induct.InductionDoubts;
import dev.ironwright.operations.induct.InferenceDocument;
import dev.ironwright.operations.induct.InferenceResult;
import dev.ironwright.operations.prove.ContractsSection;
import dev.ironwright.operations.prove.LivenessSection;
import dev.ironwright.operations.prove.OpenClaims;
import dev.ironwright.operations.prove.ProofAttempt;
import dev.ironwright.operations.prove.ProofDocument;
import dev.ironwright.operations.prove.ProofDoubts;
import dev.ironwright.operations.prove.ProvedSection;
import dev.ironwright.operations.status.ClaimEvidence;
import dev.ironwright.protocols.Values;
import dev.ironwright.prover.ProofOutcome;
import dev.ironwright.prover.ProofReport;
import dev.ironwright.reports.Sentence;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.document.DocumentBlock.Text;
import dev.ironwright.reports.document.DocumentBuilder;
import dev.ironwright.reports.document.ReportDocument;
import dev.ironwright.workbench.claims.ProofResult.ClaimOutcome;
import dev.ironwright.workbench.claims.ProofResult.Line;
import dev.ironwright.workbench.claims.ProofResult.Suggestion;
import dev.ironwright.workbench.claims.ReportLine.Style;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Converts the report of a proof, an induction check or an inference to a [ProofResult].
final class ProofResultBuilder {

    private static final Pattern RECORD_NAME = Pattern.compile("(?m)^record ([^(\\s]+)");

    private final ProofTask task;
    private final ProofLineRenderer renderer;
    private final List<Line> reportLines = new ArrayList<>();
    private final Map<String, ClaimOutcome> claims = new LinkedHashMap<>();
    private final Map<String, Suggestion> suggestionsByBody = new LinkedHashMap<>();
    private final List<ProofResult.UsedContract> contracts = new ArrayList<>();
    private List<String> requestedNames = List.of();
    private Optional<ProofResult.Success> success = Optional.empty();
    private Optional<FoundLemmas> found = Optional.empty();
    private String suggestionWarning = "";
    private Optional<ProofResult.Location> unsupportedLocation = Optional.empty();

    ProofResultBuilder(ProofTask task) {
        this.task = task;
        renderer = new ProofLineRenderer(task.subject());
    }

    /// Reports the last attempt, together with the claims that earlier ones decided.
    ProofTask.Output ofProofs(List<ProofDocument> attempts) {
        var document = attempts.getLast();
        var requested = task.request().propertyNames();
        for (var name :
                requested.isEmpty()
                        ? ProofAttempt.safetyClaimNames(task.subject().instance().model())
                        : requested) {
            claims.put(name, new ClaimOutcome(Severity.NEUTRAL, "not proved", List.of()));
        }
        // Only the first attempt searches for lemmas.
        found = FoundLemmas.of(attempts.getFirst(), renderer);
        attempts.forEach(this::addOutcomes);
        attempts.getFirst().inferredLemmaNames().forEach(claims::remove);
        var report = document.proofReport();
        requestedNames = requested.isEmpty() ? report.findings().requestedClaims() : requested;
        if (report.isProved()) {
            success =
                    Optional.of(
                            new ProofResult.Success(
                                    report.provedClaims(),
                                    scopeOf(report),
                                    document.hasCaveats(),
                                    !document.voidingDoubts().isEmpty(),
                                    document.remarks(),
                                    renderer.linesOf(document.basisReport())));
        }
        unsupportedLocation =
                document.unsupportedLocation()
                        .map(it -> new ProofResult.Location(it.file().name(), it.firstLine()));
        return build(
                document.summaryReport(),
                report.outcome() instanceof ProofOutcome.NotInductive,
                evidence -> {
                    var result = evidence;
                    for (var attempt : attempts) {
                        result = result.withProof(task.request(), attempt);
                    }
                    return result;
                });
    }

    private String scopeOf(ProofReport report) {
        var bounds =
                report.parameters().isEmpty()
                        ? ""
                        : " " + ProvedSection.summaryOf(report.parameters());
        var network =
                task.request().scope().network().map(it -> " on the " + it.label() + " network");
        return "For all executions"
                + bounds
                + network.orElse("")
                + (report.assumptions().isEmpty() ? "." : ", under the assumptions below.");
    }

    private void addOutcomes(ProofDocument document) {
        var report = document.proofReport();
        report.droppedLemmas()
                .forEach((name, reason) ->
                        claims.put(
                                name,
                                new ClaimOutcome(
                                        Severity.CAUTION,
                                        "not used",
                                        List.of(
                                                renderer.line(
                                                        Style.CAUTION,
                                                        "The proof could not use this lemma: "
                                                                + reason
                                                                + ".")))));
        var proof = report.findings().safetyProof().orElse(report);
        for (var contract : proof.findings().contracts()) {
            contracts.add(
                    new ProofResult.UsedContract(
                            Premise.ofContract(contract, document.loadedModel().sources()),
                            contract.claims()));
        }
        var doubts = Values.filter(ProofDoubts.of(proof), ProofDoubts::voidsProof);
        proof.provedClaims().forEach(name -> addProved(name, proof, doubts, List.of()));
        report.findings()
                .livenessProofs()
                .forEach(it -> addProved(it.claim(), proof, doubts, LivenessSection.outlineOf(it)));
        addFailures(document);
        switch (report.outcome()) {
            case ProofOutcome.NotInductive it -> it.induction().ifPresent(this::addSuggestions);
            case ProofOutcome.Violated it ->
                    it.claimName().ifPresent(name -> addViolation(name, it));
            case ProofOutcome.Conditional it -> {
                it.claimNames()
                        .forEach(name ->
                                claims.put(
                                        name,
                                        new ClaimOutcome(
                                                Severity.CAUTION, "conditional", List.of())));
                it.assumedNames()
                        .forEach(name ->
                                claims.put(
                                        name,
                                        new ClaimOutcome(Severity.NEUTRAL, "assumed", List.of())));
            }
            default -> {}
        }
    }

    private void addProved(
            String claimName, ProofReport proof, List<Doubt> allDoubts, List<String> argument) {
        var sources = task.subject().loadedModel().sources();
        var tested =
                Values.map(
                        proof.testedContractsOf(claimName),
                        it ->
                                renderer.line(
                                        Style.TEXT,
                                        "Assumes " + ContractsSection.describe(it, sources)));
        var doubts =
                allDoubts.stream()
                        .filter(it -> it.claims().contains(claimName))
                        .map(it -> renderer.line(Style.CAUTION, it.text()))
                        .toList();
        var steps = Values.map(argument, it -> renderer.line(Style.TEXT, it));
        claims.put(
                claimName,
                new ClaimOutcome(
                        tested.isEmpty() && doubts.isEmpty() ? Severity.GOOD : Severity.CAUTION,
                        doubts.isEmpty()
                                ? "proved" + ContractsSection.qualifier(tested.size())
                                : "in doubt",
                        Values.concat(doubts, Values.concat(steps, tested))));
    }

    private void addViolation(String claimName, ProofOutcome.Violated violation) {
        var subject = task.subject().atBoundsOf(violation.search().instance());
        addViolation(claimName, DisplayedTrace.of(subject, violation.search().verdict()));
    }

    private void addViolation(String claimName, Optional<DisplayedTrace> counterexample) {
        var lines = new ArrayList<Line>();
        counterexample.ifPresent(trace -> {
            lines.add(
                    renderer.register(
                            ReportLine.withTrace(
                                    "This execution " + trace.title() + ", so no lemma can help.",
                                    trace)));
            lines.add(renderer.stepsOf(trace));
        });
        claims.put(claimName, new ClaimOutcome(Severity.BAD, "counterexample", lines));
    }

    private void addFailures(ProofDocument document) {
        var findings = document.proofReport().findings();
        var open = new OpenClaims(findings, document.loadedModel().sources());
        var shown = document.obstacle().map(List::of).orElse(findings.failures());
        Multimaps.index(shown, it -> it.obligation().claimName())
                .asMap()
                .forEach((claimName, failures) -> {
                    var lines =
                            failures.stream()
                                    .flatMap(it ->
                                            renderer
                                                    .linesOf(
                                                            OpenClaims.reportOf(it, open.sources()))
                                                    .stream())
                                    .toList();
                    claimName.ifPresentOrElse(
                            name ->
                                    claims.put(
                                            name,
                                            ClaimOutcome.open(
                                                    OpenClaims.summaryOf(failures), lines)),
                            () -> reportLines.addAll(lines));
                });
        open.findings()
                .livenessFailures()
                .forEach(it ->
                        claims.put(
                                it.claim(),
                                ClaimOutcome.open(
                                        "progress not proved",
                                        renderer.linesOf(open.reportOf(it)))));
    }

    ProofTask.Output ofInduction(InductionReport report) {
        var document = new InductionDocument(report);
        addSuggestions(report);
        Multimaps.index(report.consecutionResults(), Consecution::invariantName)
                .asMap()
                .forEach((name, checks) -> {
                    var outcome = inductionOutcome(document, name, List.copyOf(checks));
                    if (!name.equals(InductionReport.TYPE_INVARIANT_NAME)) {
                        claims.put(name, outcome);
                    } else if (outcome.hasFailed()) {
                        reportLines.addAll(outcome.lines());
                    }
                });
        return build(
                document.summaryReport()
                        .withDoubts(
                                InductionDoubts.of(
                                        task.subject().loadedModel(),
                                        report,
                                        task.request().propertyNames())),
                report.isRefuted(),
                evidence -> {
                    var result = evidence;
                    for (var name :
                            Values.filter(
                                    task.request().propertyNames(),
                                    report.violatedClaimNames()::contains)) {
                        result = result.withViolation(name, report.instance());
                    }
                    return result;
                });
    }

    private ClaimOutcome inductionOutcome(
            InductionDocument document, String name, List<Consecution> checks) {
        var broken = Values.filter(checks, it -> it.outcome() instanceof ObligationOutcome.Broken);
        var unknown =
                Values.filter(checks, it -> it.outcome() instanceof ObligationOutcome.Unknown);
        var lines = new ArrayList<Line>();
        Values.concat(broken, unknown)
                .forEach(it -> lines.addAll(renderer.linesOf(document.consecutionReport(it))));
        var initially = document.initiationStatus(name);
        var rows =
                new ArrayList<>(
                        List.of(
                                List.of(
                                        Text.of("initially"),
                                        initially,
                                        Text.of(""),
                                        Text.of(""))));
        for (var check : checks) {
            rows.add(
                    List.of(
                            Text.of(check.actionName()),
                            InductionDocument.statusText(check.outcome()),
                            Text.of(TextFormat.formatCount(check.transitionCount())),
                            Text.of(TextFormat.formatDuration(check.timeSpent()))));
        }
        var table = new DocumentBuilder();
        table.addTable(List.of("Action", "Result", "Transitions", "Time"), rows);
        lines.addAll(renderer.linesOf(table.build()));
        if (initially.severity() == Severity.BAD) {
            return new ClaimOutcome(Severity.BAD, "false initially", lines);
        }
        if (!broken.isEmpty()) {
            var summary =
                    "broken by " + String.join(", ", Values.map(broken, Consecution::actionName));
            return document.inductionReport().violatedClaimNames().contains(name)
                    ? new ClaimOutcome(Severity.BAD, summary, lines)
                    : ClaimOutcome.open(summary, lines);
        }
        if (!unknown.isEmpty() || initially.severity() == Severity.CAUTION) {
            return new ClaimOutcome(Severity.CAUTION, "undecided", lines);
        }
        return document.inductionReport().isInductive()
                ? new ClaimOutcome(Severity.GOOD, "inductive in the bounds", lines)
                : new ClaimOutcome(Severity.NEUTRAL, "preserved if all hold", lines);
    }

    ProofTask.Output ofInference(InferenceResult result) {
        var document = new InferenceDocument(result);
        var summary = document.summaryReport();
        result.lemmas()
                .forEach(it ->
                        addSuggestion(
                                it.javaSource(),
                                it.comment(),
                                renderer.linesOf(document.lemmaReport(it))));
        var failures = result.outcome().failedExplorations();
        if (failures.stream().anyMatch(InferenceOutcome.Exploration::showsBug)) {
            suggestionWarning =
                    "Fix the model before you insert lemmas. At other bounds, a lemma may fail"
                            + " first and hide the bug.";
        }
        // The summary has the trace of the first failure.
        failures.stream()
                .skip(1)
                .forEach(failure ->
                        InferenceDocument.traceOf(failure)
                                .map(it ->
                                        DisplayedTrace.of(
                                                task.subject().atBoundsOf(failure.instance()), it))
                                .map(it ->
                                        ReportLine.withTrace(
                                                "Also, "
                                                        + InferenceDocument.describeFailure(failure)
                                                        + ".",
                                                it))
                                .ifPresent(it -> reportLines.add(renderer.register(it))));
        if (result.outcome() instanceof InferenceOutcome.Inductive) {
            var severity = summary.conclusion().getFirst().severity();
            var text =
                    result.lemmas().isEmpty() ? "inductive in the bounds" : "inductive with lemmas";
            result.propertyNames()
                    .forEach(it -> claims.put(it, new ClaimOutcome(severity, text, List.of())));
        }
        result.brokenClaimNames()
                .forEach(it -> claims.put(it, ClaimOutcome.open("not inductive", List.of())));
        for (var failure : failures.reversed()) {
            var subject = task.subject().atBoundsOf(failure.instance());
            failure.violation()
                    .ifPresent(it ->
                            addViolation(
                                    it.property(),
                                    InferenceDocument.traceOf(failure)
                                            .map(trace -> DisplayedTrace.of(subject, trace))));
        }
        return build(
                summary,
                result.outcome() instanceof InferenceOutcome.NoInvariant,
                it -> it.withInference(result.outcome(), result.instance()));
    }

    private void addSuggestions(InductionReport report) {
        for (var check : report.consecutionResults()) {
            if (check.outcome() instanceof ObligationOutcome.Broken(var counterexample)
                    && !counterexample.suggestedLemma().isEmpty()) {
                var source = counterexample.suggestedLemma();
                var reason =
                        "Holds in the explored states, and excludes some states from which %s breaks %s."
                                .formatted(check.actionName(), check.invariantName());
                renderer.omitSuggestion(source);
                addSuggestion(
                        source,
                        commentOf(source),
                        List.of(
                                renderer.line(Style.QUIET, reason),
                                renderer.line(Style.CODE, source.strip())));
            }
        }
    }

    private static String commentOf(String source) {
        return source.lines()
                .takeWhile(it -> it.startsWith("///"))
                .map(it -> it.substring("///".length()).strip())
                .collect(Collectors.joining(" "));
    }

    private void addSuggestion(String source, String statement, List<Line> details) {
        var name = RECORD_NAME.matcher(source).results().findFirst().orElseThrow().group(1);
        // Two lemmas about different types may read alike.
        var key = source.replace(name, "").replaceAll("\\s", "");
        suggestionsByBody.putIfAbsent(
                key, new Suggestion(name, statement.isEmpty() ? name : statement, source, details));
    }

    private ProofTask.Output build(
            ReportDocument summary,
            boolean refutesInduction,
            UnaryOperator<ClaimEvidence> addEvidence) {
        var verdict = summary.conclusion().getFirst();
        if (task.method().isBounded()) {
            // The banner shows only the verdict, so that must include the doubts.
            for (var doubt : summary.conclusion().subList(1, summary.conclusion().size())) {
                var separator = verdict.text().endsWith(".") ? " " : ". ";
                verdict =
                        new Sentence(
                                verdict.severity(),
                                verdict.openingWords(),
                                verdict.text() + separator + doubt);
            }
        }
        if (refutesInduction
                && claims.values().stream().noneMatch(it -> it.severity() == Severity.BAD)) {
            verdict = Sentence.caution(verdict.openingWords(), verdict.text());
        }
        var result =
                new ProofResult(
                        task.method(),
                        task.inputs(),
                        verdict,
                        Values.concat(renderer.linesOf(summary), reportLines),
                        ImmutableMap.copyOf(claims),
                        List.copyOf(suggestionsByBody.values()),
                        suggestionWarning,
                        unsupportedLocation,
                        task.subject().commandLine(),
                        requestedNames,
                        List.copyOf(contracts),
                        success,
                        found,
                        refutesInduction);
        return new ProofTask.Output(result, renderer.allLines(), addEvidence, false);
    }
}
