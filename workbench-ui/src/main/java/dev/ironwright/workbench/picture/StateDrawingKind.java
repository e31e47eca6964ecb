package dev.ironwright.workbench.picture;

import dev.ironwright.diagrams.Drawing;
import dev.ironwright.diagrams.ExportableContent;
import dev.ironwright.diagrams.FileFormats;
import dev.ironwright.diagrams.HistoryDiagram;
import dev.ironwright.diagrams.HistoryDrawing;
import dev.ironwright.diagrams.PictureColours;
import dev.ironwright.diagrams.PictureDiagram;
import dev.ironwright.diagrams.PictureDrawing;
import dev.ironwright.diagrams.picture.StatePictures;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// The kinds of drawing available for each state of a trace.
enum StateDrawingKind {
    /// The custom picture defined by the model.
    PICTURE {
        @Override
        boolean isAvailable(Instance instance, List<GlobalState> states) {
            return StatePictures.hasPictures(instance);
        }

        @Override
        List<StateDrawing> drawAllStates(Instance instance, List<GlobalState> states) {
            return PictureDiagram.layOutAll(StatePictures.drawStates(instance, states)).stream()
                    .map(diagram ->
                            new StateDrawing(
                                    colours -> new PictureDrawing(diagram, colours),
                                    new ExportableContent<>(
                                            FileFormats.DRAWING_FORMATS,
                                            new PictureDrawing(diagram, PictureColours.LIGHT))))
                    .toList();
        }
    },
    /// The history of client operations up to the state.
    HISTORY {
        @Override
        boolean isAvailable(Instance instance, List<GlobalState> states) {
            return !states.isEmpty() && HistoryDiagram.of(states.getFirst()).isPresent();
        }

        @Override
        List<StateDrawing> drawAllStates(Instance instance, List<GlobalState> states) {
            var drawings = new ArrayList<StateDrawing>();
            states.stream()
                    .limit(states.size() - 1L)
                    .map(state -> HistoryDiagram.of(state).orElseThrow())
                    .forEach(history -> drawings.add(toDrawing(history)));
            // Only the last state's history can be non-linearizable.
            drawings.add(toDrawing(HistoryDiagram.of(states.getLast(), instance).orElseThrow()));
            return drawings;
        }

        private static StateDrawing toDrawing(HistoryDiagram history) {
            return new StateDrawing(
                    colours -> new HistoryDrawing(history, colours),
                    new ExportableContent<>(FileFormats.HISTORY_FORMATS, history));
        }
    };

    /// A drawing of one state, as a function of the theme's colours and in exportable form.
    record StateDrawing(
            Function<PictureColours, Drawing> drawingForColours, ExportableContent<?> exportable) {}

    abstract boolean isAvailable(Instance instance, List<GlobalState> states);

    /// Returns one drawing for each state. May be slow.
    abstract List<StateDrawing> drawAllStates(Instance instance, List<GlobalState> states);
}
