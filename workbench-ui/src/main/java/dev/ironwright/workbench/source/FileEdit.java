package dev.ironwright.workbench.source;

import dev.ironwright.workbench.files.FileText;
import dev.ironwright.workbench.services.SafeFileWriter;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A pending file write that applies only if no other program has changed the file.
///
/// @param before the expected contents on disk, or empty if the file should not exist
record FileEdit(OpenFile file, Optional<FileText> before, FileText after) {

    /// Writes all edits, or none if another program has changed one of the files.
    ///
    /// @return the disk contents of the conflicting files; empty if all edits were written
    static Map<OpenFile, FileSnapshot> write(List<FileEdit> edits) throws IOException {
        var conflicts = new LinkedHashMap<OpenFile, FileSnapshot>();
        var contents = new LinkedHashMap<Path, byte[]>();
        for (var edit : edits) {
            var path = Path.of(edit.file().name());
            var onDisk = FileSnapshot.read(path);
            if (!onDisk.text().equals(edit.before()) || !onDisk.problem().isEmpty()) {
                conflicts.put(edit.file(), onDisk);
            }
            contents.put(path, edit.after().bytes());
        }
        if (conflicts.isEmpty()) {
            for (var each : contents.entrySet()) {
                SafeFileWriter.write(each.getKey(), each.getValue());
            }
        }
        return conflicts;
    }
}
