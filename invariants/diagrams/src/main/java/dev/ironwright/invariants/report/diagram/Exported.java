package dev.ironwright.invariants.report.diagram;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/// Something that can be saved in files of several kinds, to show it to others.
public record Exported<T>(FileFormats<T> formats, T content) {

    /// What writes the file, when its name says one of the kinds. May take long.
    public Optional<Supplier<byte[]>> writer(Path file) {
        return formats.of(file).map(format -> () -> format.bytes(content));
    }
}
