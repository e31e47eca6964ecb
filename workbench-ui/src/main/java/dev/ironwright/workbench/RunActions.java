package dev.ironwright.workbench;

import dev.ironwright.explorer.Plan;
import dev.ironwright.workbench.ClaimActions.Instantiator;
import dev.ironwright.workbench.WorkbenchViewModel.Page;
import dev.ironwright.workbench.run.Subject;
import dev.ironwright.workbench.sampling.Analyses;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// Starts searches, simulations and other operations on the open model, saving edits first.
public final class RunActions {

    private static final String SEARCH_DISABLED_MESSAGE =
            "Searches are disabled. Answer the scenario's question or end the manual"
                    + " bug hunt first.";

    private final WorkbenchViewModel window;
    private final Analyses analyses;
    private final Instantiator instantiator;

    RunActions(WorkbenchViewModel window, Analyses analyses, Instantiator instantiator) {
        this.window = window;
        this.analyses = analyses;
        this.instantiator = instantiator;
    }

    public void run() {
        if (window.disabledReason().get().isEmpty()) {
            withSavedModel(subject -> {
                if (window.run().running().get()) {
                    return; // Run was requested twice.
                }
                var checkpointedSearch = window.form().withCheckpoint(subject);
                window.trace().clear();
                window.pageProperty().set(Page.SEARCH);
                window.run().start(checkpointedSearch);
            });
        }
    }

    public void estimate() {
        runIfReady(subject ->
                analyses.estimate(
                        subject,
                        flags -> window.form().estimateCommand(subject.modelNameOrPath(), flags)));
    }

    public void simulate() {
        runIfReady(subject ->
                analyses.simulate(
                        subject,
                        flags ->
                                window.form().simulationCommand(subject.modelNameOrPath(), flags)));
    }

    public void mutate() {
        runIfReady(subject ->
                analyses.mutate(
                        subject,
                        window.form().modelCommand("mutate", subject.modelNameOrPath(), Map.of())));
    }

    /// Generates the implementation into a subfolder of `folder`.
    public void generate(Path folder) {
        runIfReady(subject -> {
            var outputFolder = DefaultFolders.generatedCodeFolder(folder, subject.name());
            var flags = Map.of("--out", outputFolder.toString());
            analyses.generate(
                    subject,
                    outputFolder,
                    window.form().modelCommand("generate", subject.modelNameOrPath(), flags));
        });
    }

    /// Reduces the trace that is shown to atomic steps.
    public void reduce() {
        window.trace()
                .displayedTraceProperty()
                .get()
                .ifPresent(it -> {
                    window.pageProperty().set(Page.TRACE);
                    analyses.reduce(it.subject(), it.trace());
                });
    }

    /// Explores from the selected step of the cluster or trace, depending on the page.
    public void exploreFromHere() {
        if (window.pageProperty().get() == Page.CLUSTER) {
            window.cluster()
                    .steps()
                    .explore((it, execution) ->
                            window.manualExploration().begin(it, execution, false));
            return;
        }
        var trace = window.trace();
        trace.displayedTraceProperty()
                .get()
                .ifPresent(it ->
                        window.manualExploration()
                                .begin(it.subject(), trace.prefixToSelection(it), true));
    }

    /// Searches from the state selected on the Trace or Explore page.
    public void searchFromHere() {
        if (window.pageProperty().get() == Page.EXPLORE && window.explore().isSearchDisabled()) {
            window.notices().inform(SEARCH_DISABLED_MESSAGE);
        } else if (window.run().running().get()) {
            window.notices().inform("A search is already running. Stop it first.");
        } else if (window.pageProperty().get() == Page.EXPLORE) {
            search(plan -> window.explore().searchFromHere(plan));
            if (window.explore().tree().filter(it -> it.current().outOfBounds()).isPresent()) {
                window.notices()
                        .inform(
                                "This search starts outside the checked bounds. It uses the bounds"
                                    + " of manual exploration, and stops after at most one million"
                                    + " states.");
            }
        } else {
            window.trace().displayedTraceProperty().get().ifPresent(this::searchFromSelectedState);
        }
    }

    private void searchFromSelectedState(DisplayedTrace displayedTrace) {
        if (displayedTrace.ending() == DisplayedTrace.Ending.NOT_INDUCTIVE) {
            window.notices()
                    .inform(
                            "This trace starts in a state that may be unreachable."
                                    + " Search from a trace that starts in an initial state.");
            return;
        }
        search(plan ->
                Optional.of(
                        displayedTrace
                                .subject()
                                .continuingFrom(
                                        window.trace().prefixToSelection(displayedTrace), plan)));
    }

    private void search(Function<Plan, Optional<Subject>> subject) {
        try {
            subject.apply(window.form().options().plan())
                    .ifPresent(continuation -> {
                        window.trace().clear();
                        window.pageProperty().set(Page.SEARCH);
                        window.run().start(continuation);
                    });
        } catch (IllegalArgumentException e) {
            window.notices().inform(String.valueOf(e.getMessage()));
        }
    }

    public void startCluster() {
        runIfReady(Page.CLUSTER, window.cluster()::start);
    }

    /// Checks the step logs of externally started servers.
    public void followLogs(Path folder) {
        runIfReady(Page.CLUSTER, subject -> window.cluster().follow(subject, folder));
    }

    private void runIfReady(Consumer<Subject> callback) {
        runIfReady(Page.SEARCH, callback);
    }

    private void runIfReady(Page page, Consumer<Subject> callback) {
        if (page == Page.SEARCH && window.explore().bugHuntProperty().get()) {
            window.notices().inform(Readiness.BUG_HUNT_MESSAGE);
            return;
        }
        if (!window.whyNotReady().isEmpty()) {
            window.notices().inform(window.whyNotReady());
            return;
        }
        window.pageProperty().set(page);
        withSavedModel(callback);
    }

    private void withSavedModel(Consumer<Subject> callback) {
        window.source().withCurrentModel(model -> instantiator.instantiate(model, callback));
    }
}
