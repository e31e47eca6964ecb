package dev.ironwright.protocols.generator.internal.merge;

import java.util.List;
import java.util.Optional;

/// A three-way merge of tokens. Comments and layout never conflict: the user's take precedence.
final class CodeMerge {

    /// One of the two changed versions, and the merge's position in it.
    private static final class Side {
        final Code code;
        final List<Hunk> pendingChanges;
        int position;

        Side(Code original, String text) {
            code = Code.of(text);
            pendingChanges = original.changesTo(code);
        }

        Hunk next() {
            return pendingChanges.getFirst();
        }

        boolean changesBefore(int originalPosition) {
            return !pendingChanges.isEmpty() && next().oldBegin() < originalPosition;
        }

        List<String> nextReplacement() {
            return code.tokens().subList(next().newBegin(), next().newEnd());
        }
    }

    private final Code original;
    private final Side edited;
    private final Side current;
    private final StringBuilder merged = new StringBuilder();
    private int position;

    private CodeMerge(String originalText, String editedText, String currentText) {
        original = Code.of(originalText);
        edited = new Side(original, editedText);
        current = new Side(original, currentText);
    }

    /// Returns the text with both sets of changes, or empty if they overlap.
    static Optional<String> merge(String original, String edited, String current) {
        return new CodeMerge(original, edited, current).run();
    }

    private Optional<String> run() {
        while (position < original.tokens().size()) {
            boolean isEdited = edited.changesBefore(position + 1);
            boolean isUpdated = current.changesBefore(position + 1);
            if (!isEdited && !isUpdated) {
                copyCommonToken();
            } else if (isEdited && isUpdated && isSameChange()) {
                current.position = current.pendingChanges.removeFirst().newEnd();
                applyNextChange(edited, "");
            } else {
                boolean isEditFirst = isEdited && (!isUpdated || current.next().oldSize() > 0);
                var side = isEditFirst ? edited : current;
                var otherSide = isEditFirst ? current : edited;
                boolean bothInsert =
                        isEdited
                                && isUpdated
                                && edited.next().oldSize() + current.next().oldSize() == 0;
                if (bothInsert || otherSide.changesBefore(side.next().oldEnd())) {
                    return Optional.empty();
                }
                int replacedCount = side.next().oldSize();
                applyNextChange(side, isEditFirst ? "" : editedComments(replacedCount));
                otherSide.position += replacedCount;
            }
        }
        return Optional.of(merged.toString());
    }

    private boolean isSameChange() {
        return edited.next().oldEnd() == current.next().oldEnd()
                && edited.nextReplacement().equals(current.nextReplacement());
    }

    private void copyCommonToken() {
        var editedTrivia = edited.code.trivia().get(edited.position++);
        var currentTrivia = current.code.trivia().get(current.position++);
        boolean isEdited = !editedTrivia.equals(original.trivia().get(position));
        append(isEdited ? editedTrivia : currentTrivia, original.tokens().get(position++));
    }

    /// Returns the comments that the user wrote before each of the next tokens.
    private String editedComments(int tokenCount) {
        var comments = new StringBuilder();
        for (int i = 0; i < tokenCount; i++) {
            var trivia = edited.code.trivia().get(edited.position + i);
            if (!trivia.isBlank() && !trivia.equals(original.trivia().get(position + i))) {
                comments.append(comments.isEmpty() ? trivia : trivia.stripLeading());
            }
        }
        return comments.toString();
    }

    private void applyNextChange(Side side, String leadingComments) {
        var change = side.pendingChanges.removeFirst();
        assert change.oldBegin() == position && change.newBegin() == side.position : change;
        merged.append(leadingComments);
        for (int i = change.newBegin(); i < change.newEnd(); i++) {
            boolean hasTrivia = i == change.newBegin() && !leadingComments.isEmpty();
            append(hasTrivia ? "" : side.code.trivia().get(i), side.code.tokens().get(i));
        }
        side.position = change.newEnd();
        position = change.oldEnd();
    }

    private void append(String trivia, String token) {
        merged.append(trivia);
        boolean wouldJoinWords =
                !merged.isEmpty()
                        && !token.isEmpty()
                        && Character.isJavaIdentifierPart(merged.charAt(merged.length() - 1))
                        && Character.isJavaIdentifierPart(token.charAt(0));
        merged.append(wouldJoinWords ? " " : "").append(token);
    }
}
