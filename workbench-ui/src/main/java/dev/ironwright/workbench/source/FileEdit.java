package dev.ironwright.workbench.source;

import dev.ironwright.operations.files.SafeFileWriter;
import dev.ironwright.workbench.files.FileText;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A pending file write that applies only if no other program has changed the file.
///
/// @param expectedContents the expected contents on disk, or empty if the file should not exist
record FileEdit(OpenFile file, Optional<FileText> expectedContents, FileText newContents) {

    /// Writes all edits, or none if another program has changed one of the files.
    ///
    /// @return the disk contents of the conflicting files; empty if all edits were written
    static Map<OpenFile, FileSnapshot> writeAllOrNone(List<FileEdit> edits) throws IOException {
        var conflicts = new LinkedHashMap<OpenFile, FileSnapshot>();
        var bytesByPath = new LinkedHashMap<Path, byte[]>();
        for (var edit : edits) {
            var path = Path.of(edit.file().name());
            var diskSnapshot = FileSnapshot.read(path);
            if (!diskSnapshot.text().equals(edit.expectedContents())
                    || !diskSnapshot.readError().isEmpty()) {
                conflicts.put(edit.file(), diskSnapshot);
            }
            bytesByPath.put(path, edit.newContents().encodedBytes());
        }
        if (conflicts.isEmpty()) {
            for (var fileEntry : bytesByPath.entrySet()) {
                SafeFileWriter.write(fileEntry.getKey(), fileEntry.getValue());
            }
        }
        return conflicts;
    }
}
