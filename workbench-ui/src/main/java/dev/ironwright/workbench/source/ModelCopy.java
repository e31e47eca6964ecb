package dev.ironwright.workbench.source;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Maps a model's source files to their paths in a copy, preserving the folder structure.
public final class ModelCopy {

    private ModelCopy() {}

    /// Returns the text to write to each path. The target is a folder if there are several
    /// files.
    public static Map<Path, String> textsByTargetPath(List<OpenFile> files, Path targetPath) {
        if (files.size() == 1) {
            return Map.of(targetPath, files.getFirst().textForCopy());
        }
        var commonFolder = commonParent(files.stream().map(file -> Path.of(file.name())).toList());
        var textsByPath = new LinkedHashMap<Path, String>();
        for (var file : files) {
            var sourcePath = Path.of(file.name());
            var relativePath =
                    commonFolder.map(folder -> folder.relativize(sourcePath)).orElse(sourcePath);
            textsByPath.put(targetPath.resolve(relativePath.toString()), file.textForCopy());
        }
        return textsByPath;
    }

    /// Returns the deepest folder that contains all of these files.
    private static Optional<Path> commonParent(List<Path> sourcePaths) {
        var commonFolder = Optional.ofNullable(sourcePaths.getFirst().getParent());
        while (commonFolder.isPresent()) {
            var folder = commonFolder.get();
            if (sourcePaths.stream().allMatch(sourcePath -> sourcePath.startsWith(folder))) {
                return commonFolder;
            }
            commonFolder = Optional.ofNullable(folder.getParent());
        }
        return commonFolder;
    }
}
