package dev.ironwright.workbench.platform;

import javafx.scene.Scene;
import javafx.scene.input.TransferMode;

import java.util.function.Consumer;

/// Opens models and traces that are dropped on the window.
public final class DroppedFiles {

    private DroppedFiles() {}

    /// Passes the path of the first dropped file to `openFile`.
    public static void installDropHandler(Scene scene, Consumer<String> openFile) {
        scene.setOnDragOver(event -> {
            if (event.getDragboard().hasFiles()) {
                event.acceptTransferModes(TransferMode.COPY);
            }
            event.consume();
        });
        scene.setOnDragDropped(event -> {
            event.getDragboard().getFiles().stream()
                    .findFirst()
                    .ifPresent(file -> openFile.accept(file.toString()));
            event.setDropCompleted(true);
            event.consume();
        });
    }
}
