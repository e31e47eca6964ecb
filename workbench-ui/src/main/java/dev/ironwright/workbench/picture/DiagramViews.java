package dev.ironwright.workbench.picture;

import dev.ironwright.invariants.report.diagram.Exported;
import dev.ironwright.workbench.controls.DiagramChoice.Diagram;
import dev.ironwright.workbench.machine.MachineView;
import dev.ironwright.workbench.theme.Palette;

import javafx.beans.value.ObservableValue;

import java.util.List;
import java.util.function.Consumer;

/// Creates the alternatives to the sequence diagram: state machine, custom picture and client
/// history.
public final class DiagramViews {

    private DiagramViews() {}

    /// Returns the diagrams of an execution.
    ///
    /// @param save exports a drawing
    public static List<Diagram> of(
            ExecutionDiagrams model, ObservableValue<Palette> palette, Consumer<Exported<?>> save) {
        return List.of(
                new Diagram(
                        "State machine",
                        visible -> new MachineView(model.machine(), save, visible)),
                pictureDiagram("Picture", model.pictures(), palette, save),
                pictureDiagram("History", model.histories(), palette, save));
    }

    /// Creates an entry of the diagram selector. The entry is available only while `model` has
    /// something to draw.
    private static Diagram pictureDiagram(
            String name,
            PictureViewModel model,
            ObservableValue<Palette> palette,
            Consumer<Exported<?>> save) {
        return new Diagram(
                name,
                model.availableProperty(),
                visible -> new PictureView(model, palette, save, visible));
    }
}
