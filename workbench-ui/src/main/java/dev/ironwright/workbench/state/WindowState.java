package dev.ironwright.workbench.state;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.operations.status.ClaimEvidence;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.workbench.bounds.SearchFormViewModel;
import dev.ironwright.workbench.claims.ClaimRow;
import dev.ironwright.workbench.claims.ClaimsPageViewModel;
import dev.ironwright.workbench.cluster.ClusterViewModel;
import dev.ironwright.workbench.explore.ExploreViewModel;
import dev.ironwright.workbench.files.ExportWriter;
import dev.ironwright.workbench.files.ModelConsent;
import dev.ironwright.workbench.library.LibraryViewModel;
import dev.ironwright.workbench.notices.NoticesViewModel;
import dev.ironwright.workbench.picture.ExecutionDiagrams;
import dev.ironwright.workbench.platform.Shortcut;
import dev.ironwright.workbench.questions.ConfirmationViewModel;
import dev.ironwright.workbench.results.CounterexamplesViewModel;
import dev.ironwright.workbench.results.SearchResults;
import dev.ironwright.workbench.results.store.ResultStore;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.run.RunViewModel;
import dev.ironwright.workbench.sampling.BackgroundAnalyses;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.Settings;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.source.CompilationState;
import dev.ironwright.workbench.source.SourceViewModel;
import dev.ironwright.workbench.trace.TraceViewModel;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.beans.binding.StringBinding;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Owns each page's view model, and passes loaded models and results to them.
public class WindowState {

    private final LibraryViewModel library;
    private final ResultStore store;
    private final SourceViewModel source;
    private final SearchFormViewModel form;
    private final RunViewModel searchRun;
    private final TraceViewModel trace;

    private final ExploreViewModel explore;
    private final ClaimsPageViewModel claims;
    private final ClusterViewModel cluster;
    private final NoticesViewModel notices;
    private final ObjectProperty<Page> currentPage = new SimpleObjectProperty<>(Page.START);
    private final StringBinding modelTitle;
    private final StringBinding runDisabledReason;
    private final ConfirmationViewModel questions = new ConfirmationViewModel();
    private final ExportWriter fileOutputs;
    private final RunReadiness readiness;
    private final BackgroundAnalyses analyses;
    private final CounterexamplesViewModel counterexamples;
    private final SearchResults searchResults;
    private Optional<Loaded> lastCompiled = Optional.empty();
    private final BooleanProperty isClusterOutdated = new SimpleBooleanProperty();
    private boolean mayLeaveEditor;

    /// True if the user has requested the latest trace, and a kept one may still be loading.
    private boolean awaitsTrace;

    private Optional<DisplayedTrace> traceBeforeSearch = Optional.empty();

    protected WindowState(
            BackendServices services,
            Settings settings,
            Threads threads,
            NoticesViewModel notices) {
        this.notices = notices;
        library = new LibraryViewModel(services.protocolCatalog(), settings, threads);
        store = new ResultStore(settings.settingsFolder(), threads, notices::showInformation);
        source = new SourceViewModel(store.tracking(services.modelLoader()), threads);
        searchRun = new RunViewModel(services.modelChecker(), threads);

        fileOutputs = new ExportWriter(threads, questions);
        explore = new ExploreViewModel(services, threads, fileOutputs);
        trace = explore.traceViewModel();
        new DiagramBinder(explore.diagrams()).bindToSearch(searchRun);
        cluster = new ClusterViewModel(services.clusterStarter(), threads);
        modelTitle =
                Bindings.createStringBinding(
                        () -> ConfiguredModel.shortName(source.modelNameOrPathProperty().get()),
                        source.modelNameOrPathProperty());
        form = new SearchFormViewModel(source.modelNameOrPathProperty(), settings);
        claims = new ClaimsPageViewModel(services, threads, store, form);
        readiness = new RunReadiness(source, form, searchRun, explore);
        runDisabledReason = readiness.bindRunDisabledReason();
        counterexamples = new CounterexamplesViewModel(source, store, threads);
        searchResults = new SearchResults(searchRun, source, form.commandLine(), store, threads);
        analyses = new BackgroundAnalyses(threads, claims::addEvidence, counterexamples::keep);
    }

    /// Returns the consent with which a page, trace or scenario is opened at first.
    public ModelConsent modelConsent() {
        return new ModelConsent(questions, source.modelNameOrPathProperty().get(), false);
    }

    /// Connects the view models. Call this once, after construction.
    protected final void subscribeToChanges() {
        explore.scenario().setConsent(this::modelConsent);
        source.compilationStateProperty().subscribe(this::onModelStateChanged);
        source.hasUnsavedChangesProperty().subscribe(this::onDirtyChanged);
        source.setOnInputsChanged(this::markResultsOutdated);
        claims.evidenceProperty().subscribe(searchResults::applyEvidence);
        claims.rowsProperty().subscribe(this::keepCounterexamples);
        claims.rowsProperty()
                .map(rows -> rows.stream().anyMatch(ClaimRow::isBeingChecked))
                .subscribe(isChecking -> {
                    if (isChecking) {
                        form.store();
                    }
                });
        currentPage.subscribe(_ -> setMayLeaveEditor(false));
        currentPage.subscribe(_ -> awaitsTrace = false);
        counterexamples.entriesProperty().subscribe(_ -> openAwaitedTrace());
        cluster.phaseProperty()
                .subscribe(phase -> {
                    if (phase == ClusterViewModel.Phase.STARTING) {
                        isClusterOutdated.set(false);
                    }
                });
        Runnable updateEdited =
                () ->
                        claims.setSourceEdited(
                                source.hasUnsavedChangesProperty().get()
                                        || !(source.compilationStateProperty().get()
                                                instanceof CompilationState.Ready));
        source.compilationStateProperty().subscribe(_ -> updateEdited.run());
        source.hasUnsavedChangesProperty().subscribe(_ -> updateEdited.run());
        form.options()
                .strategy()
                .optimizationsDisabledProperty()
                .subscribe(disabled -> source.setOptimizes(!disabled));
        searchRun
                .isRunning()
                .subscribe((_, isRunning) -> {
                    if (isRunning) {
                        traceBeforeSearch = trace.displayedTraceProperty().get();
                    }
                });
        searchRun.stateProperty().subscribe(this::onRunStateChanged);
        form.commandLine()
                .subscribe(command -> {
                    searchRun.onCommandLineChanged(source.modelNameOrPathProperty().get(), command);
                    claims.refresh();
                    analyses.markOutdated();
                });
    }

    public LibraryViewModel library() {
        return library;
    }

    public ResultStore store() {
        return store;
    }

    public SourceViewModel source() {
        return source;
    }

    public SearchFormViewModel form() {
        return form;
    }

    public RunViewModel searchRun() {
        return searchRun;
    }

    public TraceViewModel trace() {
        return trace;
    }

    public ExecutionDiagrams diagrams() {
        return explore.diagrams();
    }

    public ExploreViewModel explore() {
        return explore;
    }

    public ClaimsPageViewModel claims() {
        return claims;
    }

    public ClusterViewModel cluster() {
        return cluster;
    }

    public CounterexamplesViewModel counterexamples() {
        return counterexamples;
    }

    /// True if the model has changed since the servers were started.
    public ReadOnlyBooleanProperty clusterOutdatedProperty() {
        return isClusterOutdated;
    }

    public SearchResults searchResults() {
        return searchResults;
    }

    /// Sets whether the search's counterexample may replace the Model page. It must not once the
    /// user has resumed working there, because keys would go to the wrong page.
    public void setMayLeaveEditor(boolean isAllowed) {
        mayLeaveEditor = isAllowed;
    }

    /// Records that the model's text or inputs differ from those of the search and the analyses.
    public void markResultsOutdated() {
        isClusterOutdated.set(!cluster.modelNameProperty().get().isEmpty());
        searchRun.markOutdated();
        analyses.markOutdated();
    }

    /// Shows this trace on the Explore page, and lists no other. A counterexample that a
    /// proof or another check on the Claims page has found is also kept.
    public void openTrace(DisplayedTrace displayedTrace) {
        openTraces(List.of(displayedTrace));
    }

    /// Like [#openTrace], for the first of several traces among which the user can choose.
    public void openTraces(List<DisplayedTrace> traces) {
        if (currentPage.get() == Page.CLAIMS) {
            counterexamples.keep(traces.getFirst());
        }
        trace.showTraces(traces);
        currentPage.set(Page.EXPLORE);
    }

    /// Shows the Explore page on the trace that the user has left, or on the first trace of the
    /// last run, or on a kept counterexample.
    public void showLatestTrace() {
        var left = explore.branches().leftTrace();
        if (left.filter(trace.availableTracesProperty().get()::contains).isPresent()) {
            explore.branches().returnToTrace();
        } else if (!explore.branches().isOnCheckedTrace()) {
            trace.latestTrace().ifPresent(explore.branches()::open);
        }
        currentPage.set(Page.EXPLORE);
        awaitsTrace = !explore.branches().isOnCheckedTrace();
        openAwaitedTrace();
    }

    /// Opens the kept counterexamples, which outlive the verdicts of their searches.
    private void openAwaitedTrace() {
        if (awaitsTrace && !searchRun.isRunning().get() && !explore.bugHuntModeProperty().get()) {
            counterexamples.withTraces(this::openIfAwaited);
        }
    }

    private void openIfAwaited(List<DisplayedTrace> traces) {
        if (awaitsTrace && !traces.isEmpty()) {
            awaitsTrace = false;
            trace.showTraces(traces);
        }
    }

    public NoticesViewModel notices() {
        return notices;
    }

    /// The current page. It also changes when a search starts or finds a counterexample.
    public ObjectProperty<Page> pageProperty() {
        return currentPage;
    }

    /// The open model's protocol name or file name, without its folder.
    public StringBinding modelTitle() {
        return modelTitle;
    }

    /// Why Run is disabled, or an empty string.
    public StringBinding runDisabledReason() {
        return runDisabledReason;
    }

    public BooleanBinding canRun() {
        return runDisabledReason.isEmpty();
    }

    public ExportWriter fileOutputs() {
        return fileOutputs;
    }

    public ConfirmationViewModel questions() {
        return questions;
    }

    /// Clears the results of the open model, before another one replaces it.
    public void resetForModel(String modelNameOrPath) {
        if (library.isFilePath(modelNameOrPath)) {
            library.addRecentFile(modelNameOrPath);
        }
        if (!source.modelNameOrPathProperty().get().isEmpty()) {
            notices.dismissErrors();
        }
        form.saveInputBeforeSwitch();
        claims.clear();
        analyses.clear();
        counterexamples.clear();
        searchResults.clear();
        mayLeaveEditor = false;
        searchRun.clearResult();
        explore.branches().dismissTraces();
    }

    public BackgroundAnalyses analyses() {
        return analyses;
    }

    /// Starts or ends a manual bug hunt, during which searches are disabled.
    public void setBugHunt(boolean enabled) {
        explore.bugHuntModeProperty().set(enabled);
        if (enabled) {
            searchRun.stopSearch();
            trace.offerTraces(List.of());
            explore.branches().closeIfChecked();
            currentPage.set(Page.EXPLORE);
        }
    }

    /// Instantiates the model with the bounds that the user has entered, and passes the result
    /// to `callback`. Shows an error instead if that fails.
    public void instantiateModel(Loaded model, Consumer<ConfiguredModel> callback) {
        try {
            callback.accept(
                    new ConfiguredModel(
                            source.modelNameOrPathProperty().get(),
                            model,
                            form.instance(model),
                            form.options().plan(),
                            form.commandLine().get()));
        } catch (MistakeException e) {
            currentPage.set(Page.MODEL);
            source.markError(model, e.mistake());
            notices.reportError(e);
        } catch (IllegalArgumentException e) {
            // The model rejected the bounds.
            notices.showInformation(String.valueOf(e.getMessage()));
        }
    }

    private void onModelStateChanged(CompilationState state) {
        switch (state) {
            case CompilationState.Ready(var model) -> {
                analyses.codeExport().dismissBanner();
                form.showModel(model);
                claims.showClaims(model);
                if (!lastCompiled.equals(Optional.of(model))) {
                    lastCompiled = Optional.of(model);
                    onNewVersion(model);
                }
            }
            case CompilationState.NoModel _, CompilationState.LoadFailed _ ->
                    form.clearUnlessFilled();
            case CompilationState.Compiling _ -> {}
        }
    }

    private void onNewVersion(Loaded model) {
        var searched = searchRun.stateProperty().get().searchedModel();
        if (searched.isEmpty()) {
            if (!explore.bugHuntModeProperty().get()) {
                searchResults.restore(model, this::onResultRestored);
            }
        } else if (isOutdated(searched.get())) {
            searchRun.markOutdated();
        } else if (searchResults.isCompiledVersion(searched.get().loadedModel())) {
            searchRun.markSourceUnchanged();
        }
    }

    private void onResultRestored() {
        searchResults.applyEvidence(claims.evidenceProperty().get());
        if (trace.latestTrace().isEmpty()) {
            trace.offerTraces(searchResults.tracesProperty().get());
        }
        openIfAwaited(searchResults.tracesProperty().get());
    }

    /// Returns true if the editor has a different version of this model.
    public boolean isOutdated(ConfiguredModel subject) {
        return ModelPaths.isSameModel(
                        subject.modelNameOrPath(), source.modelNameOrPathProperty().get())
                && !source.openingProperty().get()
                && (source.hasUnsavedChangesProperty().get()
                        || !searchResults.isCompiledVersion(subject.loadedModel()));
    }

    private void keepCounterexamples(List<ClaimRow> rows) {
        for (var row : rows) {
            row.finding()
                    .evidence()
                    .ifPresent(it -> counterexamples.keepAll(it.subject(), it.livenessReport()));
        }
    }

    private void onDirtyChanged(boolean isDirty) {
        if (isDirty) {
            markResultsOutdated();
        }
    }

    private void onRunStateChanged(RunState state) {
        if (state.isRunning()) {
            analyses.codeExport().dismissBanner();
            searchResults.clear();
        } else if (state instanceof RunState.Finished search) {
            onSearchFinished(search);
        }
    }

    private void onSearchFinished(RunState.Finished search) {
        var subject = search.configuredModel();
        var result = searchRun.lastReportProperty().get().orElseThrow();
        var verdict = search.report().verdict();
        if (subject.prefixTrace().isEmpty()) {
            form.store();
            claims.applyResult(subject, result);
        }
        boolean isCurrent = searchResults.isCompiledVersion(subject.loadedModel());
        searchResults.add(
                search, result, isCurrent ? claims.evidenceProperty().get() : ClaimEvidence.NONE);
        counterexamples.keepAll(subject, result);
        if (hasTurnedToAnotherModel(subject)) {
            return; // The banner still links to the search's traces.
        }
        var traces = new ArrayList<>(searchResults.tracesProperty().get());
        boolean hasCounterexample = verdict.counterexample().isPresent();
        if (!hasCounterexample && !explore.bugHuntModeProperty().get()) {
            traces.addAll(counterexamples.traces());
        }
        showResultTraces(traces, hasCounterexample);
        if (verdict instanceof Verdict.Failed(var error, _)) {
            source.markError(subject.loadedModel(), error);
        } else if (isCurrent) {
            counterexamples.resumeAfterHang();
        }
        boolean isUserWaiting =
                currentPage.get() == Page.SEARCH
                        || mayLeaveEditor && !searchRun.resultOutdatedProperty().get();
        if (isUserWaiting && hasCounterexample) {
            currentPage.set(Page.EXPLORE);
        } else if (isUserWaiting && verdict instanceof Verdict.Failed) {
            currentPage.set(Page.MODEL);
        }
    }

    /// Opens a counterexample, unless that would interrupt the user's own steps.
    private void showResultTraces(List<DisplayedTrace> traces, boolean hasCounterexample) {
        boolean isExploring =
                currentPage.get() == Page.EXPLORE
                        && explore.isOpen()
                        && !explore.branches().isOnCheckedTrace();
        if (hasCounterexample && !isExploring) {
            trace.showTraces(traces);
            return;
        }
        trace.offerTraces(traces);
        if (hasCounterexample && !explore.bugHuntModeProperty().get()) {
            notices.showInformation(
                    "The check found a counterexample. Press "
                            + Shortcut.LATEST_TRACE.text()
                            + " to show it.");
        }
    }

    /// Returns true if the user has opened another model, or its trace, during the search.
    private boolean hasTurnedToAnotherModel(ConfiguredModel subject) {
        Predicate<String> isOther = it -> !ModelPaths.isSameModel(it, subject.modelNameOrPath());
        var displayed = trace.displayedTraceProperty().get();
        return (subject.prefixTrace().isEmpty()
                        && isOther.test(source.modelNameOrPathProperty().get()))
                || (!displayed.equals(traceBeforeSearch)
                        && displayed
                                .map(it -> it.configuredModel().modelNameOrPath())
                                .filter(isOther)
                                .isPresent());
    }

    public String notReadyReason() {
        return readiness.notReadyReason();
    }
}
