package dev.ironwright.grader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The submissions of a class, read from a Canvas or Moodle export, or from a folder with an
/// entry for each student. Every file appears in exactly one [UploadReport].
///
/// @param unassignedFiles the files that belong to no submission
public record ClassSubmissions(List<Submission> submissions, List<UploadReport> unassignedFiles) {

    public ClassSubmissions {
        submissions = List.copyOf(submissions);
        unassignedFiles = List.copyOf(unassignedFiles);
    }

    /// Reads a folder or zip archive.
    ///
    /// @throws IOException if the export itself cannot be read; a student's unreadable file only
    ///   affects that student's submission
    public static ClassSubmissions read(Path path, CourseLab lab) throws IOException {
        var reader = new LmsExportReader(lab);
        try (var scanner = new UploadScanner()) {
            if (Files.isDirectory(path)) {
                try (var entries = Files.list(path)) {
                    reader.read(
                            entries.flatMap(childPath ->
                                            UploadScanner.listUploads(childPath).stream())
                                    .toList(),
                            false);
                }
            } else {
                reader.read(scanner.listClassArchive(path), true);
            }
        }
        return reader.toClassSubmissions();
    }

    /// Returns the lines that describe the unassigned files.
    public List<String> unassignedLines() {
        return UploadReport.summaryLines(unassignedFiles);
    }
}
