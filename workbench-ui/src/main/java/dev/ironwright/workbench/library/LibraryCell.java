package dev.ironwright.workbench.library;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.theme.Icons;

import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TreeCell;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.feather.Feather;

import java.util.function.Consumer;

/// Renders a library entry's name and its description, truncated to fit.
final class LibraryCell extends TreeCell<LibraryItem> {

    private final Consumer<String> removeRecent;

    LibraryCell(Consumer<String> removeRecent) {
        this.removeRecent = removeRecent;
        getStyleClass().add("library-cell");
        // Cells are as wide as the tree. The tooltip shows any truncated text.
        setPrefWidth(0);
        Buttons.showHelp(this);
    }

    @Override
    protected void updateItem(@Nullable LibraryItem item, boolean empty) {
        super.updateItem(item, empty);
        setText(null);
        setGraphic(empty || item == null ? null : graphic(item));
        setTooltip(null);
        setAccessibleHelp(empty || item == null || item.detail().isEmpty() ? null : item.detail());
        setContextMenu(
                !empty && item != null && item.kind() == LibraryItem.Kind.FILE ? menu(item) : null);
    }

    private ContextMenu menu(LibraryItem item) {
        var entry = new MenuItem("Remove from this list");
        entry.setOnAction(_ -> removeRecent.accept(item.modelNameOrPath()));
        return new ContextMenu(entry);
    }

    private static Node graphic(LibraryItem item) {
        return switch (item.kind()) {
            case HEADING -> label(item.title(), "library-heading");
            case PROTOCOL -> titledRow(Feather.BOX, item, "library-protocol");
            case FILE -> titledRow(Feather.FILE_TEXT, item, "library-file");
            case BUG -> titledRow(Feather.ALERT_CIRCLE, item, "library-bug");
            case CONFIGURATION -> titledRow(Feather.SLIDERS, item, "library-configuration");
        };
    }

    private static Node titledRow(Feather icon, LibraryItem item, String styleClass) {
        var texts = new VBox(label(item.title(), "library-title"));
        if (!item.detail().isEmpty()) {
            texts.getChildren().add(label(item.detail().replaceAll("\\s+", " "), "library-detail"));
        }
        texts.setMinWidth(0);
        var line = new HBox(8, Icons.of(icon), texts);
        line.getStyleClass().addAll("library-line", styleClass);
        return line;
    }

    private static Label label(String text, String styleClass) {
        var label = new Label(text);
        label.getStyleClass().add(styleClass);
        return label;
    }
}
