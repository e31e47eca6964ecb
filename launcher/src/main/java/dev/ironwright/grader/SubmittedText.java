package dev.ironwright.grader;

import dev.ironwright.protocols.loader.TextFile;
import dev.ironwright.protocols.loader.UndecodableException;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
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
    /// so text that is not Unicode is read as Windows-1252. That preserves ASCII code in any
    /// single-byte encoding.
    ///
    /// @throws UndecodableException if the file is binary
    static SubmittedText decode(byte[] bytes) throws UndecodableException {
        try {
            return new SubmittedText(TextFile.decode(bytes), List.of());
        } catch (UndecodableException e) {
            var charset = TextFile.encodingOf(bytes).orElseGet(() -> guessEncoding(bytes));
            var text = new String(bytes, charset).replaceFirst("^\uFEFF", "");
            if (text.indexOf('\0') >= 0) {
                throw e;
            }
            return new SubmittedText(text, List.of("decoded as " + charset.name()));
        }
    }

    /// Guesses the character encoding: UTF-16 if most bytes at even or at odd positions are
    /// zero, and Windows-1252 otherwise.
    private static Charset guessEncoding(byte[] bytes) {
        if (countZeroBytes(bytes, 1) > bytes.length / 4) {
            return StandardCharsets.UTF_16LE;
        }
        return countZeroBytes(bytes, 0) > bytes.length / 4
                ? StandardCharsets.UTF_16BE
                : Charset.forName("windows-1252");
    }

    private static long countZeroBytes(byte[] bytes, int indexParity) {
        return IntStream.range(0, bytes.length)
                .filter(i -> i % 2 == indexParity && bytes[i] == 0)
                .count();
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

    /// Compares with another text, ignoring line endings and surrounding white space.
    boolean isSameAs(String otherText) {
        return text.strip().lines().toList().equals(otherText.strip().lines().toList());
    }
}
