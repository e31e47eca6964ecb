package dev.ironwright.workbench.actions;

import dev.ironwright.explorer.Plan;
import dev.ironwright.operations.generate.CodeGeneration;
import dev.ironwright.workbench.platform.DefaultFolders;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.sampling.BackgroundAnalyses;
import dev.ironwright.workbench.sampling.ExportedProofs;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.state.RunReadiness;
import dev.ironwright.workbench.state.WindowState;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// Starts searches, simulations and other operations on the open model, saving edits first.
public final class RunActions {

    private static final String SEARCH_DISABLED_MESSAGE =
            "Searches are disabled. Answer the scenario's question or end the manual"
                    + " bug hunt first.";

    private final WindowState workbench;
    private final BackgroundAnalyses analyses;
    private final ManualExploration manualExploration;

    public RunActions(WindowState workbench, ManualExploration manualExploration) {
        this.workbench = workbench;
        analyses = workbench.analyses();
        this.manualExploration = manualExploration;
    }

    /// Starts a search, and switches to the Search page unless the editor is in view.
    public void startSearch() {
        if (workbench.runDisabledReason().get().isEmpty()) {
            var page = workbench.pageProperty();
            var startPage = page.get();
            workbench.setMayLeaveEditor(startPage == Page.MODEL);
            withSavedModel(subject -> {
                if (workbench.searchRun().isRunning().get()) {
                    return; // Run was requested twice.
                }
                var checkpointedSearch = workbench.form().withCheckpoint(subject);
                workbench.trace().clear();
                if (page.get() == startPage && startPage != Page.MODEL) {
                    page.set(Page.SEARCH);
                }
                workbench.searchRun().startSearch(checkpointedSearch);
            });
        }
    }

    public void estimateSize() {
        runIfReady(subject ->
                analyses.startSizeEstimation(
                        subject,
                        commandLineFlags ->
                                workbench
                                        .form()
                                        .estimateCommand(
                                                subject.modelNameOrPath(), commandLineFlags)));
    }

    public void simulate() {
        runIfReady(subject ->
                analyses.startSimulation(
                        subject,
                        commandLineFlags ->
                                workbench
                                        .form()
                                        .simulationCommand(
                                                subject.modelNameOrPath(), commandLineFlags)));
    }

    public void runMutationTesting() {
        runIfReady(subject ->
                analyses.startMutationTesting(
                        subject,
                        workbench
                                .form()
                                .modelCommand("mutate", subject.modelNameOrPath(), Map.of())));
    }

    /// Generates the implementation into a subfolder of `parentFolder`.
    public void generateCode(Path parentFolder) {
        searchIfReady(
                Page.CLUSTER,
                subject ->
                        startExport(
                                subject,
                                DefaultFolders.generatedCodeFolder(parentFolder, subject.name()),
                                false));
    }

    /// Generates the implementation again, keeping manual edits that agree with the model.
    public void generateKeepingEdits(Path outputFolder) {
        searchIfReady(Page.CLUSTER, subject -> startExport(subject, outputFolder, true));
    }

    private void startExport(ConfiguredModel subject, Path outputFolder, boolean keepsEdits) {
        var flags = new LinkedHashMap<>(Map.of("--out", outputFolder.toString()));
        if (keepsEdits) {
            flags.put("--keep", "");
        }
        var claims = workbench.claims();
        claims.showClaims(subject.loadedModel());
        var proofs = new ExportedProofs(claims.evidenceProperty().get(), claims.restoredProofs());
        proofs.commandLineOption().ifPresent(it -> flags.put(it, ""));
        var commandLine =
                workbench.form().modelCommand("generate", subject.modelNameOrPath(), flags);
        analyses.codeExport()
                .start(
                        subject,
                        proofs,
                        new CodeGeneration.OutputOptions(
                                outputFolder, keepsEdits, false, commandLine));
    }

    /// Reduces the trace that is shown to atomic steps.
    public void reduceTrace() {
        workbench
                .trace()
                .displayedTraceProperty()
                .get()
                .ifPresent(displayedTrace -> {
                    workbench.pageProperty().set(Page.TRACE);
                    analyses.startTraceReduction(
                            displayedTrace.configuredModel(), displayedTrace.trace());
                });
    }

    /// Explores from the selected step of the cluster or trace, depending on the page.
    public void exploreFromHere() {
        if (workbench.pageProperty().get() == Page.CLUSTER) {
            workbench
                    .cluster()
                    .stepsViewModel()
                    .exploreSelectedStep((it, execution) ->
                            manualExploration.beginExploration(it, execution, false));
            return;
        }
        var trace = workbench.trace();
        trace.displayedTraceProperty()
                .get()
                .filter(this::confirmSelectionIsWithinBounds)
                .ifPresent(it ->
                        manualExploration.beginExploration(
                                it.configuredModel(), trace.prefixToSelection(it), true));
    }

    /// Searches from the state selected on the Trace or Explore page.
    public void searchFromHere() {
        if (workbench.pageProperty().get() == Page.EXPLORE
                && workbench.explore().isSearchDisabled()) {
            workbench.notices().showInformation(SEARCH_DISABLED_MESSAGE);
        } else if (workbench.searchRun().isRunning().get()) {
            workbench.notices().showInformation("A search is already running. Stop it first.");
        } else if (workbench.pageProperty().get() == Page.EXPLORE) {
            startContinuedSearch(plan -> workbench.explore().searchFromHere(plan));
            if (workbench
                    .explore()
                    .explorationTree()
                    .filter(it -> it.currentNode().isOutOfBounds())
                    .isPresent()) {
                workbench
                        .notices()
                        .showInformation(
                                "This search starts outside the checked bounds. It uses the bounds"
                                    + " of manual exploration, and stops after at most one million"
                                    + " states.");
            }
        } else {
            workbench
                    .trace()
                    .displayedTraceProperty()
                    .get()
                    .ifPresent(this::searchFromSelectedState);
        }
    }

    private void searchFromSelectedState(DisplayedTrace displayedTrace) {
        if (displayedTrace.outcome() == DisplayedTrace.TraceOutcome.NOT_INDUCTIVE) {
            workbench
                    .notices()
                    .showInformation(
                            "This trace starts in a state that may be unreachable."
                                    + " Search from a trace that starts in an initial state.");
            return;
        }
        if (!confirmSelectionIsWithinBounds(displayedTrace)) {
            return;
        }
        startContinuedSearch(plan ->
                Optional.of(
                        displayedTrace
                                .configuredModel()
                                .continuingFrom(
                                        workbench.trace().prefixToSelection(displayedTrace),
                                        plan)));
    }

    /// Returns false, and shows the reason, if the selected state may be outside the bounds.
    private boolean confirmSelectionIsWithinBounds(DisplayedTrace trace) {
        if (workbench.trace().selectedStateIndexProperty().get() < trace.withinBounds().length()) {
            return true;
        }
        workbench
                .notices()
                .showInformation(
                        "The fair run of a suspected stall may leave the bounds. Select the"
                                + " marked state or an earlier one.");
        return false;
    }

    private void startContinuedSearch(Function<Plan, Optional<ConfiguredModel>> subjectForPlan) {
        try {
            subjectForPlan
                    .apply(workbench.form().options().plan())
                    .ifPresent(continuedSubject -> {
                        workbench.trace().clear();
                        workbench.pageProperty().set(Page.SEARCH);
                        workbench.searchRun().startSearch(continuedSubject);
                        if (workbench.isOutdated(continuedSubject)) {
                            workbench.searchRun().markOutdated();
                        }
                    });
        } catch (IllegalArgumentException e) {
            workbench.notices().showInformation(String.valueOf(e.getMessage()));
        }
    }

    public void startCluster() {
        runIfReady(Page.CLUSTER, workbench.cluster()::start);
    }

    /// Checks the step logs of externally started servers.
    public void followLogs(Path logFolder) {
        runIfReady(Page.CLUSTER, subject -> workbench.cluster().followStepLogs(subject, logFolder));
    }

    private void runIfReady(Consumer<ConfiguredModel> callback) {
        searchIfReady(Page.SEARCH, callback);
    }

    /// Starts an operation that includes a search, which would spoil a bug hunt.
    private void searchIfReady(Page page, Consumer<ConfiguredModel> callback) {
        if (workbench.explore().bugHuntModeProperty().get()) {
            workbench.notices().showInformation(RunReadiness.BUG_HUNT_MESSAGE);
        } else {
            runIfReady(page, callback);
        }
    }

    private void runIfReady(Page page, Consumer<ConfiguredModel> callback) {
        if (!workbench.notReadyReason().isEmpty()) {
            workbench.notices().showInformation(workbench.notReadyReason());
            return;
        }
        workbench.pageProperty().set(page);
        analyses.codeExport().dismissBanner();
        withSavedModel(callback);
    }

    private void withSavedModel(Consumer<ConfiguredModel> callback) {
        var source = workbench.source();
        source.withCurrentModel(model -> {
            workbench.instantiateModel(model, callback);
            if (source.hasUnsavedChangesProperty().get()) {
                workbench.markResultsOutdated(); // The user typed during the compilation.
            }
        });
    }
}
