package dev.ironwright.workbench.course;

import dev.ironwright.workbench.controls.CodeWrapping;

import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;

import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.Code;
import org.commonmark.node.Emphasis;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.HardLineBreak;
import org.commonmark.node.Heading;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.ListBlock;
import org.commonmark.node.Node;
import org.commonmark.node.OrderedList;
import org.commonmark.node.Paragraph;
import org.commonmark.node.SoftLineBreak;
import org.commonmark.node.StrongEmphasis;
import org.commonmark.parser.Parser;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Shows Markdown text without its title. Inline code that names a file becomes a link.
final class MarkdownView extends VBox {

    private final Function<String, Optional<Runnable>> fileOpenerFinder;

    /// @param fileOpenerFinder returns the action that opens the named file, if there is one
    MarkdownView(String markdown, Function<String, Optional<Runnable>> fileOpenerFinder) {
        this.fileOpenerFinder = fileOpenerFinder;
        getStyleClass().add("markdown");
        var document =
                Parser.builder()
                        .extensions(List.of(TablesExtension.create()))
                        .build()
                        .parse(markdown);
        if (document.getFirstChild() instanceof Heading title && title.getLevel() == 1) {
            title.unlink();
        }
        addBlocks(document, this);
    }

    private static List<Node> childrenOf(Node parent) {
        return Stream.iterate(parent.getFirstChild(), Objects::nonNull, Node::getNext).toList();
    }

    private void addBlocks(Node parent, Pane column) {
        for (var block : childrenOf(parent)) {
            switch (block) {
                case Heading _ -> column.getChildren().add(createFlow(block, "markdown-strong"));
                case Paragraph _ -> column.getChildren().add(createFlow(block, "markdown-text"));
                case FencedCodeBlock code ->
                        column.getChildren().add(createCode(code.getLiteral()));
                case IndentedCodeBlock code ->
                        column.getChildren().add(createCode(code.getLiteral()));
                case ListBlock list -> addListItems(list, column);
                case TableBlock _ -> column.getChildren().add(createTable(block));
                default -> addBlocks(block, column);
            }
        }
    }

    private void addListItems(ListBlock list, Pane column) {
        int itemNumber =
                list instanceof OrderedList orderedList
                        ? Objects.requireNonNullElse(orderedList.getMarkerStartNumber(), 1)
                        : 1;
        for (var item : childrenOf(list)) {
            var marker = new Label(list instanceof OrderedList ? itemNumber + "." : "•");
            marker.setMinWidth(20);
            var itemColumn = new VBox(6);
            HBox.setHgrow(itemColumn, Priority.ALWAYS);
            addBlocks(item, itemColumn);
            column.getChildren().add(new HBox(marker, itemColumn));
            itemNumber++;
        }
    }

    private GridPane createTable(Node table) {
        var grid = new GridPane(12, 4);
        var rows = childrenOf(table).stream().flatMap(part -> childrenOf(part).stream()).toList();
        for (int rowIndex = 0; rowIndex < rows.size(); rowIndex++) {
            for (var cell : childrenOf(rows.get(rowIndex))) {
                var isHeader = cell instanceof TableCell tableCell && tableCell.isHeader();
                var cellFlow = createFlow(cell, isHeader ? "markdown-strong" : "markdown-text");
                cellFlow.setMinWidth(48);
                grid.addRow(rowIndex, cellFlow);
            }
        }
        return grid;
    }

    private static Label createCode(String code) {
        var label = new Label(code.stripTrailing());
        label.getStyleClass().addAll("markdown-block", "markdown-code");
        label.setWrapText(true);
        label.setMinHeight(Label.USE_PREF_SIZE);
        label.setMaxWidth(Double.MAX_VALUE);
        CodeWrapping.install(label);
        return label;
    }

    private TextFlow createFlow(Node block, String styleClass) {
        var flow = new TextFlow();
        addInlines(block, List.of(styleClass), flow);
        return flow;
    }

    private void addInlines(Node parent, List<String> styleClasses, TextFlow flow) {
        for (var inline : childrenOf(parent)) {
            switch (inline) {
                case org.commonmark.node.Text text ->
                        flow.getChildren().add(createText(text.getLiteral(), styleClasses));
                case SoftLineBreak _ -> flow.getChildren().add(createText(" ", styleClasses));
                case HardLineBreak _ -> flow.getChildren().add(createText("\n", styleClasses));
                case Code code -> addInlineCode(code.getLiteral(), flow);
                case StrongEmphasis _, Emphasis _ -> {
                    var nestedStyleClasses = new ArrayList<>(styleClasses);
                    nestedStyleClasses.add(
                            inline instanceof Emphasis ? "markdown-emphasis" : "markdown-strong");
                    addInlines(inline, nestedStyleClasses, flow);
                }
                default -> addInlines(inline, styleClasses, flow);
            }
        }
    }

    private void addInlineCode(String code, TextFlow flow) {
        var fileOpener = fileOpenerFinder.apply(code);
        if (fileOpener.isEmpty()) {
            flow.getChildren().add(createText(code, List.of("markdown-code")));
            return;
        }
        var link = new Hyperlink(code);
        link.setId("lab-file-" + code.replaceAll("\\W", "-"));
        link.setOnAction(_ -> fileOpener.get().run());
        flow.getChildren().add(link);
    }

    private static Text createText(String content, List<String> styleClasses) {
        var text = new Text(content);
        text.getStyleClass().add("markdown-text");
        text.getStyleClass().addAll(styleClasses);
        return text;
    }
}
