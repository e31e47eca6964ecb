package dev.ironwright.workbench.explore;

import dev.ironwright.workbench.controls.Command;
import dev.ironwright.workbench.controls.DiagramChoice.Diagram;

import javafx.beans.value.ObservableValue;

import java.util.List;

/// The callbacks and diagrams that the main window supplies to the Explore page.
///
/// @param old whether the model or bounds have changed since the exploration began
/// @param begin restarts with the current model
/// @param replay replays the explored steps against the current model
/// @param onward searches exhaustively from the current state
/// @param diagrams alternatives to the sequence diagram
public record ExploreContext(
        ObservableValue<Boolean> old,
        Runnable begin,
        Runnable replay,
        Command onward,
        List<Diagram> diagrams) {}
