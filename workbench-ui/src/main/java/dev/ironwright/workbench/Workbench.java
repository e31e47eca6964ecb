package dev.ironwright.workbench;

import atlantafx.base.theme.Styles;

import com.google.common.base.Suppliers;

import dev.ironwright.invariants.report.diagram.Exported;
import dev.ironwright.workbench.WorkbenchViewModel.Page;
import dev.ironwright.workbench.bounds.BoundsView;
import dev.ironwright.workbench.claims.ClaimsPage;
import dev.ironwright.workbench.claims.InductionView;
import dev.ironwright.workbench.claims.InferenceView;
import dev.ironwright.workbench.cluster.ClusterView;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.controls.ScaledPane;
import dev.ironwright.workbench.controls.TextSelection;
import dev.ironwright.workbench.explore.ExploreContext;
import dev.ironwright.workbench.explore.ExploreView;
import dev.ironwright.workbench.library.LibraryView;
import dev.ironwright.workbench.library.StartPage;
import dev.ironwright.workbench.notices.NoticesView;
import dev.ironwright.workbench.picture.DiagramViews;
import dev.ironwright.workbench.questions.QuestionsView;
import dev.ironwright.workbench.run.SearchView;
import dev.ironwright.workbench.services.Choosers;
import dev.ironwright.workbench.source.SourceView;
import dev.ironwright.workbench.theme.Appearance;
import dev.ironwright.workbench.theme.Popups;
import dev.ironwright.workbench.trace.TraceView;

import javafx.animation.Animation;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.beans.property.BooleanProperty;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.SplitPane;
import javafx.scene.input.KeyCombination;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.stage.Stage;
import javafx.stage.Window;
import javafx.stage.WindowEvent;
import javafx.util.Duration;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The root view of the main window: toolbar, protocol library, status banner and pages.
public final class Workbench implements ViewCommands.Panes {

    private static final double LIBRARY_WIDTH = 260;
    private static final double MIN_WIDTH_FOR_LIBRARY = 1600;
    private static final Duration POLL_INTERVAL = Duration.seconds(1);

    private final WorkbenchViewModel model;
    private final Commands commands;
    private final MainMenu menus;
    private final SourceView source;
    private final LibraryView library;
    private final Supplier<TraceView> trace;
    private final SplitPane columns = new SplitPane();
    private final BorderPane content = new BorderPane();
    private final StackPane root = new StackPane();
    private final ScaledPane scaledRoot;
    private final BooleanProperty presenting;
    private final TextSelection selection = new TextSelection();
    private boolean libraryAutoHidden;

    public Workbench(WorkbenchViewModel model, Choosers choosers, Appearance appearance) {
        this.model = model;
        presenting = model.explore().presentingProperty();
        commands =
                new Commands(
                        Commands.Files.of(model, choosers),
                        Commands.Runs.of(model, choosers),
                        ModelCommands.of(model, choosers),
                        Commands.Pages.of(model),
                        Commands.Navigation.of(model),
                        ViewCommands.of(this, appearance));
        menus = new MainMenu(commands);
        source =
                new SourceView(
                        model.source(),
                        commands.files().saveCopy()::run,
                        () -> model.saveActions().saveEditorVersion(choosers));
        library =
                new LibraryView(
                        model.library(),
                        model.source().modelNameOrPathProperty(),
                        model::open,
                        commands.files().open().iconButton(),
                        commands.files().openFolder().iconButton());
        library.setMinWidth(180);
        trace = Suppliers.memoize(() -> tracePage(appearance, choosers));
        columns.getItems().setAll(library, createCenterPane(appearance, choosers));
        columns.getStyleClass().add("columns");
        Panes.setFirstItemWidth(columns, library, LIBRARY_WIDTH);
        root.getStyleClass().add("workbench");
        var bar = new Toolbar(model, commands, menus, appearance);
        content.setTop(bar);
        presenting.subscribe(value -> Panes.show(bar, !value));
        var notices = new NoticesView(model.notices());
        StackPane.setAlignment(notices, Pos.BOTTOM_CENTER);
        content.setCenter(new StackPane(columns, notices));
        root.getChildren()
                .setAll(content, new QuestionsView(model.questions(), content), selection);
        scaledRoot = new ScaledPane(root, appearance.scaleProperty(), appearance::scale);
        appearance.style(scaledRoot);
        model.library().load();
    }

    private Consumer<Exported<?>> drawingSaver(Choosers choosers) {
        return drawing -> model.drawings().save(drawing, choosers);
    }

    public Parent root() {
        return scaledRoot;
    }

    /// Installs shortcuts, file dropping and polling for external changes.
    public void install(Scene scene) {
        menus.install(scene);
        selection.install(scene);
        DroppedFiles.open(scene, model::open);
        scene.windowProperty()
                .subscribe(window -> {
                    if (window != null) {
                        Popups.scale(window, scaledRoot.factorProperty());
                    }
                });
        var poller = new Timeline(new KeyFrame(POLL_INTERVAL, _ -> model.saveActions().poll()));
        poller.setCycleCount(Animation.INDEFINITE);
        scene.windowProperty()
                .flatMap(Window::showingProperty)
                .orElse(false)
                .subscribe(visible -> {
                    if (visible) {
                        model.saveActions().offerRecovery();
                        poller.play();
                    } else {
                        poller.stop();
                    }
                });
    }

    /// Asks for confirmation if closing the window would lose work.
    ///
    /// @param beforeClose runs just before the window closes
    public void confirmOnClose(Stage stage, Runnable beforeClose) {
        stage.setOnCloseRequest(event -> {
            event.consume();
            model.saveActions()
                    .close(() -> {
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
            stage.setFullScreenExitHint("Press F11 to exit full screen");
            stage.setFullScreen(!stage.isFullScreen());
        }
    }

    /// Toggles presentation mode, which hides the toolbars and lists.
    @Override
    public void togglePresenting() {
        presenting.set(!presenting.get());
        if (presenting.get()) {
            if (columns.getItems().contains(library)) {
                toggleLibrary();
            }
            model.manualExploration().startPresentation();
        }
    }

    @Override
    public void searchLibrary() {
        if (!columns.getItems().contains(library)) {
            toggleLibrary();
        }
        library.focusSearch();
    }

    @Override
    public void find() {
        model.pageProperty().set(Page.MODEL);
        source.find();
    }

    @Override
    public void replace() {
        model.pageProperty().set(Page.MODEL);
        source.replace();
    }

    @Override
    public void rename() {
        if (model.pageProperty().get() == Page.MODEL) {
            source.rename();
        }
    }

    @Override
    public void findStep() {
        model.pageProperty().set(Page.TRACE);
        trace.get().find();
    }

    /// Hides the model library sidebar if the window is narrow and the page needs its full
    /// width. Shows the sidebar again on the Start and Model pages.
    private void autoHideLibrary(Page page) {
        var visible = columns.getItems().contains(library);
        if ((page == Page.TRACE
                        || page == Page.EXPLORE
                        || page == Page.CLAIMS
                        || page == Page.CLUSTER)
                && visible
                && columns.getWidth() < MIN_WIDTH_FOR_LIBRARY) {
            libraryAutoHidden = true;
            toggleLibrary();
        } else if ((page == Page.START || page == Page.MODEL) && libraryAutoHidden && !visible) {
            toggleLibrary();
        }
    }

    @Override
    public void toggleLibrary() {
        if (columns.getItems().contains(library)) {
            columns.getItems().remove(library);
        } else {
            libraryAutoHidden = false;
            columns.getItems().addFirst(library);
            Panes.setFirstItemWidth(columns, library, LIBRARY_WIDTH);
        }
    }

    private Node createCenterPane(Appearance appearance, Choosers choosers) {
        var explorePage = Suppliers.memoize(() -> explorePage(appearance, choosers));
        var search = Suppliers.memoize(() -> searchPage(appearance, choosers));
        var claims = Suppliers.memoize(this::claimsPage);
        var cluster = Suppliers.memoize(() -> clusterPage(appearance));
        var start = startPage();
        var editor = modelPage();
        var pages = new StackPane();
        model.pageProperty()
                .subscribe(value -> {
                    show(
                            pages,
                            switch (value) {
                                case START -> start;
                                case MODEL -> editor;
                                case SEARCH -> search.get();
                                case TRACE -> trace.get();
                                case EXPLORE -> explorePage.get();
                                case CLAIMS -> claims.get();
                                case CLUSTER -> cluster.get();
                            });
                    autoHideLibrary(value);
                    switch (value) {
                        case TRACE -> trace.get().focus();
                        case EXPLORE -> {
                            model.manualExploration().beginIfNeeded();
                            explorePage.get().focus();
                        }
                        case CLAIMS -> claims.get().focus();
                        case SEARCH -> search.get().focus();
                        case START, MODEL, CLUSTER -> {}
                    }
                });
        VBox.setVgrow(pages, Priority.ALWAYS);
        var banner = new WorkbenchBanner(model, source).view();
        // Explore and Cluster have their own status areas, and the start page needs none.
        Runnable update =
                () -> {
                    var page = model.pageProperty().get();
                    var hasOwnStatus =
                            page == Page.START || page == Page.EXPLORE || page == Page.CLUSTER;
                    Panes.show(banner, !hasOwnStatus && !presenting.get());
                };
        model.pageProperty().subscribe(update);
        presenting.subscribe(update);
        update.run();
        var centerPane = new VBox(banner, pages);
        centerPane.getStyleClass().add("middle");
        return centerPane;
    }

    /// Shows one page and hides the others. Pages are added on first use, to speed up startup.
    private static void show(StackPane pages, Node page) {
        if (!pages.getChildren().contains(page)) {
            pages.getChildren().add(page);
            // Creates the split panes' children, so that they can take the focus.
            page.applyCss();
        }
        pages.getChildren().forEach(each -> Panes.show(each, each.equals(page)));
    }

    private StartPage startPage() {
        var files = commands.files();
        var newProtocolButton = files.newProtocol().button();
        newProtocolButton.setId("start-new");
        var openButton = files.open().button();
        openButton.setId("start-open");
        var manualButton = commands.modelCommands().manual().button();
        return new StartPage(
                List.of(newProtocolButton, openButton, files.openFolder().button(), manualButton),
                modelNameOrPath ->
                        model.saveActions()
                                .confirmDiscardingEdits(() -> exploreExample(modelNameOrPath)),
                model::open);
    }

    /// Opens a model on the Explore page, and hides the model library sidebar to make room.
    private void exploreExample(String modelNameOrPath) {
        model.show(modelNameOrPath);
        model.pageProperty().set(Page.EXPLORE);
        if (columns.getItems().contains(library)) {
            libraryAutoHidden = true;
            toggleLibrary();
        }
    }

    private TraceView tracePage(Appearance appearance, Choosers choosers) {
        return new TraceView(
                model.trace(),
                appearance.palette(),
                commands.files().compareStored(),
                DiagramViews.of(model.diagrams(), appearance.palette(), drawingSaver(choosers)),
                SearchTabs.atomicStepsTab(model, commands),
                commands.files().saveTrace(),
                commands.navigation().exploreFromHere(),
                commands.navigation().searchFromHere(),
                commands.views().present());
    }

    private ExploreView explorePage(Appearance appearance, Choosers choosers) {
        return new ExploreView(
                model.explore(),
                appearance.palette(),
                choosers,
                model.library().protocolsProperty(),
                new ExploreContext(
                        model.manualExploration().isOutdated(),
                        model.manualExploration()::begin,
                        model.manualExploration()::replay,
                        commands.navigation().searchFromHere(),
                        DiagramViews.of(
                                model.explore().diagrams(),
                                appearance.palette(),
                                drawingSaver(choosers))));
    }

    private SearchView searchPage(Appearance appearance, Choosers choosers) {
        var tabs = SearchTabs.of(model, commands, source, drawingSaver(choosers));
        var page = new SearchView(model.run(), appearance.palette(), tabs);
        model.analyses()
                .mutation()
                .isBusy()
                .subscribe(working -> {
                    if (working) {
                        page.collapseChart();
                    }
                });
        return page;
    }

    private ClaimsPage claimsPage() {
        var induction =
                new InductionView(
                        model.claims().induction(),
                        model.claimActions()::checkInduction,
                        model::openTrace);
        var claimActions = model.claimActions();
        var lemmas =
                new InferenceView(
                        model.claims().inference(),
                        claimActions::inferLemmas,
                        claimActions::insertLemmas,
                        claimActions.sourceEditable(),
                        model::openTrace);
        var checkOne = commands.runs().checkOne().button();
        checkOne.setId("check-claim");
        var checkAll = commands.runs().checkAll().button();
        checkAll.setId("check-claims");
        return new ClaimsPage(
                model.claims(), model::openTrace, induction, lemmas, checkOne, checkAll);
    }

    private ClusterView clusterPage(Appearance appearance) {
        var start = commands.runs().startCluster().button();
        start.setId("start-cluster");
        start.getStyleClass().add(Styles.ACCENT);
        var followLogsButton = commands.runs().followLogs().button();
        followLogsButton.setId("follow-logs");
        var stopButton = commands.runs().stopCluster().button();
        stopButton.setId("end-cluster");
        return new ClusterView(
                model.cluster(),
                appearance.palette(),
                commands.navigation().exploreFromHere(),
                model::openTrace,
                start,
                followLogsButton,
                stopButton);
    }

    private SplitPane modelPage() {
        var form = new BoundsView(model.form(), model.disabledReason(), runButton());
        form.setMinWidth(270);
        var page = new SplitPane(source, form);
        Panes.setLastItemWidth(page, form, 310);
        return page;
    }

    private Button runButton() {
        var button = commands.runs().start().button();
        button.getStyleClass().add(Styles.ACCENT);
        button.setId("run");
        return button;
    }
}
