package dev.ironwright.workbench.explore;

import dev.ironwright.workbench.controls.Command;
import dev.ironwright.workbench.controls.DiagramChoice.Diagram;

import javafx.beans.value.ObservableValue;

import java.util.List;

/// The callbacks and diagrams that the main window supplies to the Explore page.
///
/// @param outdated whether the model or bounds have changed since the exploration began
/// @param restart restarts with the current model
/// @param replay replays the explored steps against the current model
/// @param searchFromHere searches exhaustively from the current state
/// @param diagrams alternatives to the sequence diagram
public record ExploreContext(
        ObservableValue<Boolean> outdated,
        Runnable restart,
        Runnable replay,
        Command searchFromHere,
        List<Diagram> diagrams) {}
