package dev.ironwright.invariants.report.diagram;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;

import dev.ironwright.invariants.report.FileChecksum;

import java.util.List;
import java.util.function.Function;

/// An export format, identified by file name extension.
///
/// @param <T> the type of the exported content
/// @param title the name shown in a file chooser
/// @param writer serializes the content
/// @param endings the extensions, without the dot; the first is the default
public record FileFormat<T>(String title, Function<T, Export> writer, List<String> endings) {

    public FileFormat {
        endings = ImmutableList.copyOf(endings);
    }

    /// Returns a text format whose files have a checksum, so that a later export may replace them.
    ///
    /// @param commentSyntax the format's comment syntax, with `%s` for the text
    /// @param texts returns the text of each file
    static <T> FileFormat<T> text(
            String title,
            String commentSyntax,
            Function<T, List<String>> texts,
            String... endings) {
        Function<String, byte[]> withChecksum =
                text -> FileChecksum.in(text, commentSyntax).getBytes(UTF_8);
        return new FileFormat<>(
                title,
                content ->
                        new Export(
                                texts.apply(content).stream().map(withChecksum).toList(),
                                List.of()),
                List.of(endings));
    }

    /// Returns this format for content that can be converted to `T`.
    <S> FileFormat<S> of(Function<S, T> conversion) {
        return new FileFormat<>(title, writer.compose(conversion), endings);
    }

    public Export export(T content) {
        return writer.apply(content);
    }

    /// Exports content that is known to fit into one file.
    public byte[] bytes(T content) {
        return Iterables.getOnlyElement(export(content).contents());
    }
}
