package dev.ironwright.workbench;

import com.google.common.base.Splitter;
import com.google.common.primitives.Doubles;

import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.notices.NoticesViewModel;
import dev.ironwright.workbench.services.FileSettings;
import dev.ironwright.workbench.services.Services;
import dev.ironwright.workbench.services.Settings;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.source.ModelState;
import dev.ironwright.workbench.theme.AppIcon;
import dev.ironwright.workbench.theme.Appearance;
import dev.ironwright.workbench.theme.Fonts;
import dev.ironwright.workbench.theme.Theme;

import javafx.application.Application;
import javafx.application.Platform;
import javafx.beans.value.ChangeListener;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.stage.Stage;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// The JavaFX application. Creates the main window and its services, and restores user
/// settings.
public final class WorkbenchApplication extends Application {

    /// A system property that makes the window exit once drawn, for JVM training runs.
    private static final String EXIT_AFTER_DRAWING = "ironwright.closes";

    private static final String THEME = "theme";
    private static final String SCALE = "scale";
    private static final String HUNT = "hunt";

    private final NoticesViewModel notices = new NoticesViewModel();
    private final ExecutorService pool =
            Executors.newCachedThreadPool(task -> {
                var thread = new Thread(task, "workbench");
                thread.setDaemon(true);
                return thread;
            });

    @Override
    public void start(Stage stage) {
        Thread.setDefaultUncaughtExceptionHandler(
                (_, thrown) -> Platform.runLater(() -> notices.reportError(thrown)));
        Fonts.load();
        var settings = settings();
        var appearance = new Appearance(Theme.of(settings.get(THEME).orElse("")));
        appearance.themeProperty().subscribe(now -> settings.put(THEME, now.label()));
        settings.get(SCALE).map(Doubles::tryParse).ifPresent(appearance::scale);
        appearance
                .scaleProperty()
                .subscribe(now -> settings.put(SCALE, String.valueOf(now.doubleValue())));
        var threads = new Threads(pool, Platform::runLater, notices::reportError);
        var model = new WorkbenchViewModel(Services.real(classPath()), settings, threads, notices);
        var choosers = new WindowChoosers(stage, getHostServices()::showDocument);
        var workbench = new Workbench(model, choosers, appearance);
        var scene = new Scene(workbench.root());
        workbench.install(scene);
        stage.setScene(scene);
        bindTitle(stage, model);
        new WindowBounds(settings).restore(stage);
        workbench.confirmOnClose(
                stage,
                () -> {
                    new WindowBounds(settings).save(stage);
                    model.run().stop();
                    model.cluster().close();
                });
        stage.show();
        var root = workbench.root();
        // Defer the remaining work until after the first frame.
        Panes.afterLayout(
                root, () -> Panes.afterLayout(root, () -> afterFirstFrame(stage, model, settings)));
    }

    private List<Path> classPath() {
        var value =
                getParameters() == null
                        ? ""
                        : getParameters().getNamed().getOrDefault("class-path", "");
        return Splitter.on(File.pathSeparatorChar)
                .omitEmptyStrings()
                .splitToStream(value)
                .map(Path::of)
                .toList();
    }

    private void afterFirstFrame(Stage stage, WorkbenchViewModel model, Settings settings) {
        var now = Instant.now();
        stage.getIcons().setAll(AppIcon.images());
        if (Boolean.getBoolean(EXIT_AFTER_DRAWING)) {
            exitWhenLibraryIsLoaded(stage.getScene().getRoot(), model, now);
        } else {
            open(model, settings);
        }
    }

    /// Waits until the list of built-in models has loaded, prints the startup time and exits.
    private static void exitWhenLibraryIsLoaded(Node root, WorkbenchViewModel model, Instant now) {
        if (model.library().loadingProperty().get()) {
            Panes.afterLayout(root, () -> exitWhenLibraryIsLoaded(root, model, Instant.now()));
            return;
        }
        ProcessHandle.current()
                .info()
                .startInstant()
                .map(startTime -> Duration.between(startTime, now).toMillis())
                .ifPresent(millis -> System.err.println("Drawn after " + millis + " ms."));
        Platform.exit();
    }

    private void open(WorkbenchViewModel model, Settings settings) {
        var arguments = getParameters().getUnnamed();
        if (getParameters().getNamed().containsKey(HUNT)) {
            model.explore().bugHuntProperty().set(true);
            onceReady(model.source().stateProperty(), () -> model.setBugHunt(true));
        }
        if (arguments.size() > 1) {
            var logs = Path.of(arguments.get(1)).toAbsolutePath();
            onceReady(model.source().stateProperty(), () -> model.runActions().followLogs(logs));
        }
        var last = new LastSession(settings);
        if (arguments.isEmpty()) {
            last.reopen(model);
        } else {
            model.open(LastSession.toAbsolutePath(arguments.getFirst()));
        }
        last.persistChanges(model);
    }

    /// Runs the callback once, the next time that a model compiles successfully.
    static void onceReady(ObservableValue<ModelState> state, Runnable callback) {
        state.addListener(
                new ChangeListener<>() {
                    @Override
                    public void changed(
                            ObservableValue<? extends ModelState> source,
                            ModelState before,
                            ModelState now) {
                        if (now.ready().isPresent()) {
                            state.removeListener(this);
                            Platform.runLater(callback);
                        }
                    }
                });
    }

    @Override
    public void stop() {
        pool.shutdownNow();
    }

    private Settings settings() {
        var file =
                FileSettings.defaultLocation(
                        System.getenv(),
                        Path.of(System.getProperty("user.home", ".")),
                        System.getProperty("os.name", ""));
        return new FileSettings(file, notices::inform);
    }

    private static void bindTitle(Stage stage, WorkbenchViewModel model) {
        var name = model.title();
        Runnable update =
                () ->
                        stage.setTitle(
                                name.get().isEmpty()
                                        ? "Ironwright"
                                        : (model.source().dirtyProperty().get() ? "● " : "")
                                                + name.get()
                                                + " – Ironwright");
        name.subscribe(update);
        model.source().dirtyProperty().subscribe(update);
        update.run();
    }
}
