package dev.ironwright.workbench.sampling;

import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.liveness.Stall;
import dev.ironwright.invariants.reduction.LiptonReduction;
import dev.ironwright.invariants.reduction.RandomIoInterleaver;
import dev.ironwright.invariants.reduction.ReductionObligation;
import dev.ironwright.operations.estimate.EstimateDocument;
import dev.ironwright.operations.estimate.StateSpaceEstimation;
import dev.ironwright.operations.mutate.MutationDocument;
import dev.ironwright.operations.mutate.MutationTesting;
import dev.ironwright.operations.simulate.SimulationDocument;
import dev.ironwright.operations.simulate.SimulationOptions;
import dev.ironwright.operations.simulate.SimulationRequest;
import dev.ironwright.operations.simulate.SimulationResult;
import dev.ironwright.operations.status.ClaimEvidence;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.document.StallWriter;
import dev.ironwright.reports.mutation.MutantTrial;
import dev.ironwright.reports.text.AnsiStyle;
import dev.ironwright.reports.text.LiptonReductionText;
import dev.ironwright.workbench.claims.ReportLine;
import dev.ironwright.workbench.claims.ReportLine.Style;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.run.ViolatedClaim;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.beans.property.ReadOnlyListProperty;
import javafx.beans.property.ReadOnlyListWrapper;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Runs size estimation, simulation, mutation testing, code generation and trace reduction in
/// the background, each with its own view model.
public final class BackgroundAnalyses {

    private final AnalysisViewModel sizeEstimation;
    private final AnalysisViewModel simulation;
    private final AnalysisViewModel mutationTesting;
    private final CodeExportViewModel codeExport;
    private final AnalysisViewModel traceReduction;
    private final Threads threads;
    private final Consumer<DisplayedTrace> counterexampleSink;
    private final BiConsumer<Loaded, UnaryOperator<ClaimEvidence>> evidenceSink;
    private final ReadOnlyListWrapper<MutantTrial> mutantResults =
            new ReadOnlyListWrapper<>(FXCollections.observableArrayList());
    private final SimulationFormViewModel simulationForm =
            new SimulationFormViewModel(() -> new SplittableRandom().nextLong(Integer.MAX_VALUE));

    /// @param evidenceSink receives the violations that an analysis finds in a model
    /// @param counterexampleSink receives the counterexample of a simulation
    public BackgroundAnalyses(
            Threads threads,
            BiConsumer<Loaded, UnaryOperator<ClaimEvidence>> evidenceSink,
            Consumer<DisplayedTrace> counterexampleSink) {
        this.counterexampleSink = counterexampleSink;
        this.evidenceSink = evidenceSink;
        this.threads = threads;
        sizeEstimation = new AnalysisViewModel(threads);
        simulation = new AnalysisViewModel(threads);
        mutationTesting = new AnalysisViewModel(threads);
        codeExport = new CodeExportViewModel(threads, evidenceSink);
        traceReduction = new AnalysisViewModel(threads);
    }

    public AnalysisViewModel mutationTesting() {
        return mutationTesting;
    }

    /// The mutants tested so far by the latest mutation run.
    public ReadOnlyListProperty<MutantTrial> mutantResults() {
        return mutantResults.getReadOnlyProperty();
    }

    public AnalysisViewModel codeGeneration() {
        return codeExport.analysis();
    }

    public CodeExportViewModel codeExport() {
        return codeExport;
    }

    public AnalysisViewModel traceReduction() {
        return traceReduction;
    }

    public AnalysisViewModel sizeEstimation() {
        return sizeEstimation;
    }

    public AnalysisViewModel simulation() {
        return simulation;
    }

    public SimulationFormViewModel simulationForm() {
        return simulationForm;
    }

    /// Discards all reports and running analyses, when another model is opened.
    public void clear() {
        sizeEstimation.clear();
        simulation.clear();
        mutationTesting.clear();
        mutantResults.set(FXCollections.observableArrayList());
        codeExport.clear();
        traceReduction.clear();
    }

    /// Marks the reports as outdated, after a change to the model or its settings.
    public void markOutdated() {
        List.of(sizeEstimation, simulation, mutationTesting, codeExport.analysis(), traceReduction)
                .forEach(AnalysisViewModel::markOutdated);
        codeExport.dismissBanner();
    }

    /// Starts mutation testing.
    ///
    /// @param commandLine the equivalent command line
    public void startMutationTesting(ConfiguredModel configuredModel, String commandLine) {
        if (mutationTesting.isBusy().get()) {
            return;
        }
        // Each run has its own list, so that late results of a dropped run are not shown.
        ObservableList<MutantTrial> testedMutants = FXCollections.observableArrayList();
        mutantResults.set(testedMutants);
        Consumer<MutantTrial> addTestedMutant =
                mutantResult -> threads.fxExecutor().execute(() -> testedMutants.add(mutantResult));
        var request =
                new MutationTesting(
                        configuredModel.loadedModel(),
                        configuredModel.instance(),
                        configuredModel.searchPlan().deadlock());
        mutationTesting.startAnalysis(
                "Checking the original model",
                (jobControl, onProgress) -> {
                    var mutationResult =
                            request.run(
                                    jobControl,
                                    stateCountListener(onProgress),
                                    onProgress,
                                    addTestedMutant);
                    var document =
                            new MutationDocument(
                                    mutationResult, configuredModel.loadedModel().sources());
                    return ReportLine.of(configuredModel, document.summaryReport(), commandLine);
                });
    }

    /// Randomly interleaves an execution's sends and receives, and reduces them to atomic
    /// steps.
    public void startTraceReduction(ConfiguredModel configuredModel, Trace trace) {
        long seed = new SplittableRandom().nextLong(Integer.MAX_VALUE);
        traceReduction.startAnalysis(
                "Reducing", (_, _) -> AtomicStepsReport.buildReport(configuredModel, trace, seed));
    }

    /// Estimates the state space, searching for the form's time limit or else ten seconds.
    ///
    /// @param commandLineBuilder builds the equivalent command line from additional options
    public void startSizeEstimation(
            ConfiguredModel configuredModel,
            Function<Map<String, String>, String> commandLineBuilder) {
        var request =
                new StateSpaceEstimation(
                        configuredModel.instance(), configuredModel.searchPlan(), false);
        var timeLimit = request.searchPlan().maxTime();
        var commandLine =
                commandLineBuilder.apply(
                        timeLimit.equals(configuredModel.searchPlan().maxTime())
                                ? Map.of("--max-time", timeLimit.toMillis() + "ms")
                                : Map.of());
        sizeEstimation.startAnalysis(
                "Searching for "
                        + TextFormat.formatDuration(timeLimit)
                        + ", then with smaller bounds",
                (jobControl, onProgress) -> {
                    var sizeEstimate = request.run(jobControl, stateCountListener(onProgress));
                    return ReportLine.of(
                            configuredModel,
                            new EstimateDocument(sizeEstimate).fullReport(),
                            commandLine);
                });
    }

    static Progress.Listener stateCountListener(Consumer<String> onProgress) {
        return BackgroundJob.snapshotListener(event ->
                onProgress.accept(
                        "Searching: "
                                + TextFormat.formatCount(event.census().distinct(), "state")));
    }

    /// Starts random simulation with the form's options.
    ///
    /// @param commandLineBuilder builds the equivalent command line from additional options
    /// @throws IllegalArgumentException if a number in the form is invalid
    public void startSimulation(
            ConfiguredModel configuredModel,
            Function<Map<String, String>, String> commandLineBuilder) {
        long seed = simulationForm.nextSeed();
        var flags =
                simulationForm.commandLineOptions(seed, configuredModel.searchPlan().deadlock());
        var options = SimulationOptions.parse(seed, flags);
        var simulatedModel =
                new ConfiguredModel(
                        configuredModel.modelNameOrPath(),
                        configuredModel.loadedModel(),
                        configuredModel.instance(),
                        configuredModel.searchPlan(),
                        commandLineBuilder.apply(flags));
        var request = new SimulationRequest(configuredModel.instance(), options, Optional.empty());
        simulation.startAnalysis(
                "Simulating",
                (jobControl, onProgress) -> {
                    var simulationResult =
                            request.search(
                                    jobControl,
                                    progressText -> onProgress.accept(progressText.get()),
                                    it ->
                                            simulation.postFinding(
                                                    jobControl, suspicionLine(simulatedModel, it)));
                    reportViolation(simulatedModel, simulationResult);
                    var document =
                            new SimulationDocument(
                                    configuredModel.instance(),
                                    configuredModel.loadedModel().sources(),
                                    simulationResult);
                    return ReportLine.of(
                            simulatedModel, document.fullReport(), simulatedModel.commandLine());
                });
    }

    private static ReportLine suspicionLine(ConfiguredModel subject, Stall stall) {
        return new ReportLine(
                ReportLine.Style.CAUTION,
                StallWriter.suspicion(subject.instance(), stall).toString(),
                Optional.of(DisplayedTrace.of(subject, stall)),
                Optional.empty());
    }

    private void reportViolation(ConfiguredModel subject, SimulationResult result) {
        var verdict = result.walks().verdict();
        var trace = DisplayedTrace.of(subject, verdict, result.stalls());
        threads.fxExecutor()
                .execute(() -> {
                    trace.ifPresent(counterexampleSink);
                    ViolatedClaim.of(subject, verdict).ifPresent(this::addEvidence);
                });
    }

    private void addEvidence(ViolatedClaim claim) {
        var subject = claim.configuredModel();
        evidenceSink.accept(
                subject.loadedModel(),
                it -> it.withViolation(claim.claimName(), subject.instance()));
    }

    /// Reports whether a random interleaving of a trace's sends and receives reduces to atomic
    /// steps.
    private static final class AtomicStepsReport {

        private AtomicStepsReport() {}

        static List<ReportLine> buildReport(
                ConfiguredModel configuredModel, Trace trace, long seed) {
            var network = configuredModel.instance().setup().network();
            var unsupportedReason = RandomIoInterleaver.unsupportedReason(trace, network);
            if (unsupportedReason.isPresent()) {
                return List.of(
                        ReportLine.of(
                                Style.CAUTION,
                                "This trace cannot be reduced to atomic steps: "
                                        + unsupportedReason.get()),
                        ReportLine.of(
                                Style.TEXT,
                                "Reduction requires hosts that communicate only by messages."));
            }
            var interleavedEvents =
                    RandomIoInterleaver.interleave(trace, network, new SplittableRandom(seed));
            var formatter = new LiptonReductionText(AnsiStyle.NONE);
            var obligationViolation = ReductionObligation.findViolation(interleavedEvents);
            if (obligationViolation.isPresent()) {
                return toReportLines(
                        ReportLine.of(Style.BAD, "The trace is not reducible"),
                        formatter.formatLines(obligationViolation.get()));
            }
            var reduction = LiptonReduction.reduce(interleavedEvents);
            return toReportLines(
                    ReportLine.of(
                            Style.GOOD, formatter.summarySentence(interleavedEvents, reduction)),
                    formatter.formatLines(interleavedEvents, reduction));
        }

        private static List<ReportLine> toReportLines(ReportLine headline, List<String> textLines) {
            var reportLines = new ArrayList<ReportLine>();
            reportLines.add(headline);
            for (var line : textLines) {
                if (!line.isBlank()) {
                    reportLines.add(
                            ReportLine.of(line.startsWith(" ") ? Style.CODE : Style.HEADING, line));
                }
            }
            return reportLines;
        }
    }
}
