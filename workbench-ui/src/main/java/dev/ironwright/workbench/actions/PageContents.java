package dev.ironwright.workbench.actions;

import dev.ironwright.diagrams.ExportableTrace;
import dev.ironwright.diagrams.PageScenario;
import dev.ironwright.operations.status.ClaimVerdict;
import dev.ironwright.operations.summary.SummaryBuilder;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.reports.Sentence;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.document.ModelSummary;
import dev.ironwright.reports.document.TitledTrace;
import dev.ironwright.workbench.claims.SearchEvidence;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.run.Banner;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.state.WindowState;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Selects the window's results that belong on an exported page. Call it on the JavaFX thread,
/// and run the returned tasks in the background.
record PageContents(WindowState workbench) {

    /// Returns whether the open model has a result that is not outdated.
    boolean hasResults() {
        var claims = workbench.claims();
        return claims.proof().currentReport().isPresent()
                || claims.rowsProperty().get().stream()
                        .anyMatch(row -> row.status().verdict() != ClaimVerdict.NOT_CHECKED)
                || latestSearch().isPresent()
                || restoredSearch().isPresent();
    }

    private Optional<Banner> restoredSearch() {
        return workbench.searchRun().stateProperty().get() instanceof RunState.Restored(var stored)
                        && !workbench.searchRun().resultOutdatedProperty().get()
                ? Optional.of(stored.banner())
                : Optional.empty();
    }

    /// Returns the latest finished search, unless it is outdated.
    private Optional<RunState.Finished> latestSearch() {
        return workbench.searchRun().stateProperty().get() instanceof RunState.Finished it
                        && !workbench.searchRun().resultOutdatedProperty().get()
                        && isCurrent(it.configuredModel().loadedModel())
                ? Optional.of(it)
                : Optional.empty();
    }

    /// Returns whether a model is the version to which the window's results belong.
    boolean isCurrent(Loaded model) {
        return !workbench.source().hasUnsavedChangesProperty().get()
                && workbench.searchResults().isCompiledVersion(model)
                && (workbench.claims().isCurrentVersion(model) || hasOnlySources(model));
    }

    /// The model of a trace file has no fingerprint, so only its text can be compared.
    private boolean hasOnlySources(Loaded model) {
        var current = workbench.claims().currentModel().orElseThrow();
        return model.name().equals(current.name())
                && !model.sources().files().isEmpty()
                && Loader.classPath(model.model()).isEmpty()
                && Loader.classPath(current.model()).isEmpty();
    }

    /// Passes on the task that summarizes the current results without a trace.
    void summarizeResults(Consumer<Supplier<ModelSummary>> callback) {
        var model = workbench.claims().currentModel().orElseThrow();
        Consumer<ConfiguredModel> summarize = it -> callback.accept(resultsOf(it)::build);
        searches()
                .findFirst()
                .map(SearchEvidence::subject)
                .or(() -> latestSearch().map(RunState.Finished::configuredModel))
                .ifPresentOrElse(summarize, () -> workbench.instantiateModel(model, summarize));
    }

    /// Returns a function that adds the parts which only a page has: the results for the trace's own
    /// version of the model, and the scenario of the exploration, if the trace is its active branch.
    UnaryOperator<ExportableTrace> pageParts(
            DisplayedTrace trace, boolean isActiveBranch, Path file) {
        var summary = resultsOf(trace.configuredModel());
        var tree = workbench.explore().explorationTree().filter(_ -> isActiveBranch);
        var inBoundsStepCount =
                tree.stream()
                        .flatMap(it -> it.activePath().stream())
                        .filter(ExplorationNode::isOutOfBounds)
                        .mapToInt(it -> it.depth() - 1)
                        .findFirst();
        var scenario =
                tree.filter(it ->
                                it.latestCheckedTrace().stream()
                                        .allMatch(PageContents::isReplayable))
                        .flatMap(_ -> workbench.explore().scenario().scenarioTask(file));
        var claimName = trace.title().substring(trace.title().lastIndexOf(' ') + 1);
        var verdict = trace.outcome().verdictName() + " " + claimName;
        return exported -> {
            var page =
                    exported.withSummary(() -> {
                        summary.addTrace(trace.trace(), verdict, inBoundsStepCount);
                        return summary.build();
                    });
            return scenario.map(it ->
                            page.withScenario(() ->
                                    new PageScenario(it.get(), file, summary::summarizeBranch)))
                    .orElse(page);
        };
    }

    /// A scenario starts in an initial state, and its steps and claims must not fail to run.
    private static boolean isReplayable(DisplayedTrace trace) {
        return trace.start() == TitledTrace.Start.REACHABLE
                && trace.outcome() != DisplayedTrace.TraceOutcome.MODEL_ERROR;
    }

    private Stream<SearchEvidence> searches() {
        return workbench.claims().rowsProperty().get().stream()
                .filter(row -> row.status().verdict() != ClaimVerdict.NOT_CHECKED)
                .flatMap(row -> row.finding().evidence().stream());
    }

    private SummaryBuilder resultsOf(ConfiguredModel subject) {
        var model = subject.loadedModel();
        var summary = new SummaryBuilder(model, subject.instance());
        if (workbench.trace().codeViewModel().concealsVariantProperty().get()) {
            summary.concealVariant();
        }
        if (!isCurrent(model)) {
            summary.addRemark(
                    Sentence.caution(
                            "Note: ",
                            "the model may have changed since this trace was made. This page shows"
                                    + " the code that the trace ran."));
            return summary;
        }
        var claims = workbench.claims();
        claims.allRowsProperty().get().forEach(row -> summary.addStatus(row.name(), row.status()));
        claims.proof().currentReport().ifPresent(summary::addProofReport);
        claims.evidenceProperty()
                .get()
                .modelError()
                .ifPresent(it -> summary.addRemark(Sentence.bad("Error: ", it)));
        latestSearch()
                .filter(it -> it.configuredModel().prefixTrace().isEmpty())
                .ifPresent(it -> summary.addSearch(it.report()));
        restoredSearch().ifPresent(it -> addRemarks(it, summary));
        return summary;
    }

    private static void addRemarks(Banner search, SummaryBuilder summary) {
        if (search.severity() != Severity.GOOD) {
            summary.addRemark(new Sentence(search.severity(), "Check of ", search.headline()));
        }
        search.warnings().lines().forEach(it -> summary.addRemark(Sentence.caution("", it)));
    }
}
