package dev.ironwright.workbench.controls;

import javafx.scene.control.Label;

import java.util.stream.Collectors;

/// Wraps the code in a label so that continuation lines keep their indentation.
public final class CodeWrapping {
    private static final int CONTINUATION_INDENT = 8;

    /// The width of a character in the code font, relative to its size.
    private static final double CODE_CHARACTER_WIDTH = 0.6;

    private CodeWrapping() {}

    /// Wraps the label's current text whenever its width changes. The font must be monospaced.
    public static void install(Label label) {
        var code = label.getText();
        label.widthProperty().subscribe(_ -> label.setText(wrap(code, columnCountOf(label))));
    }

    private static int columnCountOf(Label label) {
        var insets = label.getInsets();
        double textWidth = label.getWidth() - insets.getLeft() - insets.getRight();
        return (int) (textWidth / (label.getFont().getSize() * CODE_CHARACTER_WIDTH)) - 1;
    }

    private static String wrap(String code, int columnCount) {
        return code.lines()
                .map(it -> wrapIndented(it, columnCount))
                .collect(Collectors.joining("\n"));
    }

    private static String wrapIndented(String line, int columnCount) {
        var indent = " ".repeat(line.length() - line.stripLeading().length() + CONTINUATION_INDENT);
        var wrapped = new StringBuilder();
        var rest = line;
        while (rest.length() > columnCount
                && rest.lastIndexOf(' ', columnCount) > indent.length()) {
            int end = rest.lastIndexOf(' ', columnCount);
            wrapped.append(rest, 0, end).append('\n');
            rest = indent + rest.substring(end).stripLeading();
        }
        return wrapped + rest;
    }
}
