package dev.ironwright.diagrams;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;

import dev.ironwright.reports.FileChecksum;

import java.util.List;
import java.util.function.Function;

/// An export format, identified by file name extension.
///
/// @param <T> the type of the exported content
/// @param displayName the name shown in a file chooser
/// @param serializer serializes the content
/// @param extensions the extensions, without the dot; the first is the default
public record FileFormat<T>(
        String displayName, Function<T, ExportResult> serializer, List<String> extensions) {

    public FileFormat {
        extensions = ImmutableList.copyOf(extensions);
    }

    /// Returns a text format whose files have a checksum, so that a later export may replace them.
    ///
    /// @param commentSyntax the format's comment syntax, with `%s` for the text
    /// @param toFileTexts returns the text of each file
    static <T> FileFormat<T> textFormat(
            String displayName,
            String commentSyntax,
            Function<T, List<String>> toFileTexts,
            String... extensions) {
        Function<String, byte[]> addChecksum =
                text -> FileChecksum.appendAsComment(text, commentSyntax).getBytes(UTF_8);
        return new FileFormat<>(
                displayName,
                content ->
                        new ExportResult(
                                toFileTexts.apply(content).stream().map(addChecksum).toList(),
                                List.of()),
                List.of(extensions));
    }

    /// Returns this format for content that can be converted to `T`.
    <S> FileFormat<S> adaptedFrom(Function<S, T> conversion) {
        return new FileFormat<>(displayName, serializer.compose(conversion), extensions);
    }

    public ExportResult export(T content) {
        return serializer.apply(content);
    }

    /// Exports content that is known to fit into one file.
    public byte[] exportSingleFile(T content) {
        return Iterables.getOnlyElement(export(content).fileContents());
    }
}
