package dev.ironwright.protocols.loader;

import dev.ironwright.protocols.loader.internal.source.Libraries;
import dev.ironwright.protocols.loader.internal.source.SourceReader;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The source files that an editor offers for a model. For internal use; this type is not public
/// API.
///
/// @param used the files that the loader compiles
/// @param unused nearby files that are not part of any model yet, such as an empty one
public record EditableFiles(List<Path> used, List<Path> unused) {

    public static final EditableFiles NONE = new EditableFiles(List.of(), List.of());

    /// Lists the files for a Java file or a folder, whether or not they compile.
    public static EditableFiles of(Path model, List<Path> classPath) {
        try {
            var initialFiles =
                    Files.isDirectory(model)
                            ? SourceReader.readSources(model)
                            : List.of(SourceReader.read(model));
            return new ModelFiles(initialFiles, Libraries.addedByUser(classPath)).editableFiles();
        } catch (LoadException _) {
            return NONE; // Loading the model reports the error.
        }
    }
}
