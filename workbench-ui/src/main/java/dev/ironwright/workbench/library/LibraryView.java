package dev.ironwright.workbench.library;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.EmptyPane;
import dev.ironwright.workbench.controls.Panes;

import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import javafx.scene.control.TreeItem;
import javafx.scene.control.TreeView;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.List;
import java.util.function.Consumer;

/// The sidebar that lists built-in protocols and recent files. A click or Enter opens an entry.
public final class LibraryView extends VBox {

    private final LibraryViewModel model;
    private final Consumer<String> openModel;
    private final TreeView<LibraryItem> tree = new TreeView<>(new TreeItem<>());
    private final TextField search = new TextField();
    private String openModelName = "";

    /// @param current the open model's name, whose entry is selected
    public LibraryView(
            LibraryViewModel model,
            ObservableValue<String> current,
            Consumer<String> openModel,
            Button... buttons) {
        this.model = model;
        this.openModel = openModel;
        getStyleClass().add("library");
        var header = new HBox(4, Panes.heading("Library"), Panes.spacer());
        header.setAlignment(Pos.CENTER_LEFT);
        header.getStyleClass().add("pane-head");
        header.getChildren().addAll(buttons);
        prepareTree();
        var placeholder =
                new EmptyPane(
                        Feather.SEARCH,
                        "Nothing found",
                        "Try another word, or open a .java file of your own.");
        var body = new StackPane(tree, placeholder);
        VBox.setVgrow(body, Priority.ALWAYS);
        getChildren().addAll(header, searchLine(), body);
        model.items().subscribe(items -> showItems(items, placeholder));
        current.subscribe(this::selectOpenModel);
    }

    /// Puts the caret into the search field.
    public void focusSearch() {
        search.requestFocus();
        search.selectAll();
    }

    private HBox searchLine() {
        search.setPromptText("Search (Ctrl+L)");
        search.textProperty().bindBidirectional(model.searchProperty());
        search.setOnKeyPressed(event -> {
            if (event.getCode() == KeyCode.DOWN) {
                tree.requestFocus();
                tree.getSelectionModel().select(Math.min(1, tree.getExpandedItemCount() - 1));
                event.consume();
            }
        });
        HBox.setHgrow(search, Priority.ALWAYS);
        var clear = Buttons.icon(Feather.X, "Clear the search", search::clear);
        clear.visibleProperty().bind(search.textProperty().isNotEmpty());
        clear.managedProperty().bind(clear.visibleProperty());
        var line = new HBox(4, search, clear);
        line.getStyleClass().add("library-search");
        return line;
    }

    private void prepareTree() {
        tree.setShowRoot(false);
        tree.getStyleClass().addAll("library-tree");
        tree.setAccessibleText("Library");
        tree.setCellFactory(_ -> new LibraryCell(model::removeRecent));
        tree.setOnMouseClicked(_ -> openSelected());
        tree.setOnKeyPressed(event -> {
            if (event.getCode() == KeyCode.ENTER) {
                openSelected();
                event.consume();
            }
        });
    }

    private void openSelected() {
        var selected = tree.getSelectionModel().getSelectedItem();
        if (selected == null || selected.getValue() == null) {
            return;
        }
        var modelNameOrPath = selected.getValue().modelNameOrPath();
        if (!modelNameOrPath.isEmpty() && !modelNameOrPath.equals(openModelName)) {
            selected.setExpanded(true);
            openModel.accept(modelNameOrPath);
            // The previous model stays open while the user is asked to save it.
            selectOpenModel(openModelName);
        }
    }

    private void showItems(List<LibraryItem> items, EmptyPane placeholder) {
        var hasSearchText = !model.searchProperty().get().isBlank();
        tree.getRoot()
                .getChildren()
                .setAll(items.stream().map(item -> node(item, hasSearchText)).toList());
        Panes.show(placeholder, items.isEmpty() && !model.loadingProperty().get());
        selectOpenModel(openModelName);
    }

    private static TreeItem<LibraryItem> node(LibraryItem item, boolean expanded) {
        var node = new TreeItem<>(item);
        item.children().forEach(child -> node.getChildren().add(node(child, expanded)));
        node.setExpanded(expanded || item.kind() == LibraryItem.Kind.HEADING);
        return node;
    }

    /// Selects the open model's entry in the tree, if it has one.
    private void selectOpenModel(String modelNameOrPath) {
        openModelName = modelNameOrPath;
        if (!modelNameOrPath.isEmpty()) {
            expandTo(tree.getRoot(), modelNameOrPath);
        }
    }

    private void expandTo(TreeItem<LibraryItem> from, String modelNameOrPath) {
        for (var child : from.getChildren()) {
            if (child.getValue().modelNameOrPath().equals(modelNameOrPath)) {
                from.setExpanded(true);
                tree.getSelectionModel().select(child);
                child.setExpanded(true);
            } else {
                expandTo(child, modelNameOrPath);
            }
        }
    }
}
