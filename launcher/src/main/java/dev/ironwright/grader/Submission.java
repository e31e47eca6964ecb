package dev.ironwright.grader;

import com.google.common.collect.ImmutableMap;

import dev.ironwright.protocols.loader.ModelPlace;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The files that a student submitted for a lab.
///
/// @param textsByFileName the contents of the files that the lab requires, by the lab's names
///     for them
/// @param problemsByFileName an error message for each missing or unreadable file, by name
/// @param uploadReports a report on every uploaded file
public record Submission(
        String name,
        Map<String, String> textsByFileName,
        Map<String, String> problemsByFileName,
        Student author,
        List<UploadReport> uploadReports) {

    public Submission {
        textsByFileName = ImmutableMap.copyOf(textsByFileName);
        problemsByFileName = ImmutableMap.copyOf(problemsByFileName);
        uploadReports = List.copyOf(uploadReports);
    }

    /// Creates a submission from texts that are already in memory.
    public Submission(
            String name,
            Map<String, String> textsByFileName,
            Map<String, String> problemsByFileName) {
        this(name, textsByFileName, problemsByFileName, Student.fromUploadName(name), List.of());
    }

    /// Reads one student's submission.
    ///
    /// @param path a folder, a zip archive, or the lab's only required file under any name
    public static Submission read(Path path, CourseLab lab) {
        var uploads = UploadScanner.listUploads(path);
        var firstUpload = uploads.getFirst();
        var acceptsAnyName =
                lab.requiredFileNames().size() == 1
                        && Files.isRegularFile(path)
                        && !firstUpload.isZip();
        var name = firstUpload.pathElements().getFirst();
        try (var scanner = new UploadScanner()) {
            return new UploadSelector(lab, scanner.expandArchives(uploads), acceptsAnyName)
                    .toSubmission(name, Student.fromUploadName(name));
        }
    }

    /// Returns the text that replaces `*` in the path of a level's model.
    String studentKey() {
        return Student.withoutExtension(name);
    }

    /// Returns the name under which the lab keeps this student's own model: the submission's name,
    /// or else the student's id or name.
    String modelOwnerNameIn(CourseLab lab) {
        var modelPathPatterns =
                lab.levels().stream()
                        .flatMap(level ->
                                level.task() instanceof StudentTask.ExecutionTask task
                                        ? Stream.of(task.modelPath())
                                        : Stream.empty())
                        .filter(pathPattern -> pathPattern.contains("*"))
                        .toList();
        return Stream.of(studentKey(), author.id(), author.name())
                .filter(candidateName ->
                        modelPathPatterns.stream()
                                .map(pathPattern ->
                                        ModelPlace.in(
                                                lab.folder(),
                                                pathPattern.replace("*", candidateName)))
                                .anyMatch(path -> path.isPresent()))
                .findFirst()
                .orElse(name);
    }
}
