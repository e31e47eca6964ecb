package dev.ironwright.workbench;

import dev.ironwright.workbench.WorkbenchViewModel.Page;
import dev.ironwright.workbench.controls.Command;
import dev.ironwright.workbench.explore.PlaybackViewModel;
import dev.ironwright.workbench.services.Choosers;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;

import org.kordamp.ikonli.feather.Feather;

import java.util.List;

/// All commands of the workbench, with their keyboard shortcuts. [MainMenu] arranges them in
/// menus and installs the shortcuts.
record Commands(
        Files files,
        Runs runs,
        ModelCommands modelCommands,
        Pages pages,
        Navigation navigation,
        ViewCommands views) {

    /// Commands that open and save files.
    record Files(
            Command newProtocol,
            Command open,
            Command openFolder,
            Command save,
            Command saveCopy,
            Command saveTrace,
            Command compareStored) {

        static Files of(WorkbenchViewModel model, Choosers choosers) {
            var source = model.source();
            var open =
                    Bindings.createBooleanBinding(
                            () -> source.fileProperty().get().isPresent(), source.fileProperty());

            return new Files(
                    new Command(
                            "New protocol…",
                            Feather.PLUS,
                            List.of("Shortcut+N"),
                            () -> model.saveActions().newProtocol(choosers)),
                    new Command(
                            "Open file…",
                            Feather.FILE_PLUS,
                            List.of("Shortcut+O"),
                            () -> choosers.file().ifPresent(path -> model.open(path.toString()))),
                    new Command(
                            "Open folder…",
                            Feather.FOLDER_PLUS,
                            List.of("Shortcut+Shift+O"),
                            () ->
                                    choosers.folder("Open a folder of sources")
                                            .ifPresent(path -> model.open(path.toString()))),
                    save(model, choosers),
                    new Command(
                            "Save a copy as…",
                            Feather.COPY,
                            List.of("Shortcut+Shift+S"),
                            open,
                            () -> model.saveActions().saveCopy(choosers)),
                    new Command(
                            "Save the trace as…",
                            Feather.DOWNLOAD,
                            List.of("Shortcut+T"),
                            model.traceFiles().savable(),
                            () -> model.traceFiles().save(choosers)),
                    new Command(
                            "Compare with a stored trace…",
                            Feather.COLUMNS,
                            List.of(),
                            Bindings.createBooleanBinding(
                                    () -> model.trace().displayedTraceProperty().get().isPresent(),
                                    model.trace().displayedTraceProperty()),
                            () -> choosers.file().ifPresent(model.traceFiles()::compare)));
        }

        private static Command save(WorkbenchViewModel model, Choosers choosers) {
            var source = model.source();
            var writable =
                    Bindings.createBooleanBinding(
                            () -> source.saveLocationProperty().get().isPresent(),
                            source.saveLocationProperty());
            var explorePageOpen = Navigation.isCurrentPage(model, Page.EXPLORE);
            return new Command(
                    "Save",
                    Feather.SAVE,
                    List.of("Shortcut+S"),
                    writable.or(explorePageOpen),
                    () -> {
                        if (explorePageOpen.get() && !source.dirtyProperty().get()) {
                            model.explore().scenario().saveAs(choosers);
                        } else {
                            source.save();
                        }
                    });
        }
    }

    /// Commands that control searches, simulations and the local cluster.
    record Runs(
            Command start,
            Command pause,
            Command stop,
            Command checkOne,
            Command checkAll,
            Command estimate,
            Command simulate,
            Command startCluster,
            Command followLogs,
            Command stopCluster) {

        static Runs of(WorkbenchViewModel model, Choosers choosers) {
            var run = model.run();
            return new Runs(
                    new Command(
                            "Run",
                            Feather.PLAY,
                            List.of("F5", "Shortcut+Enter"),
                            model.runnable(),
                            model::start),
                    new Command(
                            "Pause or resume",
                            Feather.PAUSE,
                            List.of("F6"),
                            run.running(),
                            run::togglePause),
                    new Command(
                            "Stop",
                            Feather.SQUARE,
                            List.of("Shift+F5", "Esc"),
                            run.running(),
                            run::stop),
                    new Command(
                            "Check the claim",
                            Feather.CHECK,
                            List.of("F7"),
                            model.claimActions().canCheck(),
                            () -> runOnClaimsPage(model, model.claimActions()::checkSelected)),
                    new Command(
                            "Check all claims",
                            Feather.CHECK_SQUARE,
                            List.of("Shift+F7"),
                            model.claimActions().canCheck(),
                            () -> runOnClaimsPage(model, model.claimActions()::checkAll)),
                    new Command(
                            "Estimate the size",
                            Feather.BAR_CHART_2,
                            List.of("F8"),
                            model.analyses().estimation().isBusy().not(),
                            model.runActions()::estimate),
                    new Command(
                            "Simulate",
                            Feather.SHUFFLE,
                            List.of("F9"),
                            model.analyses().simulation().isBusy().not(),
                            model.runActions()::simulate),
                    new Command(
                            "Start the cluster",
                            Feather.SERVER,
                            List.of("F10"),
                            model.cluster().startable(),
                            model.runActions()::startCluster),
                    followLogs(model, choosers),
                    new Command(
                            "Stop the cluster",
                            Feather.POWER,
                            List.of("Shift+F10"),
                            model.cluster().running(),
                            model.cluster()::stop));
        }

        private static Command followLogs(WorkbenchViewModel model, Choosers choosers) {
            return new Command(
                    "Follow logs…",
                    Feather.FOLDER,
                    List.of(),
                    model.cluster().startable(),
                    () ->
                            choosers.folder("Open a folder of step logs")
                                    .ifPresent(model.runActions()::followLogs));
        }

        private static void runOnClaimsPage(WorkbenchViewModel model, Runnable action) {
            model.pageProperty().set(Page.CLAIMS);
            action.run();
        }
    }

    /// Commands that switch pages.
    record Pages(
            Command start,
            Command model,
            Command search,
            Command trace,
            Command explore,
            Command claims,
            Command cluster) {

        static Pages of(WorkbenchViewModel window) {
            return new Pages(
                    page(window, "Start page", Feather.HOME, "Shortcut+Shift+H", Page.START),
                    page(window, "Model", Feather.FILE_TEXT, "Shortcut+1", Page.MODEL),
                    page(window, "Search", Feather.ACTIVITY, "Shortcut+2", Page.SEARCH),
                    page(window, "Trace", Feather.GIT_COMMIT, "Shortcut+3", Page.TRACE),
                    page(window, "Explore", Feather.COMPASS, "Shortcut+4", Page.EXPLORE),
                    page(window, "Claims", Feather.CHECK_SQUARE, "Shortcut+5", Page.CLAIMS),
                    page(window, "Cluster", Feather.SERVER, "Shortcut+6", Page.CLUSTER));
        }

        private static Command page(
                WorkbenchViewModel window, String name, Feather icon, String key, Page page) {
            return new Command(name, icon, List.of(key), () -> window.pageProperty().set(page));
        }

        List<Command> all() {
            return List.of(start, model, search, trace, explore, claims, cluster);
        }
    }

    /// Commands that navigate an interactive exploration.
    record Navigation(
            Command exploreFromHere,
            Command searchFromHere,
            Command undo,
            Command redo,
            Command back,
            Command forward,
            Command restart,
            Command random,
            List<Command> playback) {

        static Navigation of(WorkbenchViewModel window) {
            var onExplorePage = isCurrentPage(window, Page.EXPLORE);
            var hasTrace =
                    Bindings.createBooleanBinding(
                            () -> window.trace().displayedTraceProperty().get().isPresent(),
                            window.trace().displayedTraceProperty());
            var hasSelectedState = onExplorePage.or(hasTrace);

            var explore = window.explore();
            return new Navigation(
                    exploreFromHere(window, hasTrace),
                    new Command(
                            "Check from here",
                            Feather.PLAY_CIRCLE,
                            List.of("Shortcut+F5"),
                            hasSelectedState,
                            window.runActions()::searchFromHere),
                    new Command(
                            "Undo in Explore",
                            Feather.CORNER_UP_LEFT,
                            List.of("Shortcut+Z"),
                            onExplorePage,
                            explore::undo),
                    new Command(
                            "Redo in Explore",
                            Feather.CORNER_UP_RIGHT,
                            List.of("Shortcut+Shift+Z", "Shortcut+Y"),
                            onExplorePage,
                            explore::redo),
                    new Command(
                            "Step back",
                            Feather.CHEVRON_LEFT,
                            List.of("Alt+Left"),
                            onExplorePage,
                            explore::back),
                    new Command(
                            "Step forward",
                            Feather.CHEVRON_RIGHT,
                            List.of("Alt+Right"),
                            onExplorePage,
                            explore::forward),
                    new Command(
                            "Back to the initial state",
                            Feather.SKIP_BACK,
                            List.of("Alt+Home"),
                            onExplorePage,
                            explore::restart),
                    new Command(
                            "Random step",
                            Feather.SHUFFLE,
                            List.of("Shortcut+R"),
                            onExplorePage,
                            explore.choices()::takeRandomStep),
                    playback(explore.playback(), onExplorePage));
        }

        private static Command exploreFromHere(WorkbenchViewModel window, BooleanBinding hasTrace) {
            var onClusterPage = isCurrentPage(window, Page.CLUSTER);
            var hasClusterSteps = window.cluster().steps().hasStepsProperty();
            return new Command(
                    "Explore from here",
                    Feather.COMPASS,
                    List.of("Shortcut+E"),
                    hasClusterSteps.and(onClusterPage).or(hasTrace),
                    window.runActions()::exploreFromHere);
        }

        private static List<Command> playback(
                PlaybackViewModel model, BooleanBinding onExplorePage) {
            var playing = model.playingProperty();
            return List.of(
                    new Command(
                            "Play or pause",
                            Feather.PLAY,
                            List.of("Shortcut+P"),
                            onExplorePage,
                            () -> playing.set(!playing.get())),
                    new Command(
                            "Deliver all",
                            Feather.MAIL,
                            List.of("Shortcut+D"),
                            onExplorePage,
                            model::deliverAll),
                    new Command(
                            "Run until quiet",
                            Feather.FAST_FORWARD,
                            List.of("Shortcut+U"),
                            onExplorePage,
                            model::runUntilQuiet));
        }

        private static BooleanBinding isCurrentPage(WorkbenchViewModel window, Page page) {
            return Bindings.createBooleanBinding(
                    () -> window.pageProperty().get() == page, window.pageProperty());
        }

        List<Command> all() {
            return List.of(
                    exploreFromHere, searchFromHere, undo, redo, back, forward, restart, random);
        }
    }
}
