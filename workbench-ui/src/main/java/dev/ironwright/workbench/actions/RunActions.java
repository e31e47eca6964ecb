package dev.ironwright.workbench.actions;

import dev.ironwright.operations.generate.CodeGeneration;
import dev.ironwright.workbench.explore.hosts.HostCommand;
import dev.ironwright.workbench.platform.DefaultFolders;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.sampling.BackgroundAnalyses;
import dev.ironwright.workbench.sampling.ExportedProofs;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.state.RunReadiness;
import dev.ironwright.workbench.state.WindowState;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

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
                workbench.explore().branches().dismissTraces();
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
        claims.prepareExport();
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

    /// Reduces the active branch to atomic steps.
    public void reduceTrace() {
        workbench
                .trace()
                .shownPathProperty()
                .get()
                .ifPresent(path -> {
                    workbench.pageProperty().set(Page.EXPLORE);
                    analyses.startTraceReduction(path.configuredModel(), path.trace());
                });
    }

    /// Explores from the cluster's selected step, or else gives the keyboard to the hosts.
    public void exploreFromHere() {
        if (workbench.pageProperty().get() == Page.CLUSTER) {
            workbench
                    .cluster()
                    .stepsViewModel()
                    .exploreSelectedStep(manualExploration::beginExploration);
        } else {
            workbench.pageProperty().set(Page.EXPLORE);
            workbench.explore().actionList().runHostCommand(HostCommand.FOCUS_NEXT_HOST);
        }
    }

    /// Searches from the current state of the Explore page.
    public void searchFromHere() {
        var explore = workbench.explore();
        var notices = workbench.notices();
        if (explore.isSearchDisabled()) {
            notices.showInformation(SEARCH_DISABLED_MESSAGE);
        } else if (workbench.searchRun().isRunning().get()) {
            notices.showInformation("A search is already running. Stop it first.");
        } else if (explore.ask().hasFaults() && !explore.presentationModeProperty().get()) {
            // A check would let stopped hosts act.
            explore.ask().askForAnyViolation();
        } else if (explore.mayStartUnreachable()) {
            notices.showInformation(
                    "This trace starts in a state that may be unreachable."
                            + " Search from a trace that starts in an initial state.");
        } else {
            startContinuedSearch();
            if (explore.explorationTree()
                    .filter(it -> it.currentNode().isOutOfBounds())
                    .isPresent()) {
                notices.showInformation(
                        "This search starts outside the checked bounds. It uses the bounds"
                                + " of manual exploration, and stops after at most one million"
                                + " states.");
            }
        }
    }

    private void startContinuedSearch() {
        try {
            workbench
                    .explore()
                    .searchFromHere(workbench.form().options().plan())
                    .ifPresent(continuedSubject -> {
                        workbench.trace().offerTraces(List.of());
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
