package dev.ironwright.diagrams;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/// A diagram or trace, together with the file formats in which it can be exported.
public record ExportableContent<T>(FileFormats<T> formats, T content) {

    /// Returns a possibly slow task that exports the content, if the file name has a
    /// supported extension.
    public Optional<Supplier<ExportResult>> exportTask(Path file) {
        return formats.findForFile(file).map(format -> () -> format.export(content));
    }
}
