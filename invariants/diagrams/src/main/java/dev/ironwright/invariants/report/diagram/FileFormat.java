package dev.ironwright.invariants.report.diagram;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableList;

import dev.ironwright.invariants.report.FileChecksum;

import java.util.List;
import java.util.function.Function;

/// An export format, identified by file name extension.
///
/// @param <T> the type of the exported content
/// @param title the name shown in a file chooser
/// @param writer serializes the content
/// @param endings the extensions, without the dot; the first is the default
public record FileFormat<T>(String title, Function<T, byte[]> writer, List<String> endings) {

    public FileFormat {
        endings = ImmutableList.copyOf(endings);
    }

    /// Text that a later export may replace.
    ///
    /// @param remark how a remark is written there, with `%s` for its text
    static <T> FileFormat<T> text(
            String title, String remark, Function<T, String> text, String... endings) {
        return new FileFormat<>(
                title,
                content -> FileChecksum.in(text.apply(content), remark).getBytes(UTF_8),
                List.of(endings));
    }

    /// The same kind of file for something that can be turned into this.
    <S> FileFormat<S> of(Function<S, T> turned) {
        return new FileFormat<>(title, writer.compose(turned), endings);
    }

    /// The content of the file.
    public byte[] bytes(T content) {
        return writer.apply(content);
    }
}
