package dev.ironwright.workbench.state;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.workbench.bounds.SearchFormViewModel;
import dev.ironwright.workbench.claims.ClaimsPageViewModel;
import dev.ironwright.workbench.cluster.ClusterViewModel;
import dev.ironwright.workbench.explore.ExploreViewModel;
import dev.ironwright.workbench.files.ExportWriter;
import dev.ironwright.workbench.library.LibraryViewModel;
import dev.ironwright.workbench.notices.NoticesViewModel;
import dev.ironwright.workbench.picture.ExecutionDiagrams;
import dev.ironwright.workbench.questions.ConfirmationViewModel;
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
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;

import java.util.List;
import java.util.function.Consumer;

/// Owns each page's view model, and passes loaded models and results to them.
public class WindowState {

    private final LibraryViewModel library;
    private final ResultStore store;
    private final SourceViewModel source;
    private final SearchFormViewModel form;
    private final RunViewModel searchRun;
    private final TraceViewModel trace;
    private final ExecutionDiagrams diagrams;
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
        trace =
                new TraceViewModel(
                        services.disabledActionFinder(), services.codeGenerator(), threads);
        diagrams = new ExecutionDiagrams(threads);
        new DiagramBinder(diagrams).bindToSearch(searchRun);
        new DiagramBinder(diagrams).bindToTrace(trace);
        fileOutputs = new ExportWriter(threads, questions);
        explore = new ExploreViewModel(services, threads, fileOutputs);
        new DiagramBinder(explore.diagrams()).bindToSearch(searchRun);
        claims = new ClaimsPageViewModel(services, threads);
        cluster = new ClusterViewModel(services.clusterStarter(), threads);
        modelTitle =
                Bindings.createStringBinding(
                        () -> ConfiguredModel.shortName(source.modelNameOrPathProperty().get()),
                        source.modelNameOrPathProperty());
        form = new SearchFormViewModel(source.modelNameOrPathProperty(), settings);
        readiness = new RunReadiness(source, form, searchRun, explore);
        runDisabledReason = readiness.bindRunDisabledReason();
        analyses = new BackgroundAnalyses(threads, claims::addEvidence);
    }

    /// Connects the view models. Call this once, after construction.
    protected final void subscribeToChanges() {
        source.compilationStateProperty().subscribe(this::onModelStateChanged);
        source.hasUnsavedChangesProperty().subscribe(this::onDirtyChanged);
        source.setOnInputsChanged(searchRun::markOutdated);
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
        searchRun.stateProperty().subscribe(this::onRunStateChanged);
        form.commandLine()
                .subscribe(command -> {
                    searchRun.onCommandLineChanged(source.modelNameOrPathProperty().get(), command);
                    claims.markOutdated();
                    analyses.codeExport().dismissBanner();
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
        return diagrams;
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

    /// Switches to the Trace page and shows only this trace.
    public void openTrace(DisplayedTrace displayedTrace) {
        trace.showTraces(List.of(displayedTrace));
        currentPage.set(Page.TRACE);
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
        searchRun.clearResult();
        if (!searchRun.isRunning().get()) {
            trace.clear();
        }
    }

    public BackgroundAnalyses analyses() {
        return analyses;
    }

    /// Starts or ends a manual bug hunt, during which searches are disabled.
    public void setBugHunt(boolean enabled) {
        explore.bugHuntModeProperty().set(enabled);
        if (enabled) {
            searchRun.stopSearch();
            trace.clear();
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
            }
            case CompilationState.NoModel _, CompilationState.LoadFailed _ ->
                    form.clearUnlessFilled();
            case CompilationState.Compiling _ -> {}
        }
    }

    private void onDirtyChanged(boolean isDirty) {
        if (isDirty) {
            searchRun.markOutdated();
            analyses.codeExport().dismissBanner();
            claims.markOutdated();
        }
    }

    private void onRunStateChanged(RunState state) {
        if (state.isRunning()) {
            analyses.codeExport().dismissBanner();
        }
        if (!(state instanceof RunState.Finished(var subject, var report, _))) {
            return;
        }
        if (subject.prefixTrace().isEmpty()) {
            searchRun
                    .lastReportProperty()
                    .get()
                    .ifPresent(hasCounterexample -> claims.applyResult(subject, hasCounterexample));
        }
        searchRun
                .lastReportProperty()
                .get()
                .ifPresent(it -> trace.showTraces(DisplayedTrace.of(subject, it)));
        if (report.verdict() instanceof Verdict.Failed(var error, _)) {
            source.markError(subject.loadedModel(), error);
        }
        var hasCounterexample = report.verdict().counterexample().isPresent();
        if (hasCounterexample && currentPage.get() == Page.SEARCH) {
            currentPage.set(Page.TRACE);
        }
        if (report.verdict() instanceof Verdict.Failed && !hasCounterexample) {
            currentPage.set(Page.MODEL);
        }
    }

    public String notReadyReason() {
        return readiness.notReadyReason();
    }
}
