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

    private final Consumer<String> onRemoveRecentFile;

    LibraryCell(Consumer<String> onRemoveRecentFile) {
        this.onRemoveRecentFile = onRemoveRecentFile;
        getStyleClass().add("library-cell");
        // Cells are as wide as the tree. The tooltip shows any truncated text.
        setPrefWidth(0);
        Buttons.showHelpOnHover(this);
    }

    @Override
    protected void updateItem(@Nullable LibraryItem libraryItem, boolean isEmpty) {
        super.updateItem(libraryItem, isEmpty);
        setText(null);
        setGraphic(isEmpty || libraryItem == null ? null : createGraphic(libraryItem));
        setTooltip(null);
        setAccessibleHelp(
                isEmpty || libraryItem == null || libraryItem.description().isEmpty()
                        ? null
                        : libraryItem.description());
        setContextMenu(
                !isEmpty && libraryItem != null && libraryItem.kind() == LibraryItem.ItemKind.FILE
                        ? createContextMenu(libraryItem)
                        : null);
    }

    private ContextMenu createContextMenu(LibraryItem libraryItem) {
        var removeMenuItem = new MenuItem("Remove from this list");
        removeMenuItem.setOnAction(_ -> onRemoveRecentFile.accept(libraryItem.modelNameOrPath()));
        return new ContextMenu(removeMenuItem);
    }

    private static Node createGraphic(LibraryItem libraryItem) {
        return switch (libraryItem.kind()) {
            case HEADING -> styledLabel(libraryItem.title(), "library-heading");
            case PROTOCOL -> titledRow(Feather.BOX, libraryItem, "library-protocol");
            case FILE -> titledRow(Feather.FILE_TEXT, libraryItem, "library-file");
            case BUG -> titledRow(Feather.ALERT_CIRCLE, libraryItem, "library-bug");
            case CONFIGURATION -> titledRow(Feather.SLIDERS, libraryItem, "library-configuration");
        };
    }

    private static Node titledRow(Feather icon, LibraryItem libraryItem, String styleClass) {
        var labelColumn = new VBox(styledLabel(libraryItem.title(), "library-title"));
        if (!libraryItem.description().isEmpty()) {
            labelColumn
                    .getChildren()
                    .add(
                            styledLabel(
                                    libraryItem.description().replaceAll("\\s+", " "),
                                    "library-detail"));
        }
        labelColumn.setMinWidth(0);
        var row = new HBox(8, Icons.of(icon), labelColumn);
        row.getStyleClass().addAll("library-line", styleClass);
        return row;
    }

    private static Label styledLabel(String text, String styleClass) {
        var label = new Label(text);
        label.getStyleClass().add(styleClass);
        return label;
    }
}
