package dev.ironwright.protocols.mutator;

import com.github.javaparser.Position;
import com.github.javaparser.ast.Node;

import dev.ironwright.protocols.loader.SourceFile;

import java.util.ArrayList;
import java.util.List;

/// Maps the syntax nodes of a source file to character offsets.
///
/// @param lineStarts the offset at which each line begins
record SourceOffsets(SourceFile file, List<Integer> lineStarts) {

    static SourceOffsets of(SourceFile file) {
        var lineStarts = new ArrayList<Integer>();
        lineStarts.add(0);
        var text = file.text();
        for (int newlineIndex = text.indexOf('\n');
                newlineIndex >= 0;
                newlineIndex = text.indexOf('\n', newlineIndex + 1)) {
            lineStarts.add(newlineIndex + 1);
        }
        return new SourceOffsets(file, List.copyOf(lineStarts));
    }

    /// Where the node begins.
    int beginOffset(Node node) {
        return offsetOf(node.getBegin().orElseThrow());
    }

    /// The offset after the node's last character.
    int endOffset(Node node) {
        return offsetOf(node.getEnd().orElseThrow()) + 1;
    }

    /// The node as it was written.
    String textOf(Node node) {
        return file.text().substring(beginOffset(node), endOffset(node));
    }

    private int offsetOf(Position position) {
        return lineStarts.get(position.line - 1) + position.column - 1;
    }
}
