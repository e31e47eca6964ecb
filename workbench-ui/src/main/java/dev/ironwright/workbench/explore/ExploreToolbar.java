package dev.ironwright.workbench.explore;

import atlantafx.base.theme.Styles;

import dev.ironwright.reports.TraceTree;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.platform.Shortcut;

import javafx.beans.binding.BooleanBinding;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.Locale;

/// The Explore page's toolbar: what is shown, the position, playback, and the side columns.
final class ExploreToolbar extends HBox {

    private static final int MAX_INITIAL_STATES_SHOWN = 200;

    /// A fixed width keeps the buttons in place while the state number grows.
    private static final double POSITION_LABEL_WIDTH = 112;

    /// Below this width, the playback speed is omitted.
    private static final double MIN_FULL_LAYOUT_WIDTH = 900;

    private final ExploreViewModel viewModel;
    private final Label positionLabel = new Label();
    private final MenuButton initialStateMenu = new MenuButton("Initial state");
    private final Button firstButton;
    private final Button backButton;
    private final Button forwardButton;
    private final Button lastButton;
    private final Button returnLink;

    ExploreToolbar(ExploreViewModel viewModel, ExplorationMenu explorationMenu, MoreMenu moreMenu) {
        this.viewModel = viewModel;
        getStyleClass().addAll("pane-head", "explore-head");
        setAlignment(Pos.CENTER_LEFT);
        setMinWidth(0);
        var branches = viewModel.branches();
        firstButton =
                iconButton(
                        "explore-restart",
                        Feather.SKIP_BACK,
                        "First state (Home)",
                        viewModel::goToInitialState);
        backButton =
                iconButton(
                        "explore-back", Feather.CHEVRON_LEFT, "Step back (Left)", branches::goBack);
        forwardButton =
                iconButton(
                        "explore-forward",
                        Feather.CHEVRON_RIGHT,
                        "Step forward (Right)",
                        branches::goForward);
        lastButton =
                iconButton(
                        "explore-last",
                        Feather.SKIP_FORWARD,
                        "Last state (End)",
                        branches::goToLastState);
        returnLink = createReturnLink();
        var isWide = widthProperty().greaterThanOrEqualTo(MIN_FULL_LAYOUT_WIDTH);
        hideInNarrowPresentation(explorationMenu, isWide);
        getChildren()
                .addAll(
                        explorationMenu,
                        firstButton,
                        backButton,
                        forwardButton,
                        lastButton,
                        positionLabel,
                        new PlaybackBar(viewModel.playback(), isWide),
                        createNetworkButton(),
                        initialStateMenu,
                        Panes.spacer(),
                        returnLink,
                        createAskButton(),
                        moreMenu);
        addViewButtons();
        showPosition();
    }

    /// The buttons of a presentation need the room of the menu.
    private void hideInNarrowPresentation(ExplorationMenu menu, BooleanBinding isWide) {
        menu.visibleProperty().bind(isWide.or(viewModel.presentationModeProperty().not()));
        menu.managedProperty().bind(menu.visibleProperty());
    }

    private void addViewButtons() {
        var inspection = viewModel.inspection();
        getChildren()
                .addAll(
                        columnButton(
                                "Tabs",
                                Shortcut.TOGGLE_SIDEBAR,
                                inspection.showsSidebarProperty(),
                                inspection::toggleSidebar),
                        columnButton(
                                "Code",
                                Shortcut.TOGGLE_CODE,
                                viewModel.traceViewModel().showsCodeProperty(),
                                inspection::toggleCode),
                        createLeaveButton());
    }

    private void showPosition() {
        positionLabel.setId("explore-position");
        positionLabel.getStyleClass().add("badge-quiet");
        positionLabel.setMinWidth(USE_PREF_SIZE);
        positionLabel.setPrefWidth(POSITION_LABEL_WIDTH);
        initialStateMenu.getStyleClass().add("small");
        initialStateMenu.setOnShowing(_ -> fillInitialStateMenu());
        viewModel.scenario().questions().openedScenarioProperty().subscribe(this::updateControls);
        viewModel.positionChangeCountProperty().subscribe(_ -> updateControls());
        viewModel
                .initialStatesProperty()
                .subscribe(states -> Panes.setShown(initialStateMenu, states.size() > 1));
    }

    private Button createReturnLink() {
        var link = Buttons.linkButton("Back to the trace", viewModel.branches()::returnToTrace);
        link.setId("return-to-trace");
        link.setMinWidth(0);
        Buttons.setHelpText(
                link,
                Shortcut.LATEST_TRACE.label("Return to the checker's branch. Your steps remain"));
        return link;
    }

    private static Button iconButton(String id, Feather icon, String help, Runnable action) {
        var button = Buttons.iconButton(icon, help, action);
        button.setId(id);
        return button;
    }

    private static ToggleButton columnButton(
            String name, Shortcut shortcut, ObservableValue<Boolean> isShown, Runnable toggle) {
        var lowerCaseName = name.toLowerCase(Locale.ROOT);
        var button = new ToggleButton(name);
        button.setId("show-" + lowerCaseName);
        button.getStyleClass().addAll(Styles.FLAT, "heading", "diagram-choice");
        button.setMinWidth(USE_PREF_SIZE);
        button.setOnAction(_ -> toggle.run());
        Buttons.setHelpText(button, shortcut.label("Show or hide the " + lowerCaseName));
        isShown.subscribe(button::setSelected);
        return button;
    }

    private Button createNetworkButton() {
        var button = new Button("Partition");
        button.setId("edit-network");
        button.getStyleClass().add("head-button");
        button.setMinWidth(USE_PREF_SIZE);
        button.setOnAction(_ -> viewModel.network().toggleEditor());
        Buttons.setHelpText(
                button, Shortcut.EDIT_NETWORK.label("Partition the hosts or cut a link"));
        return button;
    }

    private ToggleButton createAskButton() {
        var button = new ToggleButton("Ask");
        button.setId("show-ask");
        button.getStyleClass().addAll(Styles.FLAT, "heading", "diagram-choice");
        button.setMinWidth(USE_PREF_SIZE);
        button.selectedProperty().bindBidirectional(viewModel.ask().shownInPresentationProperty());
        Buttons.setHelpText(button, "Ask what can happen after this state");
        var isPresenting = viewModel.presentationModeProperty();
        Runnable update =
                () -> Panes.setShown(button, isPresenting.get() && !viewModel.isSearchDisabled());
        isPresenting.subscribe(_ -> update.run());
        viewModel.bugHuntModeProperty().subscribe(update);
        return button;
    }

    private Button createLeaveButton() {
        var presentationMode = viewModel.presentationModeProperty();
        var leaveButton =
                Buttons.iconButton(
                        Feather.X,
                        "Leave presentation mode (Esc)",
                        () -> presentationMode.set(false));
        leaveButton.setId("leave-presentation");
        presentationMode.subscribe(isPresenting -> Panes.setShown(leaveButton, isPresenting));
        return leaveButton;
    }

    private void updateControls() {
        var tree = viewModel.explorationTree();
        var presentation = viewModel.presentation();
        positionLabel.setText(
                tree.map(it ->
                                "State %s of %s"
                                        .formatted(
                                                TraceTree.displayNumber(it.currentNode().depth()),
                                                presentation.pathLength(it)))
                        .orElse(""));
        boolean atRoot = tree.flatMap(it -> it.currentNode().parent()).isEmpty();
        setDisabled(firstButton, atRoot);
        setDisabled(backButton, atRoot);
        setDisabled(forwardButton, !presentation.canGoForward());
        setDisabled(lastButton, tree.flatMap(it -> it.currentNode().lastVisitedChild()).isEmpty());
        boolean hasLeftTrace = viewModel.branches().leftTrace().isPresent();
        setDisabled(returnLink, !hasLeftTrace);
        Panes.setShown(returnLink, hasLeftTrace);
    }

    /// Keeps the focus on the page, so that its keys still work.
    private void setDisabled(Button button, boolean isDisabled) {
        if (isDisabled && button.isFocused()) {
            requestFocus();
        }
        button.setDisable(isDisabled);
    }

    private void fillInitialStateMenu() {
        var initialStates = viewModel.initialStatesProperty().get();
        var stateLabels =
                InitialStateLabels.labelsFor(
                        initialStates.stream().limit(MAX_INITIAL_STATES_SHOWN).toList());
        initialStateMenu.getItems().clear();
        for (int i = 0; i < stateLabels.size(); i++) {
            int stateIndex = i;
            initialStateMenu
                    .getItems()
                    .add(
                            MenuItems.of(
                                    stateLabels.get(i),
                                    () -> viewModel.goToInitialState(stateIndex)));
        }
        if (initialStates.size() > MAX_INITIAL_STATES_SHOWN) {
            var overflowItem =
                    new MenuItem(
                            String.format(
                                    Locale.ROOT,
                                    "and %,d more",
                                    initialStates.size() - MAX_INITIAL_STATES_SHOWN));
            overflowItem.setDisable(true);
            initialStateMenu.getItems().add(overflowItem);
        }
    }
}
