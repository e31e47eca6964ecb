package dev.ironwright.workbench;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.workbench.bounds.FormViewModel;
import dev.ironwright.workbench.claims.ClaimsPageViewModel;
import dev.ironwright.workbench.cluster.ClusterViewModel;
import dev.ironwright.workbench.explore.ExplorationUpdate;
import dev.ironwright.workbench.explore.ExploreViewModel;
import dev.ironwright.workbench.files.Outputs;
import dev.ironwright.workbench.library.LibraryViewModel;
import dev.ironwright.workbench.notices.NoticesViewModel;
import dev.ironwright.workbench.picture.ExecutionDiagrams;
import dev.ironwright.workbench.questions.QuestionsViewModel;
import dev.ironwright.workbench.run.Banner;
import dev.ironwright.workbench.run.RunState;
import dev.ironwright.workbench.run.RunViewModel;
import dev.ironwright.workbench.run.Subject;
import dev.ironwright.workbench.sampling.Analyses;
import dev.ironwright.workbench.services.Services;
import dev.ironwright.workbench.services.Settings;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.source.ModelState;
import dev.ironwright.workbench.source.Recovery;
import dev.ironwright.workbench.source.SourceViewModel;
import dev.ironwright.workbench.source.UnsavedEdits;
import dev.ironwright.workbench.trace.TraceViewModel;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.beans.binding.ObjectBinding;
import javafx.beans.binding.StringBinding;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// The root view model. Owns each page's view model and passes loaded models and results to
/// them.
public final class WorkbenchViewModel {

    /// The pages of the main window.
    public enum Page {
        START,
        MODEL,
        SEARCH,
        TRACE,
        EXPLORE,
        CLAIMS,
        CLUSTER
    }

    private final LibraryViewModel library;
    private final SourceViewModel source;
    private final FormViewModel form;
    private final RunViewModel run;
    private final TraceViewModel trace;
    private final ExecutionDiagrams diagrams;
    private final ExploreViewModel explore;
    private final ClaimsPageViewModel claims;
    private final ClusterViewModel cluster;
    private final NoticesViewModel notices;
    private final ObjectProperty<Page> page = new SimpleObjectProperty<>(Page.START);
    private final StringBinding title;
    private final StringBinding disabledReason;
    private final ManualExploration manualExploration;
    private final QuestionsViewModel questions = new QuestionsViewModel();
    private final Readiness readiness;
    private final SaveActions saveActions;
    private final TraceFiles traceFiles;
    private final DrawingFiles drawings;
    private final ClaimActions claimActions;
    private final Analyses analyses;
    private final RunActions runActions;
    private final ObjectBinding<Optional<Banner>> pageBanner;

    public WorkbenchViewModel(
            Services services, Settings settings, Threads threads, NoticesViewModel notices) {
        this.notices = notices;
        library = new LibraryViewModel(services.catalog(), settings, threads);
        source = new SourceViewModel(services.opener(), threads);
        run = new RunViewModel(services.check(), threads);
        trace = new TraceViewModel(services.disabledActions(), services.codeGenerator(), threads);
        diagrams = new ExecutionDiagrams(threads);
        new DiagramSource(diagrams).bindToSearch(run);
        new DiagramSource(diagrams).bindToTrace(trace);
        var outputs = new Outputs(threads, questions);
        explore = new ExploreViewModel(services, threads, outputs);
        new DiagramSource(explore.diagrams()).bindToSearch(run);
        saveActions =
                new SaveActions(
                        this,
                        source,
                        outputs,
                        Recovery.inSettingsFolder(settings.folder(), source, threads));
        drawings = new DrawingFiles(outputs, notices, threads);
        traceFiles = new TraceFiles(this, services.opener(), outputs, threads);
        claims = new ClaimsPageViewModel(services, threads);
        cluster = new ClusterViewModel(services.cluster(), threads);
        title =
                Bindings.createStringBinding(
                        () -> Subject.shortName(source.modelNameOrPathProperty().get()),
                        source.modelNameOrPathProperty());
        form = new FormViewModel(source.modelNameOrPathProperty());
        readiness = new Readiness(source, form, run, explore);
        disabledReason =
                Bindings.createStringBinding(
                        readiness::whyNotRun,
                        source.stateProperty(),
                        source.dirtyProperty(),
                        source.conflictingFileProperty(),
                        form.problem(),
                        explore.bugHuntProperty(),
                        run.stateProperty());
        manualExploration =
                new ManualExploration(
                        this,
                        new ExplorationUpdate(explore, services.explore(), threads),
                        this::instantiate);
        analyses = new Analyses(threads);
        runActions = new RunActions(this, analyses, this::instantiate);
        pageBanner = new PageBanner(page, run, trace, claims, title).banner();
        claimActions =
                new ClaimActions(
                        claims,
                        source,
                        form,
                        explore.bugHuntProperty(),
                        this::whyNotReady,
                        this::instantiate);
        subscribeToChanges();
    }

    private void subscribeToChanges() {
        source.stateProperty().subscribe(this::onModelStateChanged);
        source.dirtyProperty().subscribe(this::onDirtyChanged);
        run.stateProperty().subscribe(this::onRunStateChanged);
        form.command()
                .subscribe(command -> {
                    run.commandChanged(source.modelNameOrPathProperty().get(), command);
                    claims.markOutdated();
                });
    }

    public LibraryViewModel library() {
        return library;
    }

    public SourceViewModel source() {
        return source;
    }

    public FormViewModel form() {
        return form;
    }

    public RunViewModel run() {
        return run;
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

    public ClaimActions claimActions() {
        return claimActions;
    }

    /// Switches to the Trace page and shows only this trace.
    public void openTrace(DisplayedTrace displayedTrace) {
        trace.showTraces(List.of(displayedTrace));
        page.set(Page.TRACE);
    }

    public NoticesViewModel notices() {
        return notices;
    }

    /// The current page. It also changes when a search starts or finds a counterexample.
    public ObjectProperty<Page> pageProperty() {
        return page;
    }

    /// The open model's protocol name or file name, without its folder.
    public StringBinding title() {
        return title;
    }

    /// Why Run is disabled, or an empty string.
    public StringBinding disabledReason() {
        return disabledReason;
    }

    /// A page-specific banner that overrides the last search's verdict.
    public ObjectBinding<Optional<Banner>> pageBanner() {
        return pageBanner;
    }

    public BooleanBinding runnable() {
        return disabledReason.isEmpty();
    }

    public QuestionsViewModel questions() {
        return questions;
    }

    public SaveActions saveActions() {
        return saveActions;
    }

    public TraceFiles traceFiles() {
        return traceFiles;
    }

    public DrawingFiles drawings() {
        return drawings;
    }

    /// Opens a built-in protocol, a variant, a file, a folder, a jar, a stored trace or a scenario,
    /// after prompting about unsaved edits.
    public void open(String modelNameOrPath) {
        saveActions.confirmDiscardingEdits(() -> {
            if (TraceFiles.isItfFile(modelNameOrPath)) {
                traceFiles.open(Path.of(modelNameOrPath));
            } else if (modelNameOrPath.endsWith(".scenario")) {
                manualExploration.openScenario(Path.of(modelNameOrPath));
            } else {
                show(modelNameOrPath);
            }
        });
    }

    /// Opens a model without prompting about unsaved edits.
    void show(String modelNameOrPath) {
        resetForModel(modelNameOrPath);
        source.open(modelNameOrPath);
    }

    void recover(UnsavedEdits edits, Runnable callback) {
        resetForModel(edits.modelNameOrPath());
        source.recover(edits, callback);
    }

    private void resetForModel(String modelNameOrPath) {
        if (library.isFile(modelNameOrPath)) {
            library.addRecent(modelNameOrPath);
        }
        if (!source.modelNameOrPathProperty().get().isEmpty()) {
            notices.dismissErrors();
        }
        form.prepareForAnotherModel();
        claims.clear();
        analyses.clear();
        run.clearResult();
        if (!run.running().get()) {
            trace.clear();
        }
        page.set(Page.MODEL);
    }

    /// Saves edits, compiles the model and starts a search.
    public void start() {
        runActions.run();
    }

    public RunActions runActions() {
        return runActions;
    }

    public Analyses analyses() {
        return analyses;
    }

    /// Starts or ends a manual bug hunt, during which searches are disabled.
    public void setBugHunt(boolean enabled) {
        explore.bugHuntProperty().set(enabled);
        if (enabled) {
            run.stop();
            trace.clear();
            page.set(Page.EXPLORE);
        }
    }

    public ManualExploration manualExploration() {
        return manualExploration;
    }

    /// Instantiates the model with the form's bounds and passes it to `callback`.
    private void instantiate(Loaded model, Consumer<Subject> callback) {
        try {
            callback.accept(
                    new Subject(
                            source.modelNameOrPathProperty().get(),
                            model,
                            form.instance(model),
                            form.options().plan(),
                            form.command().get()));
        } catch (MistakeException e) {
            page.set(Page.MODEL);
            source.markError(model, e.mistake());
            notices.reportError(e);
        } catch (IllegalArgumentException e) {
            // The model rejected the bounds.
            notices.inform(String.valueOf(e.getMessage()));
        }
    }

    private void onModelStateChanged(ModelState state) {
        switch (state) {
            case ModelState.Ready(var model) -> {
                form.showModel(model);
                claims.show(model);
                if (page.get() == Page.EXPLORE) {
                    manualExploration.beginIfNeeded();
                }
            }
            case ModelState.None _, ModelState.Broken _ -> form.emptyUnlessFilled();
            case ModelState.Compiling _ -> {}
        }
    }

    private void onDirtyChanged(boolean dirty) {
        if (dirty) {
            run.markOutdated();
            claims.markOutdated();
        }
    }

    private void onRunStateChanged(RunState state) {
        if (!(state instanceof RunState.Finished(var subject, var report, _))) {
            return;
        }
        if (subject.prefix().isEmpty()) {
            run.resultProperty()
                    .get()
                    .ifPresent(hasCounterexample -> claims.applyResult(subject, hasCounterexample));
        }
        run.resultProperty()
                .get()
                .ifPresent(it -> trace.showTraces(DisplayedTrace.of(subject, it)));
        if (report.verdict() instanceof Verdict.Failed(var error, _)) {
            source.markError(subject.model(), error);
        }
        var hasCounterexample = report.verdict().counterexample().isPresent();
        if (hasCounterexample && page.get() == Page.SEARCH) {
            page.set(Page.TRACE);
        }
        if (report.verdict() instanceof Verdict.Failed && !hasCounterexample) {
            page.set(Page.MODEL);
        }
    }

    String whyNotReady() {
        return readiness.whyNotReady();
    }
}
