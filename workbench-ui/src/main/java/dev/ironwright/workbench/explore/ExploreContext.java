package dev.ironwright.workbench.explore;

import dev.ironwright.workbench.controls.Command;
import dev.ironwright.workbench.controls.DiagramSelector.Diagram;

import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Tab;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The callbacks and diagrams that the main window supplies to the Explore page.
///
/// @param isModelOutdated whether the model or bounds have changed since the exploration began
/// @param onRestart restarts with the current model
/// @param onReplay replays the explored steps against the current model
public record ExploreContext(
        ObservableValue<Boolean> isModelOutdated,
        ObservableValue<Boolean> isModelOpening,
        Runnable onRestart,
        Runnable onReplay,
        Consumer<String> onShowClaimSource,
        Commands commands,
        Views views) {

    /// The window's commands that the page also lists in its menus.
    public record Commands(
            Command searchFromHere,
            Command saveTrace,
            Command compareWithFile,
            Command reduceTrace,
            Command present,
            Supplier<List<HostCountMenu.Choice>> hostCounts) {}

    /// The parts of the page that other packages draw.
    ///
    /// @param diagrams the alternatives to the sequence diagram, the overview first
    /// @param atomicSteps the tab that appears when a reduction starts
    /// @param hintBar the hint of a lab
    public record Views(
            List<Diagram> diagrams,
            Diagram stateMachine,
            Tab atomicSteps,
            ObservableValue<Boolean> isReducing,
            Node hintBar) {}
}
