package dev.ironwright.protocols.loader.internal.source;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// The compiled code that a model may use in addition to [ClassPath#ofModels].
///
/// @param provided entries that this process has on its own class path
/// @param added entries that the model's class loader must load
public record Libraries(List<Path> provided, List<Path> added) {

    public static Libraries ofProcess(List<Path> entries) {
        return new Libraries(entries, List.of());
    }

    public static Libraries ofUser(List<Path> entries) {
        return new Libraries(
                List.of(), entries.stream().map(it -> it.toAbsolutePath().normalize()).toList());
    }

    public List<Path> all() {
        return Stream.concat(provided.stream(), added.stream()).toList();
    }
}
