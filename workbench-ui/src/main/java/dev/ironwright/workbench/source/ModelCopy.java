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
    public static Map<Path, String> of(List<OpenFile> files, Path target) {
        if (files.size() == 1) {
            return Map.of(target, files.getFirst().textForCopy());
        }
        var root = commonParent(files.stream().map(file -> Path.of(file.name())).toList());
        var copies = new LinkedHashMap<Path, String>();
        for (var file : files) {
            var name = Path.of(file.name());
            var relative = root.map(folder -> folder.relativize(name)).orElse(name);
            copies.put(target.resolve(relative.toString()), file.textForCopy());
        }
        return copies;
    }

    /// Returns the deepest folder that contains all of these files.
    private static Optional<Path> commonParent(List<Path> names) {
        var root = Optional.ofNullable(names.getFirst().getParent());
        while (root.isPresent()) {
            var folder = root.get();
            if (names.stream().allMatch(name -> name.startsWith(folder))) {
                return root;
            }
            root = Optional.ofNullable(folder.getParent());
        }
        return root;
    }
}
