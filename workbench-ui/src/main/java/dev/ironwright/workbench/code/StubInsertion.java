package dev.ironwright.workbench.code;

import dev.ironwright.protocols.loader.MethodStub;

import org.fxmisc.richtext.CodeArea;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A position in a class's body at which methods can be inserted. The body may still lack its
/// closing brace, which is then inserted too.
public final class StubInsertion {

    /// Throws, because a default result could make an unfinished claim hold.
    private static final String PLACEHOLDER =
            "throw new UnsupportedOperationException(\"not implemented\");";

    private static final Pattern CLASS_HEADER =
            Pattern.compile(
                    "[^\\n{]*?(?<![.\\w])(?:record|class|implements)\\s(?:[^;{(]++|\\([^)]*+\\))*+\\{");

    private final String textBefore;
    private final String textAfter;
    private final int end;
    private final OpenBlock block;

    private StubInsertion(String text, int start, int end) {
        textBefore = text.substring(0, start).stripTrailing();
        textAfter = text.substring(end).replaceFirst("^[ \\t]+", "");
        this.end = text.length() - textAfter.length();
        block = OpenBlock.atEndOf(textBefore);
    }

    /// Returns the position that replaces the word being typed, if a member may start there.
    public static Optional<StubInsertion> replacingWordAt(String text, int caret) {
        var word = Word.at(text, caret);
        int start = text.substring(0, word.start()).replaceFirst("\\bpublic +\\z", "").length();
        return word.end() == caret ? between(text, start, caret) : Optional.empty();
    }

    /// Returns the start of the body of the class that the caret's line declares, or else the
    /// caret's own position if a member may start there.
    public static Optional<StubInsertion> near(String text, int caret) {
        var header =
                CLASS_HEADER
                        .matcher(JavaTokens.maskCommentsAndStrings(text))
                        .region(OpenBlock.lineStart(text, caret), text.length());
        int offset = header.lookingAt() ? header.end() : caret;
        return between(text, offset, offset);
    }

    private static Optional<StubInsertion> between(String text, int start, int end) {
        var insertion = new StubInsertion(text, start, end);
        boolean isMemberPosition =
                insertion.braceOffset() >= 0
                        && insertion.block.isBetweenStatements()
                        && !JavaTokens.endsInCommentOrString(text.substring(0, start));
        return isMemberPosition ? Optional.of(insertion) : Optional.empty();
    }

    /// The offset of the brace that opens the body.
    public int braceOffset() {
        return block.bracketOffset();
    }

    /// Returns the file's text with a field at this position, so that the compiler can parse it.
    public String textToAnalyze() {
        return textBefore + "\nstatic int stub__ = 0;" + ending() + textAfter;
    }

    /// Inserts the methods, and selects the first one's body, so that typing replaces it.
    public void insert(List<MethodStub> stubs, CodeArea editor) {
        var newLine = "\n" + block.nextLineIndent();
        var methods =
                stubs.stream()
                        .map(stub ->
                                String.join(
                                        newLine,
                                        "",
                                        "@Override",
                                        stub.header() + " {",
                                        OpenBlock.INDENT_UNIT + PLACEHOLDER,
                                        "}"))
                        .collect(Collectors.joining("\n"));
        if (textBefore.endsWith("@Override")) {
            methods = methods.replaceFirst("\\s*@Override", "");
        } else if (textBefore.endsWith("}") || textBefore.endsWith(";")) {
            methods = "\n" + methods;
        }
        var imports = stubs.stream().flatMap(stub -> stub.requiredImports().stream()).toList();
        int bodyStart =
                new CodeEdit(textBefore.length(), end, methods + ending(), imports).applyTo(editor)
                        + methods.indexOf(PLACEHOLDER);
        editor.selectRange(bodyStart, bodyStart + PLACEHOLDER.length());
    }

    private String ending() {
        if (textAfter.startsWith("}")) {
            return "\n" + block.closingIndent();
        }
        if (!textAfter.isEmpty() && !textAfter.startsWith("\n")) {
            return "\n" + block.nextLineIndent();
        }
        return lacksClosingBrace() ? "\n" + block.closingIndent() + "}" : "";
    }

    /// Returns true if the file lacks a brace, and the next line is indented as if outside the body.
    private boolean lacksClosingBrace() {
        var nextLine =
                JavaTokens.maskCommentsAndStrings(textAfter)
                        .lines()
                        .filter(line -> !line.isBlank())
                        .findFirst()
                        .orElse("");
        return OpenBlock.atEndOf(textBefore + textAfter).bracketOffset() >= 0
                && OpenBlock.indentAt(nextLine, 0).length() <= block.closingIndent().length()
                && !nextLine.startsWith(block.closingIndent() + "}");
    }
}
