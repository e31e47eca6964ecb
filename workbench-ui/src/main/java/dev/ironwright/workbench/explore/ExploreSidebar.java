package dev.ironwright.workbench.explore;

import dev.ironwright.protocols.Chain;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.controls.PlaceholderPane;
import dev.ironwright.workbench.explore.hosts.ActionListView;
import dev.ironwright.workbench.explore.tree.ExplorationSession;
import dev.ironwright.workbench.trace.StepFinder;
import dev.ironwright.workbench.trace.WatchListView;
import dev.ironwright.workbench.trace.detail.ProofChainsView;
import dev.ironwright.workbench.trace.detail.StateView;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.scene.Node;
import javafx.scene.control.Tab;
import javafx.scene.control.TabPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.Optional;

/// The left column of the Explore page: the search for steps, and the tabs. Four tabs are always
/// present. The others take turns in the fifth position, because the column has no room for more.
final class ExploreSidebar extends VBox {

    private static final int FIXED_TAB_COUNT = 4;

    private final ExploreViewModel viewModel;
    private final StepFinder stepFinder;
    private final TabPane tabs;
    private final Tab branchesTab;
    private final Tab stateTab;
    private final Tab actionsTab;
    private final Tab scenarioTab;
    private final Tab chainsTab;
    private Optional<DisplayedTrace> lastTrace = Optional.empty();

    ExploreSidebar(ExploreViewModel viewModel, ExploreContext.Views views) {
        this.viewModel = viewModel;
        var trace = viewModel.traceViewModel();
        stepFinder = new StepFinder(trace);
        var stateView = new StateView(trace, trace.watchList());
        VBox.setVgrow(stateView, Priority.ALWAYS);
        branchesTab = new Tab("Branches", new ExplorationTreeView(viewModel));
        stateTab =
                new Tab("State", new VBox(new WatchListView(trace, trace.watchList()), stateView));
        actionsTab = new Tab("Actions", createActionsPane());
        scenarioTab = new Tab("Notes", new ScenarioFormView(viewModel));
        chainsTab = new Tab("Chains", new ProofChainsView(trace.proofChains()));
        chainsTab.selectedProperty().subscribe(trace.proofChains()::setVisible);
        tabs =
                new TabPane(
                        branchesTab,
                        stateTab,
                        new Tab("Packets", new PacketsPane(viewModel)),
                        actionsTab,
                        scenarioTab);
        tabs.setTabClosingPolicy(TabPane.TabClosingPolicy.UNAVAILABLE);
        tabs.getStyleClass().addAll("state-tabs", "explore-tabs");
        tabs.setPrefHeight(0);
        VBox.setVgrow(tabs, Priority.ALWAYS);
        setMinWidth(280);
        getChildren().setAll(stepFinder, tabs);

        viewModel.sessionProperty().subscribe(session -> session.ifPresent(this::showTabsOf));
        trace.displayedTraceProperty().subscribe(shown -> shown.ifPresent(this::showTabOf));
        views.isReducing()
                .subscribe(isReducing -> {
                    if (isReducing) {
                        select(views.atomicSteps());
                    }
                });
    }

    /// Hides the actions while a quiz question is open, because their effects would answer it.
    private Node createActionsPane() {
        var actionList = new ActionListView(viewModel.actionList());
        var questionPane =
                new PlaceholderPane(
                        Feather.HELP_CIRCLE,
                        "This scenario has questions",
                        "Click Next or press Page Down. You can take your own steps after the last"
                                + " answer.");
        Runnable update =
                () -> {
                    boolean allowsSteps = viewModel.hosts().allowsSteps();
                    Panes.setShown(actionList, allowsSteps);
                    Panes.setShown(questionPane, !allowsSteps);
                };
        viewModel.positionChangeCountProperty().subscribe(_ -> update.run());
        viewModel.scenario().questions().openedScenarioProperty().subscribe(update);
        return new StackPane(actionList, questionPane);
    }

    private void showTabsOf(ExplorationSession session) {
        boolean isChecked = session.tree().latestCheckedTrace().isPresent();
        setLastTab(isChecked && hasChains() ? chainsTab : scenarioTab);
        if (!isChecked && lastTrace.isPresent()) {
            lastTrace = Optional.empty();
            tabs.getSelectionModel().select(branchesTab);
        }
    }

    /// Selects a tab for a new trace, but not when the user returns to the same one.
    private void showTabOf(DisplayedTrace trace) {
        if (lastTrace.equals(Optional.of(trace))) {
            return;
        }
        lastTrace = Optional.of(trace);
        if (trace.staysUnchanged()) {
            // If no host changes any more, only the disabled actions explain that.
            viewModel.actionList().showDisabledActionsProperty().set(true);
            tabs.getSelectionModel().select(actionsTab);
        } else if (branchesTab.isSelected() || actionsTab.isSelected()) {
            tabs.getSelectionModel().select(stateTab);
        }
    }

    boolean hasChains() {
        return viewModel
                .configuredModel()
                .filter(it ->
                        it.instance().model().claims().stream()
                                .anyMatch(claim -> claim.is(Chain.class)))
                .isPresent();
    }

    void showChains() {
        select(chainsTab);
    }

    void showScenario() {
        select(scenarioTab);
    }

    void focusStepSearch() {
        viewModel.inspection().showsSidebarProperty().set(true);
        stepFinder.focusSearch();
    }

    private void select(Tab tab) {
        viewModel.inspection().showsSidebarProperty().set(true);
        setLastTab(tab);
        tabs.getSelectionModel().select(tab);
    }

    private void setLastTab(Tab tab) {
        if (!tabs.getTabs().contains(tab)) {
            if (tabs.getTabs().getLast().isSelected()) {
                tabs.getSelectionModel().select(stateTab);
            }
            tabs.getTabs().remove(FIXED_TAB_COUNT);
            tabs.getTabs().add(tab);
        }
    }
}
