package dev.ironwright.workbench.code;

import org.fxmisc.richtext.model.PlainTextChange;
import org.fxmisc.richtext.model.StyleSpans;
import org.fxmisc.richtext.model.StyleSpansBuilder;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/// Computes the editor's style spans from Java tokens and error markers.
final class Highlighting {

    /// A character range and its CSS class.
    record StyledRange(int start, int end, String styleClass) {

        /// Returns the mark's range after an edit of the text.
        StyledRange afterEdit(PlainTextChange change) {
            return new StyledRange(
                    shiftOffset(start, change, true), shiftOffset(end, change, false), styleClass);
        }

        /// Returns the new offset of the start or end of a highlighted range after a text
        /// edit. Text inserted exactly at the start or end does not become part of the range.
        private static int shiftOffset(int offset, PlainTextChange change, boolean isStart) {
            int changeOffset = change.getPosition();
            int removedLength = change.getRemoved().length();
            int insertedLength = change.getInserted().length();
            if (offset < changeOffset
                    || offset == changeOffset && !(isStart && removedLength == 0)) {
                return offset;
            }
            return offset >= changeOffset + removedLength
                    ? offset - removedLength + insertedLength
                    : changeOffset;
        }
    }

    private Highlighting() {}

    /// The styles of the whole text.
    static StyleSpans<Collection<String>> computeStyles(String text, List<StyledRange> marks) {
        var styles = syntaxStyles(text);
        for (var mark : marks) {
            styles = styles.overlay(markStyles(mark, text.length()), Highlighting::mergeStyles);
        }
        return styles;
    }

    private static StyleSpans<Collection<String>> syntaxStyles(String text) {
        var spans = new StyleSpansBuilder<Collection<String>>();
        int previousTokenEnd = 0;
        for (var token : JavaTokens.tokenize(text)) {
            spans.add(List.of(), token.start() - previousTokenEnd);
            spans.add(List.of(token.kind().styleClass()), token.end() - token.start());
            previousTokenEnd = token.end();
        }
        spans.add(List.of(), text.length() - previousTokenEnd);
        return spans.create();
    }

    private static StyleSpans<Collection<String>> markStyles(StyledRange mark, int textLength) {
        int start = Math.clamp(mark.start(), 0, textLength);
        int end = Math.clamp(mark.end(), start, textLength);
        return new StyleSpansBuilder<Collection<String>>()
                .add(List.of(), start)
                .add(List.of(mark.styleClass()), end - start)
                .add(List.of(), textLength - end)
                .create();
    }

    private static Collection<String> mergeStyles(
            Collection<String> baseStyles, Collection<String> overlayStyles) {
        if (overlayStyles.isEmpty()) {
            return baseStyles;
        }
        var mergedStyles = new ArrayList<>(baseStyles);
        mergedStyles.addAll(overlayStyles);
        return mergedStyles;
    }
}
