package javafx.scene.input;

import com.sun.javafx.tk.Toolkit;

import javafx.event.Event;
import javafx.scene.Node;

import java.io.File;
import java.util.List;
import java.util.Map;

/// Simulates dropping a file from another application, which the JavaFX robot cannot do. It is
/// in this package because the [Dragboard] constructor is package-private.
public final class DroppedFile {

    private DroppedFile() {}

    /// Drops a file on a node.
    public static void on(Node node, File file) {
        var dragged = new Dragboard(Toolkit.getToolkit().createLocalClipboard());
        dragged.setContent(Map.of(DataFormat.FILES, List.of(file)));
        Event.fireEvent(
                node,
                new DragEvent(
                        DragEvent.DRAG_DROPPED,
                        dragged,
                        0,
                        0,
                        0,
                        0,
                        TransferMode.COPY,
                        null,
                        node,
                        null));
    }
}
