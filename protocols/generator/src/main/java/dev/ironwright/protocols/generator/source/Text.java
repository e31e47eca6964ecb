package dev.ironwright.protocols.generator.source;

import com.github.javaparser.Position;
import com.github.javaparser.ast.DataKey;
import com.github.javaparser.ast.Node;

import java.util.ArrayList;
import java.util.List;

/// The text of a source file, with a mapping from syntax nodes to character offsets.
///
/// @param file the file name
/// @param lineStarts the offset at which each line begins
public record Text(String file, String content, List<Integer> lineStarts) {

    static final DataKey<Text> OF_FILE = new DataKey<>() {};

    public static Text of(String file, String content) {
        var lineStarts = new ArrayList<Integer>();
        lineStarts.add(0);
        for (int i = 0; i < content.length(); i++) {
            if (content.charAt(i) == '\n') {
                lineStarts.add(i + 1);
            }
        }
        return new Text(file, content, List.copyOf(lineStarts));
    }

    /// Returns the text of the model's file that contains the node.
    public static Text containing(Node node) {
        return node.findRootNode().getData(OF_FILE);
    }

    /// Returns the node's file and line, as in `Lock.java:12`.
    public static String location(Node node) {
        return containing(node).file() + ":" + node.getBegin().orElseThrow().line;
    }

    /// Returns the offset of the node's first character.
    public int begin(Node node) {
        return offset(node.getBegin().orElseThrow());
    }

    /// The offset after the node's last character.
    public int end(Node node) {
        return offset(node.getEnd().orElseThrow()) + 1;
    }

    /// Returns the node's source text.
    public String of(Node node) {
        return content.substring(begin(node), end(node));
    }

    /// Returns the indentation of the line that contains the offset.
    public int indent(int offset) {
        int lineStart = content.lastIndexOf('\n', offset - 1) + 1;
        int firstNonBlankOffset = lineStart;
        while (firstNonBlankOffset < content.length()
                && isBlank(content.charAt(firstNonBlankOffset))) {
            firstNonBlankOffset++;
        }
        return firstNonBlankOffset - lineStart;
    }

    /// Returns the indentation of the line in which the node begins.
    public int indent(Node node) {
        return indent(begin(node));
    }

    /// Returns the number of the line that contains the offset, starting at 1.
    public int line(int offset) {
        int lineNumber = 0;
        while (lineNumber < lineStarts.size() && lineStarts.get(lineNumber) <= offset) {
            lineNumber++;
        }
        return lineNumber;
    }

    private static boolean isBlank(char c) {
        return c == ' ' || c == '\t';
    }

    private int offset(Position position) {
        return lineStarts.get(position.line - 1) + position.column - 1;
    }
}
