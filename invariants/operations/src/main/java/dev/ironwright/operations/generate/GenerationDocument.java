package dev.ironwright.operations.generate;

import static dev.ironwright.reports.TextFormat.formatCount;

import com.google.common.collect.Multimaps;

import dev.ironwright.explorer.Doubt;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.operations.check.SearchStatistics;
import dev.ironwright.operations.generate.GenerationResult.Status;
import dev.ironwright.operations.generate.GenerationResult.WrittenProject;
import dev.ironwright.operations.prove.ContractsSection;
import dev.ironwright.operations.prove.ProofDocument;
import dev.ironwright.operations.status.ClaimEvidence;
import dev.ironwright.operations.status.ClaimVerdict;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.generator.Conformance;
import dev.ironwright.protocols.generator.HandWritten;
import dev.ironwright.protocols.generator.KeptEdits;
import dev.ironwright.protocols.generator.UpgradePreview;
import dev.ironwright.protocols.generator.cells.Comparison;
import dev.ironwright.protocols.generator.internal.ServerTrial;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.prover.ContractUse;
import dev.ironwright.prover.ProofOutcome;
import dev.ironwright.reports.Sentence;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.VerdictSentence;
import dev.ironwright.reports.document.DocumentBlock;
import dev.ironwright.reports.document.DocumentBuilder;
import dev.ironwright.reports.document.ReportDocument;
import dev.ironwright.reports.document.TitledTrace;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// Builds the report of code generation: the model's verdict, and whether the code matches it.
final class GenerationDocument {

    private final DocumentBuilder out = new DocumentBuilder();
    private final List<Sentence> warnings = new ArrayList<>();
    private final Report report;
    private final HandWritten editedFiles;
    private final Optional<TitledTrace> counterexample;
    private Verdict verdict;
    private Optional<ProofOutcome> failedProof = Optional.empty();
    private Optional<Sentence> missingServer = Optional.empty();
    private Optional<WrittenProject> writtenProject = Optional.empty();
    private Optional<Verification> verification = Optional.empty();
    private Optional<ServerTrial> trial = Optional.empty();
    private ClaimEvidence evidence = ClaimEvidence.NONE;
    private String reportFile = "README.md";
    private List<String> upgradeEffects = List.of();
    private Optional<ComparisonCoverage> coverage = Optional.empty();
    private Optional<GenerationResult.SampledDifference> sampledDifference = Optional.empty();
    private Optional<Comparison.Difference> refutation = Optional.empty();

    GenerationDocument(Report report, KeptEdits edits) {
        this.report = report;
        verdict = report.verdict();
        editedFiles = edits.files();
        new OutdatedEdits(edits)
                .warnings()
                .forEach(it -> warnings.add(Sentence.caution("Warning: ", it)));
        counterexample = TitledTrace.of(report.instance(), report.verdict());
        SearchStatistics.addStatistics(report, out);
    }

    void addNote(Sentence note) {
        if (note.severity() == Severity.CAUTION) {
            warnings.add(note);
        } else {
            out.addText(note.toString());
        }
    }

    void addUpgrade(UpgradePreview upgrade) {
        upgradeEffects = upgrade.effects();
        upgrade.warnings().forEach(text -> warnings.add(Sentence.caution("Warning: ", text)));
    }

    void addServerLimits(List<String> limits) {
        out.addText("The servers cannot:");
        limits.forEach(out::addDetail);
    }

    void addRenamedClass(String usualName, String name) {
        out.addText("renamed: the generated %s is %s in this project".formatted(usualName, name));
    }

    ClaimEvidence evidence() {
        return evidence;
    }

    void addProof(ProofDocument attempt) {
        if (attempt.restsOnFoundLemmas()) {
            out.addText(
                    "found %s for the project's copy of the model; to skip this search, run prove --save-lemmas"
                            .formatted(formatCount(attempt.inferredLemmas().size(), "lemma")));
        }
        if (!attempt.proofReport().isProved()) {
            failedProof = failedProof.or(() -> Optional.of(attempt.proofReport().outcome()));
            warnings.add(
                    Sentence.caution(
                            "Not proved: ",
                            attempt.verdictSentence().text() + " Run prove for details."));
        }
    }

    void addImpossibleProof() {
        warnings.add(Sentence.caution("Not proved: ", "the model has no safety claims."));
        failedProof =
                Optional.of(
                        new ProofOutcome.Unsupported(
                                "a model without safety claims", "", 0, Optional.empty()));
    }

    /// Makes a failure the verdict, unless an earlier one is.
    void addFailure(Verdict failure) {
        assert GenerationResult.isFailure(failure);
        if (!GenerationResult.isFailure(verdict)) {
            verdict = failure;
        }
    }

    void addVerification(Verification claims, ClaimEvidence allEvidence) {
        verification = Optional.of(claims);
        evidence = allEvidence;
        // An exception in one of the prover's samples has no search, and hence no verdict yet.
        var site = Mistake.Site.of(report.instance().model().type());
        evidence.modelError()
                .map(it -> new Mistake(Mistake.Kind.STEP_THREW, site, it, ""))
                .ifPresent(it -> addFailure(new Verdict.Failed(it, Optional.empty())));
        claims.warnings().forEach(text -> warnings.add(Sentence.caution("Warning: ", text)));
        Multimaps.index(claims.claims(), it -> it.status().verdict().label())
                .asMap()
                .forEach((label, group) ->
                        out.addItems(
                                label,
                                group.stream().map(Verification.VerifiedClaim::name).toList()));
        out.addItems(
                "tested contracts",
                claims.contracts().stream()
                        .filter(it -> !it.isProved())
                        .map(ContractUse::name)
                        .toList());
        if (claims.exemptClaimCount() > 0) {
            var others = formatCount(claims.exemptClaimCount(), "safety claim");
            addNote(Sentence.caution("Not proved: ", others + " outside the model's @Theorem."));
        }
    }

    CodeVerdict code() {
        return verification.orElseThrow().code();
    }

    void addCodeProof() {
        code().addTo(out);
    }

    GenerationResult unprovedCodeResult() {
        verification.orElseThrow().doubts().stream()
                .filter(it -> it.kind() == Doubt.Kind.TESTED_CODE)
                .forEach(it -> out.addText(Severity.BAD, 1, it.text()));
        out.addText(verdictSentence().toString());
        return buildResult(
                Status.UNVERIFIED,
                Sentence.bad(
                        "Not exported: ",
                        "the code passes its tests, but does not meet --require-code-proof; nothing"
                                + " was written."));
    }

    GenerationResult refutedResult(Comparison.Difference difference) {
        refutation = Optional.of(difference);
        code().proof().unproved().stream()
                .limit(1)
                .forEach(it -> out.addText("Not proved: " + it.describeGap() + "."));
        differences()
                .addMismatches(
                        List.of(
                                new Conformance.Mismatch(
                                        difference.where(),
                                        difference.expected(),
                                        difference.got())));
        out.addText(
                "If no execution has these inputs, add an invariant about one host or packet that"
                        + " excludes them.");
        return rejectedResult(
                "Refuted: ",
                "the edited code and the model were both run on this step, and differ; ");
    }

    /// Returns the verdict of the search for the README. It is `holds` only if nothing else is known.
    String verdictLabel() {
        boolean isQualified =
                report.verdict() instanceof Verdict.Holds
                        && verdictSentence().severity() != Severity.GOOD;
        return isQualified ? "search complete" : report.verdict().label();
    }

    boolean isViolated() {
        return verdictSentence().severity() == Severity.BAD;
    }

    private Sentence verdictSentence() {
        return evidence.qualify(new VerdictSentence(report).fullSentence(), report.instance())
                .weakenedBy(verification.map(Verification::claimDoubts).orElse(List.of()));
    }

    /// Returns a verdict for each proof of claims that are not known to be violated.
    private List<Sentence> proofSentences() {
        var proved =
                Values.filter(
                        verification.orElseThrow().claims(),
                        it -> it.status().verdict().isProved());
        return Multimaps.index(
                        proved,
                        it ->
                                List.of(
                                        it.status().verdict(),
                                        it.status().scope(),
                                        it.qualification()))
                .asMap()
                .values()
                .stream()
                .sorted(Comparator.comparing(group -> group.iterator().next().status().verdict()))
                .map(group -> proofSentence(List.copyOf(group), group.size() == proved.size()))
                .toList();
    }

    /// @param group claims with the same scope and coverage
    private Sentence proofSentence(List<Verification.VerifiedClaim> group, boolean isOnlyGroup) {
        var first = group.getFirst();
        var names = Values.map(group, Verification.VerifiedClaim::name);
        var subject =
                isOnlyGroup ? formatCount(names.size(), "claim") : TextFormat.joinWithAnd(names);
        var result = subject + ", in all executions " + first.status().scope();
        var coverage =
                first.coversServers()
                        ? "covers the servers' settings"
                        : "does not cover the servers";
        var tested =
                names.stream()
                        .flatMap(name ->
                                Objects.requireNonNull(evidence.proofs().get(name))
                                        .report()
                                        .testedContractsOf(name)
                                        .stream())
                        .map(ContractUse::name)
                        .distinct()
                        .toList();
        return new Sentence(
                first.coversServers() && tested.isEmpty() ? Severity.GOOD : Severity.CAUTION,
                "Proved" + ContractsSection.qualifier(tested.size()) + ": ",
                "%s, under the assumptions in %s. This %s%s."
                        .formatted(result.strip(), reportFile, coverage, first.qualification()));
    }

    GenerationResult unverifiedResult(List<String> shortfalls) {
        shortfalls.forEach(text -> out.addText(Severity.BAD, 1, text));
        out.addText(verdictSentence().toString());
        return buildResult(
                Status.UNVERIFIED,
                Sentence.bad(
                        "Not exported: ",
                        "the claims do not meet --require; nothing was written."));
    }

    void addCoverage(ComparisonCoverage reached, String claimsFile) {
        reportFile = claimsFile;
        coverage = Optional.of(reached);
        reached.addTo(out, reportFile);
    }

    void addSampledDifference(ComparingWalker.Result sample) {
        var mismatch = ((Conformance.Different) sample.conformance()).first().getFirst();
        var difference =
                new GenerationResult.SampledDifference(
                        sample.instance(),
                        sample.trace(),
                        mismatch.where(),
                        mismatch.expected(),
                        mismatch.got());
        sampledDifference = Optional.of(difference);
        difference.addTo(out);
    }

    void addTrial(TrialReport trialReport) {
        trial = Optional.of(trialReport.trial());
        trialReport.notes().forEach(this::addNote);
    }

    GenerationResult failedServersResult(String failure) {
        out.addText(verdictSentence().toString());
        out.addText(Severity.BAD, 1, "In the simulation: " + failure);
        return buildResult(
                Status.SERVERS_FAILED,
                Sentence.bad(
                        "Servers fail: ",
                        "a simulated server stopped or an action threw; nothing was written."
                                + " Servers ignore the search's constraints, and have real clients"
                                + " and clocks. Correct the model, or export it with generate"
                                + " --no-simulation."));
    }

    /// @param hasClients whether the model declares clients, which are useless without a server
    void addMissingServerNotice(String notice, boolean hasClients) {
        if (hasClients) {
            missingServer = Optional.of(Sentence.caution("Warning: ", notice));
        } else {
            out.addText(Severity.CAUTION, 1, notice);
        }
    }

    GenerationResult writtenResult(Conformance.Counts comparisonCounts, WrittenProject project) {
        var settingDifferences = verification.orElseThrow().uncheckedSettings();
        var verdictSentence = verdictSentence();
        writtenProject = Optional.of(project);
        if (!settingDifferences.isEmpty()) {
            out.addText(
                    Severity.CAUTION,
                    1,
                    "Not checked: the bounded search did not use these server settings:");
            settingDifferences.forEach(out::addDetail);
        } else {
            addSearchGaps();
        }
        out.addText(
                "%s in %s"
                        .formatted(
                                formatCount(project.filePaths().size(), "file"), project.folder()));
        if (!editedFiles.isEmpty()) {
            out.addText("Edited files that were kept:");
            editedFiles.paths().forEach(out::addCode);
        }
        if (!upgradeEffects.isEmpty()) {
            out.addText("Upgrade from the earlier export in this folder:");
            upgradeEffects.forEach(out::addDetail);
        }
        if (editedFiles.changed().containsKey("README.md")) {
            warnings.add(
                    Sentence.caution(
                            "Warning: ",
                            "README.md was edited, so the status of its claims was not updated."));
        }
        boolean isViolated = isViolated();
        var text =
                "all %s, %s and %s agree with the model."
                        .formatted(
                                formatCount(comparisonCounts.cells(), "host step"),
                                formatCount(comparisonCounts.starts(), "initial host state"),
                                formatCount(comparisonCounts.messages(), "message"));
        boolean checkFails = new VerdictSentence(report).fullSentence().severity() == Severity.BAD;
        var failure = checkFails ? "fails its check" : "has a known failure";
        var remedy =
                isViolated ? " The model " + failure + ": fix it before you deploy this code." : "";
        var match =
                new Sentence(
                        isViolated ? Severity.CAUTION : verdictSentence.severity(),
                        "Code matches: ",
                        text + remedy);
        return buildResult(
                Status.WRITTEN, conclusion(match, verdictSentence).toArray(Sentence[]::new));
    }

    private List<Sentence> conclusion(Sentence match, Sentence verdictSentence) {
        boolean isViolated = isViolated();
        var sentences = new ArrayList<>(List.of(match));
        if (isViolated) {
            missingServer.ifPresent(sentences::add);
        } else {
            sentences.add(verdictSentence);
        }
        sentences.addAll(proofSentences());
        if (failedProof.isPresent() && !isViolated) {
            sentences.add(
                    Sentence.caution(
                            "Not proved: ", "the requested proof failed, for the reason above."));
        }
        var summary = verification.orElseThrow().summary();
        boolean isQualified = sentences.stream().anyMatch(it -> it.severity() != Severity.GOOD);
        sentences.add(
                isQualified ? Sentence.caution(summary.openingWords(), summary.text()) : summary);
        if (!isViolated) {
            missingServer.ifPresent(sentences::add);
        }
        var conclusion =
                new ReportDocument(List.of(), List.of(), sentences)
                        .withDoubts(verification.orElseThrow().doubts())
                        .conclusion();
        // A failure stays last, where both front ends show the verdict.
        return isViolated ? Values.append(conclusion, verdictSentence) : conclusion;
    }

    private DifferenceSection differences() {
        return new DifferenceSection(out, editedFiles);
    }

    private void addSearchGaps() {
        verification.orElseThrow().claims().stream()
                .filter(it -> it.status().verdict() == ClaimVerdict.HOLDS)
                .flatMap(it -> it.serverGap().stream())
                .distinct()
                .forEach(gap ->
                        out.addText(
                                Severity.CAUTION, 1, "Not checked for the servers: " + gap + "."));
    }

    /// @param constantComparisons the places where the model applies `==` or `!=` to a constant
    GenerationResult mismatchResult(
            Conformance.Different mismatches, List<String> constantComparisons) {
        differences().addMismatches(mismatches.first());
        if (!constantComparisons.isEmpty()) {
            out.addText(
                    "Possible cause: == and != compare a constant by identity in the model, but by"
                        + " value in generated code, because messages and snapshots copy it. Use"
                        + " equals, or give the constant a value that no other object has:");
            constantComparisons.forEach(out::addDetail);
        }
        return rejectedResult(
                "Different: ",
                "the code and the model disagree on %s in %s; "
                        .formatted(
                                formatCount(mismatches.differing(), "result"),
                                formatCount(mismatches.counts().cells(), "host step")));
    }

    GenerationResult uncompilableResult(List<String> compileErrors) {
        compileErrors.forEach(out::addCode);
        differences().addEditedSources();
        return rejectedResult(
                "Does not compile: ",
                editedFiles.isEmpty() ? "this is a bug in the generator; " : "");
    }

    GenerationResult cancelledResult() {
        return buildResult(
                Status.CANCELLED, Sentence.caution("Cancelled: ", "nothing was written."));
    }

    GenerationResult modelErrorResult(Mistake error, Sources sources) {
        addFailure(new Verdict.Failed(error, Optional.empty()));
        out.addGap();
        out.add(new DocumentBlock.ModelError(error, sources));
        return buildResult(Status.MODEL_FAILED, Sentence.bad("Error: ", error.what() + "."));
    }

    /// Builds the result for generated code that does not compile or does not behave like the
    /// model. The model checker's verdict goes in the body of the report, so that a report of
    /// failure does not end with "Holds".
    private GenerationResult rejectedResult(String headline, String cause) {
        out.addText(verdictSentence().toString());
        return buildResult(
                Status.DIFFERENT, Sentence.bad(headline, cause + "nothing was written."));
    }

    private GenerationResult buildResult(Status status, Sentence... conclusion) {
        return new GenerationResult(
                status,
                new ReportDocument(out.build().body(), warnings, List.of(conclusion)),
                verdict,
                failedProof,
                counterexample,
                writtenProject,
                verification,
                trial,
                evidence,
                upgradeEffects,
                coverage,
                sampledDifference,
                refutation);
    }
}
