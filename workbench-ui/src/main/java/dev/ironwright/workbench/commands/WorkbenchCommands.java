package dev.ironwright.workbench.commands;

import dev.ironwright.workbench.controls.Command;
import dev.ironwright.workbench.explore.InspectionViewModel;
import dev.ironwright.workbench.explore.PlaybackViewModel;
import dev.ironwright.workbench.platform.Shortcut;
import dev.ironwright.workbench.services.FileChoosers;
import dev.ironwright.workbench.session.WorkbenchViewModel;
import dev.ironwright.workbench.state.Page;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;

import org.kordamp.ikonli.feather.Feather;

import java.util.List;

/// All commands of the workbench, with their keyboard shortcuts. [MainMenu] arranges them in
/// menus and installs the shortcuts.
public record WorkbenchCommands(
        FileCommands fileCommands,
        RunCommands runCommands,
        ModelCommands modelCommands,
        PageCommands pageCommands,
        NavigationCommands navigationCommands,
        ViewCommands viewCommands) {

    /// Commands that open and save files.
    public record FileCommands(
            Command newProtocol,
            Command openFile,
            Command openFolder,
            Command save,
            Command saveCopy,
            Command saveTrace,
            Command compareWithStoredTrace) {

        public static FileCommands of(WorkbenchViewModel workbench, FileChoosers choosers) {
            var source = workbench.source();
            var hasOpenFile =
                    Bindings.createBooleanBinding(
                            () -> source.displayedFileProperty().get().isPresent(),
                            source.displayedFileProperty());

            return new FileCommands(
                    new Command(
                            "New protocol…",
                            Feather.FOLDER_PLUS,
                            List.of(Shortcut.NEW_PROTOCOL.keys()),
                            () -> workbench.saveActions().newProtocol(choosers)),
                    new Command(
                            "Open file…",
                            Feather.FILE,
                            List.of(Shortcut.OPEN_FILE.keys()),
                            () ->
                                    choosers.chooseFileToOpen()
                                            .ifPresent(path -> workbench.open(path.toString()))),
                    new Command(
                            "Open folder…",
                            Feather.FOLDER,
                            List.of("Shortcut+Shift+O"),
                            () ->
                                    choosers.chooseExistingFolder("Open a folder of sources")
                                            .ifPresent(path -> workbench.open(path.toString()))),
                    saveCommand(workbench, choosers),
                    new Command(
                            "Save a copy as…",
                            Feather.HARD_DRIVE,
                            List.of("Shortcut+Shift+S"),
                            hasOpenFile,
                            () -> workbench.saveActions().saveCopy(choosers)),
                    new Command(
                            "Save the trace as…",
                            Feather.DOWNLOAD,
                            List.of("Shortcut+T"),
                            workbench.traceFiles().canSaveTrace(),
                            () -> workbench.traceFiles().save(choosers)),
                    new Command(
                            "Compare with a stored trace…",
                            Feather.COLUMNS,
                            List.of(),
                            Bindings.createBooleanBinding(
                                    () -> workbench.trace().shownPathProperty().get().isPresent(),
                                    workbench.trace().shownPathProperty()),
                            () ->
                                    choosers.chooseFileToOpen()
                                            .ifPresent(workbench.traceFiles()::compareWithFile)));
        }

        private static Command saveCommand(WorkbenchViewModel workbench, FileChoosers choosers) {
            var source = workbench.source();
            var isSourceWritable =
                    Bindings.createBooleanBinding(
                            () -> source.saveLocationProperty().get().isPresent(),
                            source.saveLocationProperty());
            var isExplorePageOpen = NavigationCommands.isCurrentPage(workbench, Page.EXPLORE);
            return new Command(
                    "Save",
                    Feather.SAVE,
                    List.of(Shortcut.SAVE.keys()),
                    isSourceWritable.or(isExplorePageOpen),
                    () -> {
                        if (isExplorePageOpen.get() && !source.hasUnsavedChangesProperty().get()) {
                            workbench.explore().scenario().save(choosers);
                        } else {
                            source.saveAndCompile();
                        }
                    });
        }
    }

    /// Commands that control searches, simulations and the local cluster.
    public record RunCommands(
            Command check,
            Command pauseSearch,
            Command stopSearch,
            Command checkSelectedClaim,
            Command checkAllClaims,
            Command estimateSize,
            Command simulate,
            Command startCluster,
            Command followLogs,
            Command stopCluster) {

        public static RunCommands of(WorkbenchViewModel workbench, FileChoosers choosers) {
            var searchRun = workbench.searchRun();
            var claimActions = workbench.claimActions();
            return new RunCommands(
                    checkCommand(workbench),
                    new Command(
                            "Pause or resume",
                            Feather.PAUSE,
                            List.of("F6"),
                            searchRun.isRunning(),
                            searchRun::togglePause),
                    StopCommand.of(workbench),
                    new Command(
                            "Check only the highlighted claim",
                            Feather.CHECK_SQUARE,
                            List.of("F7"),
                            claimActions.canCheck(),
                            () -> runOnClaimsPage(workbench, claimActions::checkSelectedClaim)),
                    new Command(
                            "Check on the Claims page",
                            Feather.CHECK_SQUARE,
                            List.of("Shift+F7"),
                            claimActions.canCheck(),
                            () -> runOnClaimsPage(workbench, claimActions::checkAllClaims)),
                    new Command(
                            "Estimate the size",
                            Feather.BAR_CHART_2,
                            List.of("F8"),
                            workbench.analyses().sizeEstimation().isBusy().not(),
                            workbench.runActions()::estimateSize),
                    new Command(
                            "Simulate",
                            Feather.SHUFFLE,
                            List.of("F9"),
                            workbench.analyses().simulation().isBusy().not(),
                            workbench.runActions()::simulate),
                    new Command(
                            "Start the cluster",
                            Feather.SERVER,
                            List.of("F10"),
                            workbench.cluster().canStart(),
                            workbench.runActions()::startCluster),
                    followLogsCommand(workbench, choosers),
                    stopClusterCommand(workbench));
        }

        /// On the Claims page, a check decides every claim, and continues after a violation.
        /// Elsewhere, it searches for the first counterexample to the selected claims.
        private static Command checkCommand(WorkbenchViewModel workbench) {
            var claimActions = workbench.claimActions();
            var showsClaims =
                    workbench
                            .pageProperty()
                            .isEqualTo(Page.CLAIMS)
                            .and(Bindings.notEqual(List.of(), workbench.claims().rowsProperty()));
            return new Command(
                    "Check",
                    Feather.CHECK_SQUARE,
                    List.of("F5", "Shortcut+Enter"),
                    Bindings.when(showsClaims)
                            .then(claimActions.canCheck())
                            .otherwise(workbench.canRun()),
                    () -> {
                        if (showsClaims.get()) {
                            claimActions.checkAllClaims();
                        } else {
                            workbench.startSearch();
                        }
                    });
        }

        private static Command stopClusterCommand(WorkbenchViewModel workbench) {
            return new Command(
                    "Stop the cluster",
                    Feather.POWER,
                    List.of("Shift+F10"),
                    workbench.cluster().isRunning(),
                    workbench.cluster()::stop);
        }

        private static Command followLogsCommand(
                WorkbenchViewModel workbench, FileChoosers choosers) {
            return new Command(
                    "Follow logs…",
                    Feather.RADIO,
                    List.of(),
                    workbench.cluster().canStart(),
                    () ->
                            choosers.chooseExistingFolder("Open a folder of step logs")
                                    .ifPresent(workbench.runActions()::followLogs));
        }

        private static void runOnClaimsPage(WorkbenchViewModel workbench, Runnable action) {
            workbench.pageProperty().set(Page.CLAIMS);
            action.run();
        }
    }

    /// Commands that switch pages.
    public record PageCommands(
            Command showStartPage,
            Command showModelPage,
            Command showSearchPage,
            Command showLatestTrace,
            Command showExplorePage,
            Command showClaimsPage,
            Command showClusterPage) {

        public static PageCommands of(WorkbenchViewModel workbench, Runnable focusEditor) {
            return new PageCommands(
                    pageCommand(
                            workbench, "Start page", Feather.HOME, "Shortcut+Shift+H", Page.START),
                    new Command(
                            "Model",
                            Feather.FILE_TEXT,
                            List.of("Shortcut+1"),
                            () -> {
                                workbench.course().showModelPage();
                                focusEditor.run();
                            }),
                    pageCommand(workbench, "Search", Feather.ACTIVITY, "Shortcut+2", Page.SEARCH),
                    new Command(
                            "Latest trace",
                            Feather.GIT_COMMIT,
                            List.of(Shortcut.LATEST_TRACE.keys()),
                            workbench::showLatestTrace),
                    pageCommand(workbench, "Explore", Feather.COMPASS, "Shortcut+4", Page.EXPLORE),
                    pageCommand(workbench, "Claims", Feather.SHIELD, "Shortcut+5", Page.CLAIMS),
                    pageCommand(
                            workbench, "Implementation", Feather.CPU, "Shortcut+6", Page.CLUSTER));
        }

        private static Command pageCommand(
                WorkbenchViewModel workbench,
                String name,
                Feather icon,
                String shortcut,
                Page page) {
            return new Command(
                    name, icon, List.of(shortcut), () -> workbench.pageProperty().set(page));
        }

        List<Command> allCommands() {
            return List.of(
                    showStartPage,
                    showModelPage,
                    showSearchPage,
                    showLatestTrace,
                    showExplorePage,
                    showClaimsPage,
                    showClusterPage);
        }
    }

    /// Commands that navigate an interactive exploration.
    public record NavigationCommands(
            Command exploreFromHere,
            Command searchFromHere,
            Command stepBack,
            Command stepForward,
            Command restart,
            Command randomStep,
            List<Command> playbackCommands,
            List<Command> columnCommands,
            HostCommands hostCommands,
            FaultCommands faultCommands) {

        public static NavigationCommands of(WorkbenchViewModel workbench) {
            var isOnExplorePage = isCurrentPage(workbench, Page.EXPLORE);
            var hasTrace =
                    Bindings.createBooleanBinding(
                            () -> workbench.trace().displayedTraceProperty().get().isPresent(),
                            workbench.trace().displayedTraceProperty());
            var hasSelectedState = isOnExplorePage.or(hasTrace);

            var exploreViewModel = workbench.explore();
            return new NavigationCommands(
                    exploreFromHereCommand(workbench, hasTrace),
                    new Command(
                            "Check from here",
                            Feather.CHECK_SQUARE,
                            List.of(Shortcut.CHECK_FROM_HERE.keys()),
                            hasSelectedState,
                            workbench.runActions()::searchFromHere),
                    new Command(
                            "Step back",
                            Feather.CHEVRON_LEFT,
                            List.of(Shortcut.STEP_BACK.keys()),
                            isOnExplorePage,
                            exploreViewModel.branches()::goBack),
                    new Command(
                            "Step forward",
                            Feather.CHEVRON_RIGHT,
                            List.of(Shortcut.STEP_FORWARD.keys()),
                            isOnExplorePage,
                            exploreViewModel.branches()::goForward),
                    new Command(
                            "Back to the initial state",
                            Feather.SKIP_BACK,
                            List.of("Alt+Home"),
                            isOnExplorePage,
                            exploreViewModel::goToInitialState),
                    new Command(
                            "Random step",
                            Feather.SHUFFLE,
                            List.of(Shortcut.RANDOM_STEP.keys()),
                            isOnExplorePage,
                            exploreViewModel.actionList()::takeRandomStep),
                    createPlaybackCommands(exploreViewModel.playback(), isOnExplorePage),
                    createColumnCommands(exploreViewModel.inspection(), isOnExplorePage),
                    new HostCommands(workbench),
                    FaultCommands.of(workbench));
        }

        private static Command exploreFromHereCommand(
                WorkbenchViewModel workbench, BooleanBinding hasTrace) {
            var isOnClusterPage = isCurrentPage(workbench, Page.CLUSTER);
            var hasClusterSteps = workbench.cluster().stepsViewModel().hasStepsProperty();
            return new Command(
                    "Explore from here",
                    Feather.COMPASS,
                    List.of("Shortcut+E"),
                    hasClusterSteps.and(isOnClusterPage).or(hasTrace),
                    workbench.runActions()::exploreFromHere);
        }

        private static List<Command> createColumnCommands(
                InspectionViewModel inspection, BooleanBinding isOnExplorePage) {
            return List.of(
                    new Command(
                            "Show or hide the code",
                            Feather.CODE,
                            List.of(Shortcut.TOGGLE_CODE.keys()),
                            isOnExplorePage,
                            inspection::toggleCode),
                    new Command(
                            "Show or hide the tabs",
                            Feather.LAYOUT,
                            List.of(Shortcut.TOGGLE_SIDEBAR.keys()),
                            isOnExplorePage,
                            inspection::toggleSidebar));
        }

        private static List<Command> createPlaybackCommands(
                PlaybackViewModel playback, BooleanBinding isOnExplorePage) {
            var playingProperty = playback.playingProperty();
            return List.of(
                    new Command(
                            "Play or pause",
                            Feather.PLAY,
                            List.of(Shortcut.PLAY.keys()),
                            isOnExplorePage,
                            () -> playingProperty.set(!playingProperty.get())),
                    new Command(
                            "Deliver all",
                            Feather.MAIL,
                            List.of(Shortcut.DELIVER_ALL.keys()),
                            isOnExplorePage,
                            playback::deliverAllPackets),
                    new Command(
                            "Run until quiet",
                            Feather.FAST_FORWARD,
                            List.of(Shortcut.RUN_UNTIL_QUIET.keys()),
                            isOnExplorePage,
                            playback::runUntilQuiescent));
        }

        private static BooleanBinding isCurrentPage(WorkbenchViewModel workbench, Page page) {
            return Bindings.createBooleanBinding(
                    () -> workbench.pageProperty().get() == page, workbench.pageProperty());
        }

        List<Command> allCommands() {
            return List.of(
                    exploreFromHere, searchFromHere, stepBack, stepForward, restart, randomStep);
        }
    }
}
