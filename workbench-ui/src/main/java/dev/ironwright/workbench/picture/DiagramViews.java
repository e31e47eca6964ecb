package dev.ironwright.workbench.picture;

import dev.ironwright.diagrams.ExportableContent;
import dev.ironwright.workbench.controls.DiagramSelector.Diagram;
import dev.ironwright.workbench.machine.StateMachineView;
import dev.ironwright.workbench.theme.Palette;

import javafx.beans.value.ObservableValue;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/// Creates the alternatives to the sequence diagram: overview, state machine and client history.
public final class DiagramViews {

    private DiagramViews() {}

    /// Returns the diagrams of an execution.
    ///
    /// @param onSelect selects the state with an index
    /// @param onExport exports a drawing
    public static List<Diagram> createDiagrams(
            ExecutionDiagrams viewModel,
            ObservableValue<Palette> palette,
            IntConsumer onSelect,
            Consumer<ExportableContent<?>> onExport) {
        var picture = pictureDiagram("Picture", viewModel.pictureViewModel(), palette, onExport);
        return List.of(
                new Diagram(
                        "Overview",
                        visibility ->
                                new OverviewView(
                                        viewModel.overviewViewModel(),
                                        picture,
                                        palette,
                                        onSelect,
                                        visibility)),
                pictureDiagram("History", viewModel.historyViewModel(), palette, onExport));
    }

    /// Returns the state machine, in which the selected step is marked.
    public static Diagram createStateMachine(
            ExecutionDiagrams viewModel, Consumer<ExportableContent<?>> onExport) {
        return new Diagram(
                "State machine",
                visibility ->
                        new StateMachineView(viewModel.machineViewModel(), onExport, visibility));
    }

    /// Creates an entry of the diagram selector. The entry is available only while `viewModel` has
    /// something to draw.
    private static Diagram pictureDiagram(
            String name,
            PictureViewModel viewModel,
            ObservableValue<Palette> palette,
            Consumer<ExportableContent<?>> onExport) {
        return new Diagram(
                name,
                viewModel.hasPictureProperty(),
                visibility -> new PictureView(viewModel, palette, onExport, visibility));
    }
}
