package dev.ironwright.workbench.session;

import dev.ironwright.workbench.actions.ClaimActions;
import dev.ironwright.workbench.actions.CourseActions;
import dev.ironwright.workbench.actions.DiagramExporter;
import dev.ironwright.workbench.actions.FileOpener;
import dev.ironwright.workbench.actions.ManualExploration;
import dev.ironwright.workbench.actions.ModelSwitcher;
import dev.ironwright.workbench.actions.RunActions;
import dev.ironwright.workbench.actions.SaveActions;
import dev.ironwright.workbench.actions.TraceFiles;
import dev.ironwright.workbench.actions.UnboundedFields;
import dev.ironwright.workbench.course.LabViewModel;
import dev.ironwright.workbench.explore.ExplorationReplayer;
import dev.ironwright.workbench.notices.NoticesViewModel;
import dev.ironwright.workbench.run.Banner;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.CourseService;
import dev.ironwright.workbench.services.Settings;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.source.CompilationState;
import dev.ironwright.workbench.source.UnsavedEditBackups;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.state.PageBanner;
import dev.ironwright.workbench.state.WindowState;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.beans.binding.ObjectBinding;

import java.util.List;
import java.util.Optional;

/// The root view model: the window's state, together with the actions that change it.
public final class WorkbenchViewModel extends WindowState {
    private final ModelSwitcher switcher;
    private final FileOpener opener;
    private final ManualExploration manualExploration;
    private final SaveActions saveActions;
    private final TraceFiles traceFiles;
    private final DiagramExporter diagramExporter;
    private final ClaimActions claimActions;
    private final RunActions runActions;
    private final UnboundedFields unboundedFields;
    private final CourseActions course;
    private final ObjectBinding<List<DisplayedTrace>> bannerTraces;
    private final ObjectBinding<Optional<Banner>> pageBanner;

    public WorkbenchViewModel(
            BackendServices services,
            Settings settings,
            Threads threads,
            NoticesViewModel notices) {
        super(services, settings, threads, notices);
        switcher = new ModelSwitcher(this, new LabViewModel(services.modelLoader(), threads));
        var backups =
                UnsavedEditBackups.inSettingsFolder(settings.settingsFolder(), source(), threads);
        saveActions = new SaveActions(this, switcher, backups);
        diagramExporter = new DiagramExporter(fileOutputs(), notices, threads);
        traceFiles = new TraceFiles(this, switcher, services.modelLoader(), threads);
        var replayer = new ExplorationReplayer(explore(), services.explorerFactory(), threads);
        manualExploration = new ManualExploration(this, switcher, replayer);
        opener = new FileOpener(switcher, traceFiles, manualExploration, notices);
        runActions = new RunActions(this, manualExploration);
        unboundedFields = new UnboundedFields(this, threads);
        var banners = new PageBanner(this);
        pageBanner = banners.bannerBinding();
        bannerTraces = banners.tracesBinding(pageBanner);
        claimActions = new ClaimActions(this);
        course =
                new CourseActions(
                        this, switcher, opener, services.protocolCatalog(), settings, threads);
        new GeneratedCodePreference(settings)
                .applyTo(
                        trace().codeViewModel(),
                        course.lab().labProperty().map(Optional::isPresent));
        var isExercise =
                explore()
                        .bugHuntModeProperty()
                        .or(course.lab().labProperty().isNotEqualTo(Optional.empty()));
        trace().codeViewModel().concealsVariantProperty().bind(isExercise);
        var suspects = explore().suspects();
        suspects.persistIn(settings);
        suspects.allowedByLabProperty()
                .bind(
                        course.lab()
                                .labProperty()
                                .map(it -> it.map(CourseService.Lab::allowsSuspects).orElse(true)));

        subscribeToChanges();
        source().compilationStateProperty().subscribe(this::exploreIfShown);
    }

    private void exploreIfShown(CompilationState state) {
        if (state instanceof CompilationState.Ready && pageProperty().get() == Page.EXPLORE) {
            manualExploration.beginIfNeeded();
        }
    }

    /// See [FileOpener#open].
    public void open(String modelNameOrPath) {
        opener.open(modelNameOrPath);
    }

    public ModelSwitcher switcher() {
        return switcher;
    }

    /// Saves edits, compiles the model and starts a search.
    public void startSearch() {
        runActions.startSearch();
    }

    public CourseActions course() {
        return course;
    }

    public ClaimActions claimActions() {
        return claimActions;
    }

    /// A page-specific banner that overrides the last search's verdict.
    public ObjectBinding<Optional<Banner>> pageBanner() {
        return pageBanner;
    }

    /// The traces of the result that the banner describes.
    public ObjectBinding<List<DisplayedTrace>> bannerTraces() {
        return bannerTraces;
    }

    public SaveActions saveActions() {
        return saveActions;
    }

    public TraceFiles traceFiles() {
        return traceFiles;
    }

    public DiagramExporter diagramExporter() {
        return diagramExporter;
    }

    public UnboundedFields unboundedFields() {
        return unboundedFields;
    }

    public RunActions runActions() {
        return runActions;
    }

    public ManualExploration manualExploration() {
        return manualExploration;
    }
}
