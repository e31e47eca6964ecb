package dev.ironwright.operations.generate;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Doubt;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.operations.check.ModelCheck;
import dev.ironwright.operations.prove.LemmaPolicy;
import dev.ironwright.operations.status.ClaimEvidence;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.generator.Conformance;
import dev.ironwright.protocols.generator.Evidence;
import dev.ironwright.protocols.generator.GeneratedProject;
import dev.ironwright.protocols.generator.Generator;
import dev.ironwright.protocols.generator.KeptEdits;
import dev.ironwright.protocols.generator.TakenClassNames;
import dev.ironwright.protocols.generator.UpgradePreview;
import dev.ironwright.protocols.generator.cells.Target;
import dev.ironwright.protocols.generator.compile.Compiled;
import dev.ironwright.protocols.generator.compile.InMemory;
import dev.ironwright.protocols.generator.compile.MemoryLoader;
import dev.ironwright.protocols.generator.internal.ServerParameters;
import dev.ironwright.protocols.generator.internal.ServerTrial;
import dev.ironwright.protocols.generator.internal.TrialPlan;
import dev.ironwright.protocols.generator.internal.TrialRequests;
import dev.ironwright.protocols.generator.internal.coverage.BranchCoverage;
import dev.ironwright.protocols.generator.parts.ExportNames;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.prover.ProofRequest;
import dev.ironwright.reports.LocalPaths;
import dev.ironwright.reports.Sentence;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Checks a model, proves and tests its implementation, and writes the project if they agree
/// and its servers pass a brief simulation.
///
/// @param modelArgument the model as named on the command line
/// @param explicitBounds the bounds that the user set, including any set to their defaults
/// @param serverWalkCount the number of random walks with all of the servers' parameters
public record CodeGeneration(
        String modelArgument,
        Loaded loadedModel,
        ModelCheck modelCheck,
        Set<String> explicitBounds,
        Optional<Integer> serverWalkCount,
        OutputOptions outputOptions,
        ClaimOptions claimOptions) {

    private static final int WALKS_PER_CONFIGURATION = 2;

    /// Edited code is more likely to differ from the model, so it gets more walks.
    private static final int WALKS_IF_CODE_EDITED = 20;

    /// Where and how the project is written.
    ///
    /// @param keepsEditedFiles whether edited files are compared and kept
    /// @param overwritesFiles whether existing files are replaced
    /// @param commandLine the equivalent command line, for the project's README
    /// @param names the names that replace those of an earlier export to the folder
    /// @param simulatesServers whether the servers must pass a trial, which becomes a test
    public record OutputOptions(
            Path folder,
            boolean keepsEditedFiles,
            boolean overwritesFiles,
            String commandLine,
            ExportNames names,
            boolean simulatesServers) {

        /// Keeps the names of an earlier export, and simulates the servers.
        public OutputOptions(
                Path folder,
                boolean keepsEditedFiles,
                boolean overwritesFiles,
                String commandLine) {
            this(folder, keepsEditedFiles, overwritesFiles, commandLine, ExportNames.DEFAULT, true);
        }

        private ExportNames effectiveNames() {
            return names.or(RenamedExport.recordedNames(folder));
        }
    }

    /// What is known, attempted and required of the claims.
    ///
    /// @param evidence the earlier results for this version of the model
    /// @param requiresCodeProof whether code that is only tested prevents the export
    /// @param acceptedDoubts the kinds of doubt that do not fail the requirement
    public record ClaimOptions(
            ClaimEvidence evidence,
            Optional<ProofRequest> proof,
            LemmaPolicy lemmaPolicy,
            Verification.Requirement requirement,
            boolean requiresCodeProof,
            Set<Doubt.Kind> acceptedDoubts) {

        public static ClaimOptions of(ClaimEvidence evidence) {
            return new ClaimOptions(
                    evidence,
                    Optional.empty(),
                    LemmaPolicy.DECLARED,
                    Verification.Requirement.NONE,
                    false,
                    Set.of());
        }
    }

    /// A project that awaits its tests, whose results its README will report.
    ///
    /// @param serverSettings the parameters with which the edited project's servers start
    private record Draft(
            GeneratedProject project,
            KeptEdits edits,
            Map<String, String> serverSettings,
            VerificationReadme readme) {}

    /// Runs the workflow.
    ///
    /// @param listener receives the progress of the model check
    /// @param control cancels the workflow before anything is written
    public GenerationResult run(Control control, Progress.Listener listener) {
        return run(control, listener, _ -> {});
    }

    /// Like the other overload, but also reports the progress of the proof.
    public GenerationResult run(
            Control control, Progress.Listener listener, Consumer<String> proofProgress) {
        var instance = modelCheck.instance();
        var generated = Generator.generateWithProof(loadedModel, outputOptions.effectiveNames());
        var takenNames = takenNames();
        var configured =
                ServerParameters.withDefaults(
                        takenNames.avoidIn(generated.project()),
                        ServerDefaults.serverDefaults(loadedModel, instance, explicitBounds));
        var upgrade = new UpgradePreview(outputOptions.folder, loadedModel, configured);
        var project = upgrade.project();
        var edits =
                outputOptions.keepsEditedFiles
                        ? KeptEdits.in(
                                outputOptions.folder,
                                complete(project, ClaimEvidence.NONE, Optional.empty()))
                        : KeptEdits.NONE;
        upgrade.requireMatchingCodec(edits);
        var search =
                new ModelCheck(instance, modelCheck.searchPlan().withAllCells())
                        .runAndAdvise(control, listener);
        var report = search.report();
        var document = new GenerationDocument(report, edits);
        takenNames.replacements().forEach(document::addRenamedClass);
        generated.warnings().forEach(it -> document.addNote(Sentence.caution("Warning: ", it)));
        if (report.verdict() instanceof Verdict.Failed(var error, var _)) {
            return document.modelErrorResult(error, loadedModel.sources());
        }
        var evidence =
                new ExportProof(loadedModel, claimOptions, control, proofProgress, document)
                        .attempt(claimOptions.evidence.withSearch(search));
        var code = CodeVerdict.of(loadedModel.model(), generated, project, edits.files(), control);
        if (control.stopped()) {
            return document.cancelledResult();
        }
        var settings = ServerParameters.startValuesOf(edits.files().in(project));
        var coverage =
                new ServerCoverage(loadedModel, instance, project, edits.files(), code, settings);
        var verification =
                Verification.of(loadedModel, search, evidence, coverage, new OutdatedEdits(edits));
        document.addVerification(verification, evidence);
        var shortfalls =
                verification.shortfalls(claimOptions.requirement, claimOptions.acceptedDoubts);
        if (!shortfalls.isEmpty()) {
            return document.unverifiedResult(shortfalls);
        }
        document.addUpgrade(upgrade);
        var sections = generated.readme().renamed(takenNames::renameIn);
        var readme = VerificationReadme.of(sections, verification, loadedModel, evidence);
        return compareAndWrite(
                new Draft(project, edits, settings, readme), report, document, control);
    }

    private Optional<TrialReport> tryServers(
            GeneratedProject project, Report report, boolean isViolated) {
        if (project.server().isEmpty()) {
            return Optional.empty();
        }
        var instance = report.instance();
        var trial =
                ServerTrial.of(project, instance, report.cells(), outputOptions.simulatesServers);
        var unsentRequests = TrialRequests.unsentTypes(instance, report.cells());
        return Optional.of(new TrialReport(trial, instance.setup(), isViolated, unsentRequests));
    }

    /// Adds the runtime, the model and the simulation test.
    ///
    /// @param trial empty before the trial, when only the test's path matters
    private GeneratedProject complete(
            GeneratedProject project, ClaimEvidence claims, Optional<TrialReport> trial) {
        var withRuntime =
                outputOptions.keepsEditedFiles
                        ? project.withRuntimeKeepingEditsIn(outputOptions.folder)
                        : project.withRuntime();
        var result = new ModelSourceCopy(loadedModel, claims).addTo(withRuntime);
        if (trial.isPresent()) {
            result = trial.get().testFile(project).map(result::withFile).orElse(result);
        } else if (project.server().isPresent() && outputOptions.simulatesServers) {
            result = result.withFile(TrialPlan.EMPTY.testFile(project.server().get(), false));
        }
        return takenNames().avoidIn(result).withoutOwnGitignoreOf(outputOptions.folder);
    }

    private TakenClassNames takenNames() {
        return new TakenClassNames(outputOptions.folder, loadedModel.model().type());
    }

    private GenerationResult compareAndWrite(
            Draft draft, Report report, GenerationDocument document, Control control) {
        var project = draft.project;
        var editedFiles = draft.edits.files();
        var projectWithEdits = editedFiles.in(project);
        var serverSettings = draft.serverSettings;
        var stepCollector = new ConformanceStepCollector(report, serverSettings, control);
        stepCollector.sampleConfigurations(
                modelArgument,
                editedFiles.isEmpty() ? WALKS_PER_CONFIGURATION : WALKS_IF_CODE_EDITED);
        if (serverWalkCount.isPresent()
                && stepCollector.walkWithServerSettings(serverWalkCount.get())
                        instanceof Verdict.Failed(var error, var _)) {
            return document.modelErrorResult(error, loadedModel.sources());
        }
        var compilation = InMemory.compile(projectWithEdits.sources());
        if (!compilation.errors().isEmpty()) {
            return control.stopped()
                    ? document.cancelledResult()
                    : document.uncompilableResult(
                            Values.map(compilation.errors(), Compiled.Fault::toString));
        }
        var branches =
                new BranchCoverage(
                        projectWithEdits,
                        compilation.classes(),
                        loadedModel.model().type().getClassLoader());
        boolean isEdited = document.code().isEdited();
        var conformance =
                Conformance.check(
                        loadedModel, branches.target(), stepCollector.collectedSteps(), isEdited);
        var samples =
                new SampledComparison(report, loadedModel.sources(), branches, isEdited, control);
        if (conformance.passed()) {
            var difference = samples.run(project.server().map(_ -> serverSettings));
            difference.ifPresent(document::addSampledDifference);
            conformance = difference.map(ComparingWalker.Result::conformance).orElse(conformance);
        }
        if (control.stopped()) {
            return document.cancelledResult();
        }
        stepCollector.samplingNotes(samples.enabledActions()).forEach(document::addNote);
        if (conformance instanceof Conformance.Different mismatches) {
            return document.mismatchResult(mismatches, ConstantComparisons.describe(loadedModel));
        }
        var rejection = rejectUnprovedCode(project, projectWithEdits, report, document, control);
        if (rejection.isPresent()) {
            return rejection.get();
        }
        var counts = ((Conformance.Same) conformance).counts();
        var coverage = samples.coverage();
        document.addCoverage(coverage, draft.readme.reportFile());
        return tryAndWrite(draft, coverage, report, counts, document, control);
    }

    /// Rejects an edit that is refuted, and code that lacks a required proof.
    private Optional<GenerationResult> rejectUnprovedCode(
            GeneratedProject project,
            GeneratedProject projectWithEdits,
            Report report,
            GenerationDocument document,
            Control control) {
        var code = document.code();
        if (code.isEdited() && !code.proof().unproved().isEmpty()) {
            var difference =
                    new EditRefutation(
                                    modelCheck.instance(),
                                    compiled(projectWithEdits),
                                    compiled(project),
                                    control)
                            .search(code.proof(), report.cells());
            if (difference.isPresent()) {
                return Optional.of(document.refutedResult(difference.get()));
            }
        }
        document.addCodeProof();
        return claimOptions.requiresCodeProof && !code.isComplete()
                ? Optional.of(document.unprovedCodeResult())
                : Optional.empty();
    }

    private Target compiled(GeneratedProject project) {
        var classes = InMemory.compile(project.sources()).classes();
        return project.conformanceTarget(
                new MemoryLoader(classes, loadedModel.model().type().getClassLoader()));
    }

    private GenerationResult tryAndWrite(
            Draft draft,
            ComparisonCoverage coverage,
            Report report,
            Conformance.Counts comparisonCounts,
            GenerationDocument document,
            Control control) {
        var project = draft.project;
        var edits = draft.edits;
        var trial = tryServers(edits.files().in(project), report, document.isViolated());
        trial.ifPresent(document::addTrial);
        var failure = trial.flatMap(TrialReport::blockingFailure);
        if (failure.isPresent() || control.stopped()) {
            return failure.map(document::failedServersResult).orElseGet(document::cancelledResult);
        }
        var check = evidenceFrom(report, document.verdictLabel(), comparisonCounts.cells());
        var reported =
                draft.readme.addTo(project, check, coverage, trial, new OutdatedEdits(edits));
        var fullProject = complete(reported, document.evidence(), trial);
        writeProject(fullProject, edits, document);
        if (project.server().isPresent()) {
            // The servers have the model's own network, even if the check used another.
            document.addServerLimits(
                    new ServerLimits(loadedModel.model().within(Map.of(), Optional.empty()))
                            .describe());
        }
        boolean hasClients = report.instance().setup().serves();
        project.missingServerNotice()
                .ifPresent(notice -> document.addMissingServerNotice(notice, hasClients));
        return document.writtenResult(
                comparisonCounts,
                GenerationResult.WrittenProject.of(fullProject, outputOptions.folder));
    }

    private Evidence evidenceFrom(Report report, String verdictLabel, long comparedStepCount) {
        return new Evidence(
                LocalPaths.removeFromCommands(outputOptions.commandLine),
                ServerDefaults.checkedSettings(modelCheck.instance()),
                verdictLabel,
                report.census().distinct(),
                comparedStepCount);
    }

    private void writeProject(
            GeneratedProject project, KeptEdits edits, GenerationDocument document) {
        RenamedExport.warnings(
                        outputOptions.folder,
                        project,
                        outputOptions.effectiveNames(),
                        edits.files())
                .forEach(text -> document.addNote(Sentence.caution("Warning: ", text)));
        if (outputOptions.overwritesFiles) {
            project.replaceIn(outputOptions.folder);
        } else {
            project.writeTo(outputOptions.folder, edits.files());
            for (var path : edits.files().paths()) {
                if (path.startsWith(ModelSourceCopy.FOLDER)) {
                    document.addNote(
                            Sentence.caution(
                                    "Warning: ",
                                    path
                                            + " was edited, so it differs from the checked model."
                                            + " Delete it and generate again."));
                }
            }
        }
    }
}
