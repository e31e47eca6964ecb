package dev.ironwright.launcher.grading;

import com.google.common.collect.ImmutableMap;

import dev.ironwright.protocols.loader.ModelPlace;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The files that a student submitted for a lab.
///
/// @param files the contents of the files that the lab requires, by the lab's names for them
/// @param problems an error message for each missing or unreadable file, by name
/// @param reports a report on every uploaded file
public record Submission(
        String name,
        Map<String, String> files,
        Map<String, String> problems,
        Student author,
        List<FileReport> reports) {

    public Submission {
        files = ImmutableMap.copyOf(files);
        problems = ImmutableMap.copyOf(problems);
        reports = List.copyOf(reports);
    }

    /// Creates a submission from texts that are already in memory.
    public Submission(String name, Map<String, String> files, Map<String, String> problems) {
        this(name, files, problems, Student.of(name), List.of());
    }

    /// Reads one student's submission.
    ///
    /// @param path a folder, a zip archive, or the lab's only required file under any name
    public static Submission read(Path path, Lab lab) {
        var uploads = UploadScanner.list(path);
        var firstUpload = uploads.getFirst();
        var anyName = lab.files().size() == 1 && Files.isRegularFile(path) && !firstUpload.isZip();
        var name = firstUpload.names().getFirst();
        try (var scanner = new UploadScanner()) {
            return new FileSelection(lab, scanner.expand(uploads), anyName)
                    .submission(name, Student.of(name));
        }
    }

    /// Returns the text that replaces `*` in the path of a level's model.
    String student() {
        return Student.withoutExtension(name);
    }

    /// Returns the name under which the lab keeps this student's own model: the submission's name,
    /// or else the student's id or name.
    String nameIn(Lab lab) {
        var models =
                lab.levels().stream()
                        .flatMap(level ->
                                level.task() instanceof Task.Execution task
                                        ? Stream.of(task.model())
                                        : Stream.empty())
                        .filter(model -> model.contains("*"))
                        .toList();
        return Stream.of(student(), author.id(), author.name())
                .filter(each ->
                        models.stream()
                                .map(model -> ModelPlace.in(lab.folder(), model.replace("*", each)))
                                .anyMatch(path -> path.isPresent()))
                .findFirst()
                .orElse(name);
    }
}
