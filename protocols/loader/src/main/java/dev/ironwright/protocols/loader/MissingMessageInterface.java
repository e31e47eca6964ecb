package dev.ironwright.protocols.loader;

import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.loader.internal.source.TypeBody;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.tools.JavaFileObject;

/// A type that a model sends or receives, but that does not implement [Message]. The compiler
/// reports each use, although only the declaration is wrong. For internal use; this type is not
/// public API.
///
/// @param insertionOffset where `insertion` corrects the declaration
public record MissingMessageInterface(
        SourceFile file, String typeName, int nameOffset, int insertionOffset, String insertion) {

    /// Ends the message of the error.
    public static final String PROBLEM =
            " is used as a message, but does not implement Message. Add that interface to its"
                    + " declaration.";

    private static final Pattern CONVERSION =
            Pattern.compile(
                    "(\\w+)>? cannot be converted to (?:java.lang.Class<\\? extends )?"
                            + Pattern.quote(Message.class.getName())
                            + "\\b");
    private static final Pattern TYPE_ARGUMENT =
            Pattern.compile("(\\w+) is not within bounds of type-variable M\\b");

    /// The text before a type argument that must be a message. The compiler's error does not name
    /// the bound, which could be another one in a generic type of the model.
    private static final Pattern MESSAGE_PARAMETER =
            Pattern.compile(
                    "\\b(Receive|ReadInbox|Packets?|PacketCopies|Queued|Inbox|Conversation)\\s*<[^<;{]*\\z");

    private static final Pattern API_IMPORT =
            Pattern.compile("\\bimport\\s+dev\\.ironwright\\.protocols\\.(\\*|Message)\\s*;");

    /// Finds such a type that is declared in the line of an offset.
    ///
    /// @param file one of `files`
    public static Optional<MissingMessageInterface> near(
            List<SourceFile> files, SourceFile file, int offset) {
        return ResolvedSources.newCompiler().compile(files).messages().stream()
                .flatMap(error -> causeOf(error, files).stream())
                .filter(it -> it.file.equals(file) && it.lineOf(offset) == it.lineOf(it.nameOffset))
                .findFirst();
    }

    /// Returns the declaration that explains an error, unless several types have its name.
    static Optional<MissingMessageInterface> causeOf(
            javax.tools.Diagnostic<? extends JavaFileObject> error, List<SourceFile> files) {
        var candidates =
                typeNameIn(error).stream()
                        .flatMap(name -> files.stream().flatMap(file -> declarations(file, name)))
                        .toList();
        return candidates.size() == 1 ? Optional.of(candidates.getFirst()) : Optional.empty();
    }

    private static Optional<String> typeNameIn(
            javax.tools.Diagnostic<? extends JavaFileObject> error) {
        var text = error.getMessage(Locale.ENGLISH);
        var conversion = CONVERSION.matcher(text);
        if (conversion.find()) {
            return Optional.of(conversion.group(1));
        }
        var argument = TYPE_ARGUMENT.matcher(text);
        return CompilerMessages.sourceFileOf(error)
                .filter(_ -> argument.find() && error.getStartPosition() >= 0)
                .map(file -> file.text().substring(0, Math.toIntExact(error.getStartPosition())))
                .filter(MESSAGE_PARAMETER.asPredicate())
                .map(_ -> argument.group(1));
    }

    private static Stream<MissingMessageInterface> declarations(SourceFile file, String name) {
        var interfaceName =
                API_IMPORT.matcher(file.text()).find() ? "Message" : Message.class.getName();
        return TypeBody.named(file, name).stream()
                .map(type ->
                        new MissingMessageInterface(
                                file,
                                name,
                                type.nameOffset(),
                                type.supertypesEnd(),
                                type.interfacePrefix() + interfaceName));
    }

    Diagnostic toDiagnostic() {
        return Diagnostic.of(
                file,
                lineOf(nameOffset),
                CompilerMessages.columnOf(file.text(), nameOffset),
                typeName + PROBLEM);
    }

    private int lineOf(int offset) {
        return Math.toIntExact((file.text().substring(0, offset) + ".").lines().count());
    }
}
