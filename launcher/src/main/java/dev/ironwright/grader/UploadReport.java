package dev.ironwright.grader;

import dev.ironwright.reports.TextFormat;

import java.util.ArrayList;
import java.util.List;

/// Records how the grader treated one uploaded file.
///
/// @param path the file's path in the export or submission, including any enclosing archives
/// @param note the adjustments to a graded file, or the reason for not grading it; may be empty
public record UploadReport(String path, Status status, String note) {

    private static final int MAX_LISTED_FILES = 12;

    /// Whether a file was graded.
    public enum Status {
        GRADED,
        /// The file may contain a student's work, but was not graded.
        REJECTED,
        /// The lab does not need the file.
        IGNORED
    }

    static UploadReport rejected(Upload upload, String reason) {
        return new UploadReport(upload.path(), Status.REJECTED, reason);
    }

    static UploadReport ignored(Upload upload, String reason) {
        return new UploadReport(upload.path(), Status.IGNORED, reason);
    }

    /// Returns a line for each rejected or adjusted file.
    static List<String> warnings(List<UploadReport> reports) {
        var lines = new ArrayList<String>();
        for (var report : reports) {
            if (report.status == Status.REJECTED) {
                lines.add("Not graded: %s (%s)".formatted(report.path, report.note));
            } else if (report.status == Status.GRADED && !report.note.isEmpty()) {
                lines.add("Graded: %s (%s)".formatted(report.path, report.note));
            }
        }
        return lines;
    }

    /// Returns the warnings, followed by a line that lists the ignored files.
    static List<String> summaryLines(List<UploadReport> reports) {
        var lines = new ArrayList<>(warnings(reports));
        var ignoredPaths =
                reports.stream()
                        .filter(report -> report.status == Status.IGNORED)
                        .map(UploadReport::path)
                        .toList();
        if (ignoredPaths.size() > MAX_LISTED_FILES) {
            lines.add(
                    "Ignored: %s and %s (--format json lists all)"
                            .formatted(
                                    String.join(", ", ignoredPaths.subList(0, MAX_LISTED_FILES)),
                                    TextFormat.formatCount(
                                            ignoredPaths.size() - MAX_LISTED_FILES, "other file")));
        } else if (!ignoredPaths.isEmpty()) {
            lines.add("Ignored: " + String.join(", ", ignoredPaths));
        }
        return lines;
    }
}
