package dev.ironwright.grader;

import dev.ironwright.protocols.loader.TextFile;
import dev.ironwright.protocols.loader.UndecodableException;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The text of a submitted file, with a note for each adjustment that was needed to grade it.
record SubmittedText(String text, List<String> adjustmentNotes) {

    private static final Pattern PACKAGE_DECLARATION =
            Pattern.compile(
                    "\\A(?:\\s++|//[^\\r\\n]*+|/\\*(?s:.*?)\\*/)*+"
                            + "(?<declaration>package\\s++"
                            + "(?<name>[\\p{javaJavaIdentifierPart}.\\s-]++);)");

    SubmittedText {
        adjustmentNotes = List.copyOf(adjustmentNotes);
    }

    /// Decodes a file. Unlike a model's author, a student cannot be asked to save the file again,
    /// so invalid bytes are replaced. An underscore is valid in a comment, a literal and a name.
    ///
    /// @throws UndecodableException if the file is binary
    static SubmittedText decode(byte[] bytes) throws UndecodableException {
        try {
            return new SubmittedText(TextFile.decode(bytes), List.of());
        } catch (UndecodableException e) {
            var text = TextFile.decodeWithReplacement(bytes).replace('\uFFFD', '_');
            if (text.indexOf('\0') >= 0) {
                throw e;
            }
            var note = "bytes that are not UTF-8 replaced with _ from line " + e.line();
            return new SubmittedText(text, List.of(note));
        }
    }

    /// Moves Java source to the package of its starter file, preserving line numbers.
    SubmittedText inPackageOf(String starterText) {
        var expectedPackage = packageOf(starterText);
        var actualPackage = packageOf(text);
        if (expectedPackage.equals(actualPackage)) {
            return this;
        }
        var packageDeclaration =
                expectedPackage.map(packageName -> "package " + packageName + ";").orElse("");
        var matcher = PACKAGE_DECLARATION.matcher(text);
        var repackagedText =
                matcher.lookingAt()
                        ? text.substring(0, matcher.start("declaration"))
                                + packageDeclaration
                                + matcher.group("declaration").replaceAll("[^\\r\\n]", "")
                                + text.substring(matcher.end())
                        : packageDeclaration + text;
        var note =
                expectedPackage
                        .map(packageName -> "moved to package " + packageName)
                        .orElse("package declaration ignored");
        return new SubmittedText(
                repackagedText, Stream.concat(adjustmentNotes.stream(), Stream.of(note)).toList());
    }

    private static Optional<String> packageOf(String source) {
        var matcher = PACKAGE_DECLARATION.matcher(source);
        return matcher.lookingAt()
                ? Optional.of(matcher.group("name").replaceAll("\\s", ""))
                : Optional.empty();
    }

    /// Compares with another text, ignoring line endings, surrounding white space and the
    /// characters that [#decode] may have replaced in one of them.
    boolean isSameAs(String otherText) {
        return comparableLines(text).equals(comparableLines(otherText));
    }

    private static List<String> comparableLines(String text) {
        return text.strip().replaceAll("[_\\P{ASCII}]+", "_").lines().toList();
    }
}
