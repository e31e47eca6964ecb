package dev.ironwright.launcher.grading;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toSet;

import dev.ironwright.launcher.grading.RequiredFile.Match;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Groups the files of an export by student, and reads each group as a submission.
final class ExportReader {

    private final Lab lab;
    private final List<RequiredFile> requiredFiles;
    private final List<Submission> submissions = new ArrayList<>();
    private final List<FileReport> unassigned = new ArrayList<>();

    ExportReader(Lab lab) {
        this.lab = lab;
        this.requiredFiles = RequiredFile.of(lab).toList();
    }

    ClassExport result() {
        return new ClassExport(submissions, unassigned);
    }

    /// Reads the uploads of a class.
    ///
    /// @param isZipped whether the uploads are an archive's entries, which often share one folder
    void read(List<Upload> uploads, boolean isZipped) {
        var groups = new TreeMap<String, List<Upload>>();
        for (var upload : uploads) {
            var entry = entry(upload);
            var key = key(upload);
            if (upload.names().size() == 1 && upload.problem().isPresent()) {
                unassigned.add(FileReport.rejected(upload, upload.problem().get()));
            } else if (Upload.isMetadata(entry)) {
                if (!upload.isFolder()) {
                    unassigned.add(FileReport.ignored(upload, "hidden or system file"));
                }
            } else if (key.isPresent()) {
                groups.computeIfAbsent(key.get(), _ -> new ArrayList<>()).add(upload);
            } else {
                var reason = "not a folder, a zip archive or a type of file that the lab requires";
                unassigned.add(FileReport.rejected(upload, reason));
            }
        }
        for (var group : groups.entrySet()) {
            var isOnly = groups.size() == 1;
            if (isOnly && isZipped && isClassFolder(group.getValue())) {
                read(withoutTopFolder(group.getValue()), false);
            } else if (areDifferentStudents(group.getValue())) {
                var byEntry =
                        group.getValue().stream()
                                .collect(groupingBy(ExportReader::entry, TreeMap::new, toList()));
                for (var each : byEntry.entrySet()) {
                    readGroup(each.getKey(), each.getValue(), false);
                }
            } else {
                readGroup(group.getKey(), group.getValue(), isOnly);
            }
        }
    }

    private void readGroup(String key, List<Upload> group, boolean isOnly) {
        var entries = entries(group);
        var name = entries.size() == 1 ? entries.getFirst() : key;
        var exportName = ExportName.parse(entries.getFirst()).filter(it -> it.prefix().equals(key));
        var author =
                exportName.isPresent()
                        ? Student.of(latestEntry(entries))
                        : Student.named(Student.withoutExtension(key));
        try (var scanner = new UploadScanner()) {
            var isArchive = group.size() == 1 && group.getFirst().isZip();
            var files = isArchive ? scanner.entries(group.getFirst()) : group;
            if (exportName.isPresent() || exportedStudents(withoutTopFolder(files)) < 2) {
                var selection = new FileSelection(lab, scanner.expand(files), false);
                submissions.add(selection.submission(name, author));
            } else if (isOnly) {
                read(withoutTopFolder(files), false);
            } else {
                var reason = "holds an export of several students; pass it to --all";
                unassigned.add(new FileReport(name, FileReport.Status.REJECTED, reason));
            }
        }
    }

    private static String latestEntry(List<String> entries) {
        return Collections.max(
                entries,
                Comparator.comparingLong(
                        entry -> ExportName.parse(entry).map(ExportName::attachment).orElse(0L)));
    }

    /// Returns the key by which uploads are grouped per student, or empty if the upload cannot
    /// be attributed to a student.
    private Optional<String> key(Upload upload) {
        var entry = entry(upload);
        var exportName = ExportName.parse(entry);
        if (exportName.isPresent()) {
            return exportName.map(ExportName::prefix);
        }
        if (upload.names().size() > 1 || upload.isZip() || upload.isOtherArchive()) {
            return Optional.of(entry);
        }
        return requiredFiles.stream()
                .flatMap(file -> file.owner(entry).stream())
                .findFirst()
                .map(owner -> requiredFiles.size() == 1 ? entry : owner);
    }

    /// Returns true if a group of uploads actually comes from several students. For example,
    /// `cs_101_7_anna.java` and `cs_101_8_ben.java` look like Canvas's names for two files of
    /// one student. Merging them would leave one student without a grade.
    private boolean areDifferentStudents(List<Upload> group) {
        if (ExportName.parse(entry(group.getFirst())).filter(ExportName::isCanvas).isEmpty()) {
            return false;
        }
        var files = group.stream().filter(upload -> upload.names().size() == 1).toList();
        var folders = entries(group).size() - files.size();
        var sources = files.stream().filter(file -> !matches(file).isEmpty()).toList();
        var archives = files.stream().filter(Upload::isZip).toList();
        return sources.stream().allMatch(file -> matches(file).equals(Set.of(Match.EXTENSION)))
                && (folders > 1 || stems(archives) > 1 || stems(sources) > requiredFiles.size());
    }

    private Set<Match> matches(Upload upload) {
        return requiredFiles.stream().flatMap(file -> file.match(upload).stream()).collect(toSet());
    }

    /// Counts the distinct file names, ignoring extensions and duplicate-file suffixes such as
    /// `-1` or ` (2)`.
    private static long stems(List<Upload> files) {
        return files.stream()
                .map(file -> Student.withoutExtension(file.fileName()))
                .map(stem -> stem.replaceFirst("(-\\d| ?\\(\\d+\\))$", ""))
                .distinct()
                .count();
    }

    /// Returns true if a folder in a zip file contains the submissions of several students,
    /// rather than one student's project.
    private boolean isClassFolder(List<Upload> group) {
        var content = withoutTopFolder(group);
        return ExportName.parse(entry(group.getFirst())).isEmpty()
                && content.stream().flatMap(each -> key(each).stream()).distinct().count() > 1
                && entries(content).stream().noneMatch(lab.files()::contains);
    }

    /// Counts the distinct students among the uploads whose names were generated by a learning
    /// platform such as Canvas.
    private long exportedStudents(List<Upload> uploads) {
        return uploads.stream()
                .filter(upload -> !Upload.isMetadata(entry(upload)))
                .filter(upload ->
                        upload.names().size() > 1 || upload.isZip() || !matches(upload).isEmpty())
                .flatMap(upload -> ExportName.parse(entry(upload)).stream())
                .map(ExportName::prefix)
                .distinct()
                .count();
    }

    private static List<Upload> withoutTopFolder(List<Upload> uploads) {
        return uploads.stream()
                .filter(upload -> upload.names().size() > 1)
                .map(Upload::unwrapped)
                .filter(upload -> !entry(upload).isEmpty())
                .toList();
    }

    /// Returns the first element of an upload's path, which is a top-level file or folder of
    /// the exported submissions.
    private static String entry(Upload upload) {
        return upload.names().getFirst();
    }

    private static List<String> entries(List<Upload> uploads) {
        return uploads.stream().map(ExportReader::entry).distinct().sorted().toList();
    }
}
