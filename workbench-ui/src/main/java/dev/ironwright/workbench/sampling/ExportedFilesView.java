package dev.ironwright.workbench.sampling;

import atlantafx.base.theme.Styles;
import atlantafx.base.theme.Tweaks;

import com.google.common.collect.BiMap;
import com.google.common.collect.HashBiMap;

import dev.ironwright.operations.generate.GenerationResult.WrittenProject;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.workbench.code.JavaCodeEditor;
import dev.ironwright.workbench.controls.Panes;

import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.OverrunStyle;
import javafx.scene.control.SplitPane;
import javafx.scene.control.TextArea;
import javafx.scene.control.TreeItem;
import javafx.scene.control.TreeView;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/// Shows the files of an exported project as a tree, with a preview of the selected one.
final class ExportedFilesView extends SplitPane {

    private final TreeView<String> tree = new TreeView<>(new TreeItem<>(""));
    private final BiMap<TreeItem<String>, String> pathsByItem = HashBiMap.create();
    private final Label pathLabel = Panes.headingLabel("");
    private final JavaCodeEditor codeView = new JavaCodeEditor();
    private final TextArea textView = new TextArea();

    ExportedFilesView(WrittenProject project, FilePreview preview) {
        tree.setId("export-files");
        tree.setAccessibleText("Exported files");
        tree.getStyleClass().addAll(Styles.DENSE, Tweaks.EDGE_TO_EDGE);
        tree.setShowRoot(false);
        addEntries(tree.getRoot(), "", project.filePaths());
        pathLabel.setId("export-path");
        pathLabel.setMinWidth(0);
        pathLabel.setTextOverrun(OverrunStyle.LEADING_ELLIPSIS);
        codeView.codeArea().setEditable(false);
        codeView.codeArea().setAccessibleText("Exported code");
        textView.setEditable(false);
        textView.setWrapText(true);
        textView.setAccessibleText("Exported text");
        var contents = new StackPane(codeView, textView);
        contents.setId("export-preview");
        var count = TextFormat.formatCount(project.filePaths().size(), "file");
        getItems().addAll(column(Panes.headingLabel(count), tree), column(pathLabel, contents));
        Panes.setInitialDividers(this, 0.25);
        tree.getSelectionModel()
                .selectedItemProperty()
                .subscribe(item -> {
                    var path = pathsByItem.get(item);
                    if (path != null) {
                        preview.load(project.folder().resolve(path), it -> show(path, it));
                    }
                });
        project.filePaths().stream()
                .filter(project.hostPaths()::contains)
                .findFirst()
                .map(pathsByItem.inverse()::get)
                .ifPresent(tree.getSelectionModel()::select);
    }

    /// Adds the folders and then the files. A folder that has only a subfolder shares its row.
    ///
    /// @param prefix the folder's path, with which all of the paths start
    private void addEntries(TreeItem<String> folder, String prefix, List<String> paths) {
        var pathsBySubfolder = new TreeMap<String, List<String>>();
        var files = new ArrayList<TreeItem<String>>();
        for (var path : new TreeSet<>(paths)) {
            int slash = path.indexOf('/', prefix.length());
            if (slash < 0) {
                files.add(new TreeItem<>(path.substring(prefix.length())));
                pathsByItem.put(files.getLast(), path);
            } else {
                pathsBySubfolder
                        .computeIfAbsent(
                                path.substring(prefix.length(), slash + 1), _ -> new ArrayList<>())
                        .add(path);
            }
        }
        boolean sharesRow = files.isEmpty() && pathsBySubfolder.size() == 1 && !prefix.isEmpty();
        pathsBySubfolder.forEach((name, contained) -> {
            if (sharesRow) {
                folder.setValue(folder.getValue() + name);
                addEntries(folder, prefix + name, contained);
            } else {
                var subfolder = new TreeItem<>(name);
                folder.getChildren().add(subfolder);
                addEntries(subfolder, prefix + name, contained);
            }
        });
        folder.getChildren().addAll(files);
    }

    private void show(String path, FilePreview.Content content) {
        pathLabel.setText(path);
        if (content.isJava()) {
            codeView.loadText(content.text());
        } else {
            textView.setText(content.text());
        }
        codeView.setVisible(content.isJava());
        textView.setVisible(!content.isJava());
    }

    private static VBox column(Label title, Node content) {
        var header = new HBox(title);
        header.setAlignment(Pos.CENTER_LEFT);
        header.getStyleClass().add("pane-head");
        VBox.setVgrow(content, Priority.ALWAYS);
        var column = new VBox(header, content);
        column.setMinWidth(160);
        return column;
    }
}
