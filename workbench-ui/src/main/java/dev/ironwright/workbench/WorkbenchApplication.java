package dev.ironwright.workbench;

import com.google.common.base.Splitter;
import com.google.common.primitives.Doubles;

import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.notices.NoticesViewModel;
import dev.ironwright.workbench.platform.DesktopOpener;
import dev.ironwright.workbench.platform.PlatformChoosers;
import dev.ironwright.workbench.platform.WindowBounds;
import dev.ironwright.workbench.results.store.ResultStore;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.FileSettings;
import dev.ironwright.workbench.services.Settings;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.session.LastSession;
import dev.ironwright.workbench.session.WorkbenchViewModel;
import dev.ironwright.workbench.state.ModelPaths;
import dev.ironwright.workbench.theme.AppIcon;
import dev.ironwright.workbench.theme.Appearance;
import dev.ironwright.workbench.theme.Fonts;
import dev.ironwright.workbench.theme.Theme;

import javafx.application.Application;
import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.stage.Stage;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/// The JavaFX application. Creates the main window and its services, and restores user
/// settings.
public final class WorkbenchApplication extends Application {

    /// A system property that makes the window exit once drawn, for JVM training runs.
    private static final String EXIT_AFTER_DRAW_PROPERTY = "ironwright.closes";

    private static final String THEME_KEY = "theme";
    private static final String SCALE_KEY = "scale";
    private static final String BUG_HUNT_OPTION = "hunt";

    private Optional<ResultStore> resultStore = Optional.empty();
    private final NoticesViewModel notices = new NoticesViewModel();
    private final ExecutorService backgroundExecutor =
            Executors.newCachedThreadPool(task -> {
                var thread = new Thread(task, "workbench");
                thread.setDaemon(true);
                return thread;
            });

    @Override
    public void start(Stage stage) {
        Thread.setDefaultUncaughtExceptionHandler(
                (_, throwable) -> Platform.runLater(() -> notices.reportError(throwable)));
        Fonts.loadBundledFonts();
        var settings = loadSettings();
        var appearance = new Appearance(Theme.fromSettingsName(settings.get(THEME_KEY).orElse("")));
        appearance
                .themeProperty()
                .subscribe(newValue -> settings.put(THEME_KEY, newValue.settingsName()));
        settings.get(SCALE_KEY).map(Doubles::tryParse).ifPresent(appearance::setZoomFactor);
        appearance
                .zoomFactorProperty()
                .subscribe(newValue ->
                        settings.put(SCALE_KEY, String.valueOf(newValue.doubleValue())));
        var threads = new Threads(backgroundExecutor, Platform::runLater, notices::reportError);
        var viewModel =
                new WorkbenchViewModel(
                        BackendServices.production(classPath()), settings, threads, notices);
        resultStore = Optional.of(viewModel.store());
        WorkbenchApp.launchedCourse().ifPresent(viewModel.course()::install);
        var choosers = new PlatformChoosers(stage, addressOpener(threads));
        viewModel
                .source()
                .saveLocationProperty()
                .subscribe(it -> it.ifPresent(choosers::startBeside));
        var workbench = new Workbench(viewModel, choosers, appearance);
        var scene = new Scene(workbench.root());
        workbench.installOnScene(scene);
        stage.setScene(scene);
        bindTitle(stage, viewModel);
        new WindowBounds(settings).restore(stage);
        workbench.confirmOnClose(
                stage,
                () -> {
                    new WindowBounds(settings).save(stage);
                    viewModel.searchRun().stopSearch();
                    viewModel.cluster().close();
                });
        stage.show();
        var root = workbench.root();
        // Defer the remaining work until after the first frame.
        Panes.runAfterLayout(
                root,
                () ->
                        Panes.runAfterLayout(
                                root, () -> afterFirstFrame(stage, viewModel, settings)));
    }

    /// Returns the function that opens an address. Windows and macOS always have a browser.
    private Consumer<String> addressOpener(Threads threads) {
        var osName = System.getProperty("os.name", "");
        return osName.startsWith("Windows") || osName.startsWith("Mac")
                ? getHostServices()::showDocument
                : new DesktopOpener(DesktopOpener.UNIX_PROGRAMS, threads)::open;
    }

    private List<Path> classPath() {
        var classPathText =
                getParameters() == null
                        ? ""
                        : getParameters().getNamed().getOrDefault("class-path", "");
        return Splitter.on(File.pathSeparatorChar)
                .omitEmptyStrings()
                .splitToStream(classPathText)
                .map(Path::of)
                .toList();
    }

    private void afterFirstFrame(Stage stage, WorkbenchViewModel viewModel, Settings settings) {
        var drawnAt = Instant.now();
        stage.getIcons().setAll(AppIcon.imagesInAllSizes());
        if (Boolean.getBoolean(EXIT_AFTER_DRAW_PROPERTY)) {
            exitWhenLibraryIsLoaded(stage.getScene().getRoot(), viewModel, drawnAt);
        } else {
            openInitialModel(viewModel, settings);
        }
    }

    /// Waits until the list of built-in models has loaded, prints the startup time and exits.
    private static void exitWhenLibraryIsLoaded(
            Node root, WorkbenchViewModel viewModel, Instant drawnAt) {
        if (viewModel.library().loadingProperty().get()) {
            Panes.runAfterLayout(
                    root, () -> exitWhenLibraryIsLoaded(root, viewModel, Instant.now()));
            return;
        }
        ProcessHandle.current()
                .info()
                .startInstant()
                .map(startTime -> Duration.between(startTime, drawnAt).toMillis())
                .ifPresent(startupMillis ->
                        System.err.println("Drawn after " + startupMillis + " ms."));
        Platform.exit();
    }

    private void openInitialModel(WorkbenchViewModel viewModel, Settings settings) {
        var arguments = getParameters().getUnnamed();
        if (getParameters().getNamed().containsKey(BUG_HUNT_OPTION)) {
            viewModel.explore().bugHuntModeProperty().set(true);
            LastSession.runWhenModelReady(
                    viewModel.source().compilationStateProperty(),
                    () -> viewModel.setBugHunt(true));
        }
        if (arguments.size() > 1) {
            var logFolder = Path.of(arguments.get(1)).toAbsolutePath();
            LastSession.runWhenModelReady(
                    viewModel.source().compilationStateProperty(),
                    () -> viewModel.runActions().followLogs(logFolder));
        }
        var lastSession = new LastSession(settings);
        lastSession.persistChanges(viewModel);
        if (arguments.isEmpty()) {
            lastSession.reopen(viewModel);
        } else {
            viewModel.open(ModelPaths.toAbsolutePath(arguments.getFirst()));
        }
    }

    @Override
    public void stop() throws InterruptedException {
        if (resultStore.isPresent()) {
            resultStore.get().flush();
        }
        backgroundExecutor.shutdownNow();
    }

    private Settings loadSettings() {
        var settingsFile =
                FileSettings.defaultLocation(
                        System.getenv(),
                        Path.of(System.getProperty("user.home", ".")),
                        System.getProperty("os.name", ""));
        return new FileSettings(settingsFile, notices::showInformation);
    }

    private static void bindTitle(Stage stage, WorkbenchViewModel viewModel) {
        var modelTitle = viewModel.modelTitle();
        Runnable updateTitle =
                () ->
                        stage.setTitle(
                                modelTitle.get().isEmpty()
                                        ? "Ironwright"
                                        : (viewModel.source().hasUnsavedChangesProperty().get()
                                                        ? "● "
                                                        : "")
                                                + modelTitle.get()
                                                + " – Ironwright");
        modelTitle.subscribe(updateTitle);
        viewModel.source().hasUnsavedChangesProperty().subscribe(updateTitle);
        updateTitle.run();
    }
}
