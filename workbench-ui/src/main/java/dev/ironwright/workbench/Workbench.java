package dev.ironwright.workbench;

import com.google.common.base.Suppliers;

import dev.ironwright.workbench.commands.EditCommands;
import dev.ironwright.workbench.commands.MainMenu;
import dev.ironwright.workbench.commands.ModelCommands;
import dev.ironwright.workbench.commands.Toolbar;
import dev.ironwright.workbench.commands.ViewCommands;
import dev.ironwright.workbench.commands.WorkbenchCommands;
import dev.ironwright.workbench.controls.FocusRing;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.controls.ScaledPane;
import dev.ironwright.workbench.controls.TextSelection;
import dev.ironwright.workbench.explore.ExploreView;
import dev.ironwright.workbench.library.LibraryView;
import dev.ironwright.workbench.notices.NoticesView;
import dev.ironwright.workbench.platform.DroppedFiles;
import dev.ironwright.workbench.platform.Shortcut;
import dev.ironwright.workbench.questions.ConfirmationDialogView;
import dev.ironwright.workbench.services.FileChoosers;
import dev.ironwright.workbench.session.WorkbenchViewModel;
import dev.ironwright.workbench.source.EditorFocus;
import dev.ironwright.workbench.source.SourceView;
import dev.ironwright.workbench.start.GuideBar;
import dev.ironwright.workbench.start.GuideViewModel;
import dev.ironwright.workbench.start.StartPage;
import dev.ironwright.workbench.state.Page;
import dev.ironwright.workbench.theme.Appearance;
import dev.ironwright.workbench.theme.PopupScaling;

import javafx.application.Platform;
import javafx.beans.property.BooleanProperty;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.SplitPane;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;
import javafx.stage.Window;
import javafx.stage.WindowEvent;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// The root view of the main window: toolbar, protocol library, status banner and pages.
public final class Workbench implements ViewCommands.WindowActions {

    private static final double LIBRARY_WIDTH = 260;
    private static final double MIN_WIDTH_FOR_LIBRARY = 1600;
    private static final double MIN_WIDTH_FOR_BROWSING = 960;
    private static final Executor AFTER_POLL_INTERVAL =
            CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Platform::runLater);

    private final WorkbenchViewModel viewModel;
    private final WorkbenchCommands commands;
    private final FileChoosers choosers;
    private final MainMenu mainMenu;
    private final SourceView sourceView;
    private final LibraryView libraryView;
    private final Supplier<ExploreView> explorePage;
    private final SplitPane mainSplitPane = new SplitPane();
    private final BorderPane contentPane = new BorderPane();
    private final StackPane root = new StackPane();
    private final ScaledPane scaledRoot;
    private final BooleanProperty isPresenting;
    private final TextSelection textSelection = new TextSelection();
    private final FocusRing focusRing = new FocusRing();
    private boolean isLibraryAutoHidden;
    private int visibilityChangeCount;

    public Workbench(WorkbenchViewModel viewModel, FileChoosers choosers, Appearance appearance) {
        this.viewModel = viewModel;
        this.choosers = choosers;
        isPresenting = viewModel.explore().presentationModeProperty();
        commands =
                new WorkbenchCommands(
                        WorkbenchCommands.FileCommands.of(viewModel, choosers),
                        WorkbenchCommands.RunCommands.of(viewModel, choosers),
                        ModelCommands.of(viewModel, choosers),
                        WorkbenchCommands.PageCommands.of(viewModel, this::focusEditor),
                        WorkbenchCommands.NavigationCommands.of(viewModel),
                        ViewCommands.of(this, appearance));
        sourceView =
                new SourceView(
                        viewModel.source(),
                        commands.fileCommands().saveCopy()::run,
                        () -> viewModel.saveActions().saveEditorVersion(choosers),
                        viewModel.notices()::showInformation);
        mainMenu = createMenus();
        libraryView =
                new LibraryView(
                        viewModel.library(),
                        viewModel.source().modelNameOrPathProperty(),
                        viewModel::open,
                        commands.fileCommands().openFile().createIconButton(),
                        commands.fileCommands().openFolder().createIconButton());
        libraryView.setMinWidth(180);
        var pageFactory = new PageFactory(viewModel, commands, sourceView, appearance, choosers);
        explorePage = Suppliers.memoize(pageFactory::createExplorePage);
        mainSplitPane.getItems().setAll(libraryView, createCenterPane(pageFactory));
        mainSplitPane.getStyleClass().add("columns");
        Panes.setFirstItemWidth(mainSplitPane, libraryView, LIBRARY_WIDTH);
        root.getStyleClass().add("workbench");
        var toolbar = new Toolbar(viewModel, commands, mainMenu, appearance);
        contentPane.setTop(toolbar);
        isPresenting.subscribe(presentationOn -> Panes.setShown(toolbar, !presentationOn));
        var noticesView = new NoticesView(viewModel.notices());
        StackPane.setAlignment(noticesView, Pos.BOTTOM_CENTER);
        contentPane.setCenter(new StackPane(mainSplitPane, noticesView));
        root.getChildren()
                .setAll(
                        contentPane,
                        new ConfirmationDialogView(viewModel.questions(), contentPane),
                        textSelection,
                        focusRing);
        scaledRoot =
                new ScaledPane(root, appearance.zoomFactorProperty(), appearance::setZoomFactor);
        appearance.applyStyleSheets(scaledRoot);
        installPresentationMode();
        viewModel
                .source()
                .saveLocationProperty()
                .subscribe((_, _) -> autoHideLibrary(viewModel.pageProperty().get()));
        mainSplitPane
                .widthProperty()
                .map(_ -> isTooNarrowForLibrary())
                .subscribe((_, _) -> autoHideLibrary(viewModel.pageProperty().get()));
        viewModel.library().loadProtocols();
    }

    /// Enlarges the window's content in presentation mode, and lets Esc leave that mode
    /// unless it stops a run or closes the field for questions.
    private void installPresentationMode() {
        isPresenting.subscribe(scaledRoot::setEnlarged);
        contentPane.addEventFilter(
                KeyEvent.KEY_PRESSED,
                event -> {
                    if (event.getCode() == KeyCode.ESCAPE && isPresenting.get()) {
                        var playback = viewModel.explore().playback();
                        var showsQuestion = viewModel.explore().ask().shownInPresentationProperty();
                        if (playback.schedulerRunningProperty().get()) {
                            playback.stop();
                        } else if (showsQuestion.get()) {
                            showsQuestion.set(false);
                        } else {
                            isPresenting.set(false);
                        }
                        event.consume();
                    }
                });
    }

    /// Creates the editor's context menu and the menu bar, and returns the latter.
    private MainMenu createMenus() {
        var editCommands = new EditCommands(viewModel, sourceView, root);
        sourceView.setContextCommands(
                editCommands.contextMenuSections(commands.viewCommands().editCommands()));
        return new MainMenu(commands, editCommands);
    }

    private void focusEditor() {
        sourceView.focusEditor();
    }

    public Parent root() {
        return scaledRoot;
    }

    /// Installs shortcuts, file dropping and polling for external changes.
    public void installOnScene(Scene scene) {
        mainMenu.installShortcuts(scene);
        textSelection.install(scene);
        focusRing.install(scene);
        new EditorFocus(scene, viewModel.source(), sourceView).install(libraryView);
        DroppedFiles.installDropHandler(scene, viewModel::open);
        scene.windowProperty()
                .subscribe(window -> {
                    if (window != null) {
                        PopupScaling.scalePopupsOf(window, scaledRoot.effectiveScaleProperty());
                    }
                });
        scene.windowProperty()
                .flatMap(Window::showingProperty)
                .orElse(false)
                .subscribe(isWindowShowing -> {
                    visibilityChangeCount++;
                    if (isWindowShowing) {
                        viewModel.saveActions().offerRecovery();
                        pollLater(visibilityChangeCount);
                    }
                });
    }

    /// Polls repeatedly until the window is hidden. A running timeline would instead wake the
    /// JavaFX thread for every frame, even in an idle window.
    private void pollLater(int changeCountWhenShown) {
        AFTER_POLL_INTERVAL.execute(() -> {
            if (visibilityChangeCount == changeCountWhenShown) {
                pollLater(changeCountWhenShown);
                viewModel.saveActions().pollAndBackUp();
            }
        });
    }

    /// Asks for confirmation if closing the window would lose work.
    ///
    /// @param beforeClose runs just before the window closes
    public void confirmOnClose(Stage stage, Runnable beforeClose) {
        stage.setOnCloseRequest(event -> {
            event.consume();
            viewModel
                    .saveActions()
                    .confirmClose(
                            choosers,
                            () -> {
                                beforeClose.run();
                                stage.close();
                            });
        });
    }

    @Override
    public void closeWindow() {
        var window = scaledRoot.getScene().getWindow();
        window.fireEvent(new WindowEvent(window, WindowEvent.WINDOW_CLOSE_REQUEST));
    }

    @Override
    public void toggleFullScreen() {
        if (scaledRoot.getScene().getWindow() instanceof Stage stage) {
            stage.setFullScreenExitKeyCombination(KeyCombination.NO_MATCH); // Esc stops a search
            stage.setFullScreenExitHint(
                    "Press " + Shortcut.FULL_SCREEN.text() + " to exit full screen");
            stage.setFullScreen(!stage.isFullScreen());
        }
    }

    /// Toggles presentation mode, which hides the toolbars and lists.
    @Override
    public void togglePresentationMode() {
        isPresenting.set(!isPresenting.get());
        if (isPresenting.get()) {
            if (mainSplitPane.getItems().contains(libraryView)) {
                toggleLibrary();
            }
            viewModel.pageProperty().set(Page.EXPLORE);
        }
    }

    @Override
    public void searchLibrary() {
        if (!mainSplitPane.getItems().contains(libraryView)) {
            toggleLibrary();
        }
        libraryView.focusSearch();
    }

    @Override
    public void findInSource() {
        viewModel.pageProperty().set(Page.MODEL);
        sourceView.openFindBar();
    }

    @Override
    public void replaceInSource() {
        viewModel.pageProperty().set(Page.MODEL);
        sourceView.openReplaceBar();
    }

    @Override
    public void renameSymbol() {
        if (viewModel.pageProperty().get() == Page.MODEL && sourceView.isEditable().get()) {
            sourceView.actions().promptForRename();
        }
    }

    @Override
    public void goToLineOrStep() {
        if (viewModel.pageProperty().get() == Page.MODEL) {
            viewModel
                    .source()
                    .displayedFileProperty()
                    .get()
                    .ifPresent(_ -> sourceView.actions().promptForLine());
            return;
        }
        viewModel.pageProperty().set(Page.EXPLORE);
        explorePage.get().focusStepSearch();
    }

    /// Hides the library if the window is narrow and the page needs its full width, as editing
    /// does. Shows the library again on the start page, and beside a read-only model.
    private void autoHideLibrary(Page page) {
        var isLibraryVisible = mainSplitPane.getItems().contains(libraryView);
        boolean isBrowsing =
                page == Page.START
                        || page == Page.MODEL
                                && viewModel.source().saveLocationProperty().get().isEmpty();
        boolean needsWidth =
                !isBrowsing
                        && page != Page.SEARCH
                        && mainSplitPane.getWidth() < MIN_WIDTH_FOR_LIBRARY;
        if (isTooNarrowForLibrary()) {
            hideLibraryUntilBrowsing();
        } else if (needsWidth && isLibraryVisible) {
            isLibraryAutoHidden = true;
            toggleLibrary();
        } else if (isBrowsing && isLibraryAutoHidden && !isLibraryVisible) {
            toggleLibrary();
        }
    }

    private boolean isTooNarrowForLibrary() {
        // The width is zero before the first layout.
        return mainSplitPane.getWidth() > 0 && mainSplitPane.getWidth() < MIN_WIDTH_FOR_BROWSING;
    }

    @Override
    public void toggleLibrary() {
        if (mainSplitPane.getItems().contains(libraryView)) {
            mainSplitPane.getItems().remove(libraryView);
        } else {
            isLibraryAutoHidden = false;
            mainSplitPane.getItems().addFirst(libraryView);
            Panes.setFirstItemWidth(mainSplitPane, libraryView, LIBRARY_WIDTH);
        }
    }

    private Node createCenterPane(PageFactory pageFactory) {

        var searchPage = Suppliers.memoize(pageFactory::createSearchPage);
        var claimsPage = Suppliers.memoize(pageFactory::createClaimsPage);
        var implementationPage = Suppliers.memoize(pageFactory::createImplementationPage);
        var coursePanes = pageFactory.createCoursePanes();
        var guide = new GuideViewModel(viewModel, choosers, this::hideLibraryUntilBrowsing);
        var startPage = createStartPage(guide, coursePanes.createLessonList());
        var modelPage = coursePanes.addLabPane(pageFactory.createModelPage(), this::hideLibrary);
        var pageStack = new StackPane();
        viewModel
                .pageProperty()
                .subscribe(currentPage -> {
                    showPage(
                            pageStack,
                            switch (currentPage) {
                                case START -> startPage;
                                case MODEL -> modelPage;
                                case SEARCH -> searchPage.get();

                                case EXPLORE -> explorePage.get();
                                case CLAIMS -> claimsPage.get();
                                case CLUSTER -> implementationPage.get();
                            });
                    autoHideLibrary(currentPage);
                    switch (currentPage) {
                        case EXPLORE -> {
                            viewModel.manualExploration().beginIfNeeded();
                            explorePage.get().takeFocus();
                        }
                        case CLAIMS -> claimsPage.get().focus();
                        case SEARCH -> searchPage.get().takeFocus();
                        case MODEL -> focusEditor();
                        case START, CLUSTER -> {}
                    }
                });
        VBox.setVgrow(pageStack, Priority.ALWAYS);

        var centerPane =
                new VBox(
                        createBanner(),
                        new UnboundedFieldBar(viewModel, sourceView),
                        pageStack,
                        createGuideBar(guide));
        centerPane.getStyleClass().add("middle");
        return centerPane;
    }

    private Node createBanner() {
        var banner =
                new WorkbenchBanner(viewModel, sourceView)
                        .createView(commands.modelCommands().generateCode());
        var exportBanner = viewModel.analyses().codeExport().bannerProperty();
        // The user's own steps and a cluster have status areas, and the start page needs none.
        Runnable updateBannerVisibility =
                () -> {
                    var page = viewModel.pageProperty().get();
                    var pageHasOwnStatus =
                            page == Page.START
                                    || (page == Page.EXPLORE
                                            && !viewModel.explore().branches().isOnCheckedTrace())
                                    || (page == Page.CLUSTER && exportBanner.get().isEmpty());
                    Panes.setShown(banner, !pageHasOwnStatus && !isPresenting.get());
                };
        viewModel.pageProperty().subscribe(updateBannerVisibility);
        isPresenting.subscribe(updateBannerVisibility);
        viewModel.trace().displayedTraceProperty().subscribe(_ -> updateBannerVisibility.run());
        exportBanner.subscribe(_ -> updateBannerVisibility.run());
        return banner;
    }

    /// On the Explore page, the guide shares its bar with the status line.
    private GuideBar createGuideBar(GuideViewModel guide) {
        var bar = new GuideBar(guide);
        bar.visibleProperty()
                .flatMap(isShown ->
                        viewModel.pageProperty().map(it -> isShown && it == Page.EXPLORE))
                .subscribe((_, isShared) ->
                        explorePage
                                .get()
                                .showStatusIn(Optional.of(bar.statusSlot()).filter(_ -> isShared)));
        return bar;
    }

    /// Shows one page and hides the others. Pages are added on first use, to speed up startup.
    private static void showPage(StackPane pageStack, Node page) {
        if (!pageStack.getChildren().contains(page)) {
            pageStack.getChildren().add(page);
            // Creates the split panes' children, so that they can take the focus.
            page.applyCss();
        }
        pageStack.getChildren().forEach(child -> Panes.setShown(child, child.equals(page)));
    }

    private StartPage createStartPage(GuideViewModel guide, Node lessonList) {
        var fileCommands = commands.fileCommands();
        var newProtocolButton = fileCommands.newProtocol().createButton();
        newProtocolButton.setId("start-new");
        var openButton = fileCommands.openFile().createButton();
        openButton.setId("start-open");
        var manualButton = commands.modelCommands().openManual().createButton();
        return new StartPage(
                List.of(
                        newProtocolButton,
                        openButton,
                        fileCommands.openFolder().createButton(),
                        manualButton),
                guide,
                lessonList);
    }

    private void hideLibrary() {
        isLibraryAutoHidden = false;
        mainSplitPane.getItems().remove(libraryView);
    }

    private void hideLibraryUntilBrowsing() {
        if (mainSplitPane.getItems().contains(libraryView)) {
            isLibraryAutoHidden = true;
            toggleLibrary();
        }
    }
}
