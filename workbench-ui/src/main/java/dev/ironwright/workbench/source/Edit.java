package dev.ironwright.workbench.source;

import dev.ironwright.workbench.files.FileText;
import dev.ironwright.workbench.services.WholeFile;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A pending file write that applies only if no other program has changed the file.
///
/// @param before the expected contents on disk, or empty if the file should not exist
record Edit(OpenFile file, Optional<FileText> before, FileText now) {

    /// Writes all of them, or none when another program has changed a file since.
    ///
    /// @return what is there instead of what may be replaced; empty when everything was written
    static Map<OpenFile, FileSnapshot> write(List<Edit> edits) throws IOException {
        var foreign = new LinkedHashMap<OpenFile, FileSnapshot>();
        var contents = new LinkedHashMap<Path, byte[]>();
        for (var edit : edits) {
            var path = Path.of(edit.file().name());
            var there = FileSnapshot.read(path);
            if (!there.text().equals(edit.before()) || !there.problem().isEmpty()) {
                foreign.put(edit.file(), there);
            }
            contents.put(path, edit.now().bytes());
        }
        if (foreign.isEmpty()) {
            for (var each : contents.entrySet()) {
                WholeFile.write(each.getKey(), each.getValue());
            }
        }
        return foreign;
    }
}
