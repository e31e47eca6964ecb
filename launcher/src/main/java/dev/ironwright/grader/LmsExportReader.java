package dev.ironwright.grader;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toSet;

import dev.ironwright.grader.RequiredFile.NameMatch;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Groups the files of an export by student, and reads each group as a submission.
final class LmsExportReader {

    private final CourseLab lab;
    private final List<RequiredFile> requiredFiles;
    private final List<Submission> submissions = new ArrayList<>();
    private final List<UploadReport> unassignedFiles = new ArrayList<>();

    LmsExportReader(CourseLab lab) {
        this.lab = lab;
        this.requiredFiles = RequiredFile.allOf(lab).toList();
    }

    ClassSubmissions toClassSubmissions() {
        return new ClassSubmissions(submissions, unassignedFiles);
    }

    /// Reads the uploads of a class.
    ///
    /// @param isZipped whether the uploads are an archive's entries, which often share one folder
    void read(List<Upload> uploads, boolean isZipped) {
        var uploadsByStudent = new TreeMap<String, List<Upload>>();
        for (var upload : uploads) {
            var topLevelName = topLevelNameOf(upload);
            var studentKey = studentKeyOf(upload);
            if (upload.pathElements().size() == 1 && upload.unusableReason().isPresent()) {
                unassignedFiles.add(UploadReport.rejected(upload, upload.unusableReason().get()));
            } else if (Upload.isMetadata(topLevelName)) {
                if (!upload.isFolder()) {
                    unassignedFiles.add(UploadReport.ignored(upload, "hidden or system file"));
                }
            } else if (studentKey.isPresent()) {
                uploadsByStudent
                        .computeIfAbsent(studentKey.get(), _ -> new ArrayList<>())
                        .add(upload);
            } else {
                var reason = "not a folder, a zip archive or a type of file that the lab requires";
                unassignedFiles.add(UploadReport.rejected(upload, reason));
            }
        }
        for (var uploadGroup : uploadsByStudent.entrySet()) {
            var isOnlyGroup = uploadsByStudent.size() == 1;
            if (isOnlyGroup && isZipped && isClassFolder(uploadGroup.getValue())) {
                read(withoutTopFolder(uploadGroup.getValue()), false);
            } else if (isFromSeveralStudents(uploadGroup.getValue())) {
                var uploadsByTopLevelName =
                        uploadGroup.getValue().stream()
                                .collect(
                                        groupingBy(
                                                LmsExportReader::topLevelNameOf,
                                                TreeMap::new,
                                                toList()));
                for (var namedUploads : uploadsByTopLevelName.entrySet()) {
                    readGroup(namedUploads.getKey(), namedUploads.getValue(), false);
                }
            } else {
                readGroup(uploadGroup.getKey(), uploadGroup.getValue(), isOnlyGroup);
            }
        }
    }

    private void readGroup(String studentKey, List<Upload> uploadGroup, boolean isOnlyGroup) {
        var topLevelNames = topLevelNamesOf(uploadGroup);
        var submissionName = topLevelNames.size() == 1 ? topLevelNames.getFirst() : studentKey;
        var exportName =
                LmsExportFileName.parse(topLevelNames.getFirst())
                        .filter(it -> it.studentPrefix().equals(studentKey));
        var author =
                exportName.isPresent()
                        ? Student.fromUploadName(latestAttachmentName(topLevelNames))
                        : Student.withName(Student.withoutExtension(studentKey));
        try (var scanner = new UploadScanner()) {
            var isArchive = uploadGroup.size() == 1 && uploadGroup.getFirst().isZip();
            var files = isArchive ? scanner.listZipEntries(uploadGroup.getFirst()) : uploadGroup;
            if (exportName.isPresent() || countExportedStudents(withoutTopFolder(files)) < 2) {
                var fileSelection = new UploadSelector(lab, scanner.expandArchives(files), false);
                submissions.add(fileSelection.toSubmission(submissionName, author));
            } else if (isOnlyGroup) {
                read(withoutTopFolder(files), false);
            } else {
                var reason = "holds an export of several students; pass it to --all";
                unassignedFiles.add(
                        new UploadReport(submissionName, UploadReport.Status.REJECTED, reason));
            }
        }
    }

    private static String latestAttachmentName(List<String> topLevelNames) {
        return Collections.max(
                topLevelNames,
                Comparator.comparingLong(topLevelName ->
                        LmsExportFileName.parse(topLevelName)
                                .map(LmsExportFileName::attachmentId)
                                .orElse(0L)));
    }

    /// Returns the key by which uploads are grouped per student, or empty if the upload cannot
    /// be attributed to a student.
    private Optional<String> studentKeyOf(Upload upload) {
        var topLevelName = topLevelNameOf(upload);
        var exportName = LmsExportFileName.parse(topLevelName);
        if (exportName.isPresent()) {
            return exportName.map(LmsExportFileName::studentPrefix);
        }
        if (upload.pathElements().size() > 1 || upload.isZip() || upload.isNonZipArchive()) {
            return Optional.of(topLevelName);
        }
        return requiredFiles.stream()
                .flatMap(requiredFile -> requiredFile.studentNameIn(topLevelName).stream())
                .findFirst()
                .map(ownerName -> requiredFiles.size() == 1 ? topLevelName : ownerName);
    }

    /// Returns true if uploads that were grouped as one student's actually come from several
    /// students. For example, `cs_101_7_anna.java` and `cs_101_8_ben.java` are grouped because
    /// they match the Canvas platform's naming pattern for two files of one student. Merging
    /// them would leave one student without a grade.
    private boolean isFromSeveralStudents(List<Upload> uploadGroup) {
        if (LmsExportFileName.parse(topLevelNameOf(uploadGroup.getFirst()))
                .filter(LmsExportFileName::isFromCanvas)
                .isEmpty()) {
            return false;
        }
        var files =
                uploadGroup.stream().filter(upload -> upload.pathElements().size() == 1).toList();
        var folderCount = topLevelNamesOf(uploadGroup).size() - files.size();
        var sourceFiles =
                files.stream().filter(file -> !requiredFileMatches(file).isEmpty()).toList();
        var archives = files.stream().filter(Upload::isZip).toList();
        return sourceFiles.stream()
                        .allMatch(file ->
                                requiredFileMatches(file).equals(Set.of(NameMatch.EXTENSION)))
                && (folderCount > 1
                        || countDistinctStems(archives) > 1
                        || countDistinctStems(sourceFiles) > requiredFiles.size());
    }

    private Set<NameMatch> requiredFileMatches(Upload upload) {
        return requiredFiles.stream()
                .flatMap(requiredFile -> requiredFile.matchName(upload).stream())
                .collect(toSet());
    }

    /// Counts the distinct file names, ignoring extensions and duplicate-file suffixes such as
    /// `-1` or ` (2)`.
    private static long countDistinctStems(List<Upload> files) {
        return files.stream()
                .map(file -> Student.withoutExtension(file.fileName()))
                .map(stem -> stem.replaceFirst("(-\\d| ?\\(\\d+\\))$", ""))
                .distinct()
                .count();
    }

    /// Returns true if a folder in a zip file contains the submissions of several students,
    /// rather than one student's project.
    private boolean isClassFolder(List<Upload> uploadGroup) {
        var folderContents = withoutTopFolder(uploadGroup);
        return LmsExportFileName.parse(topLevelNameOf(uploadGroup.getFirst())).isEmpty()
                && folderContents.stream()
                                .flatMap(upload -> studentKeyOf(upload).stream())
                                .distinct()
                                .count()
                        > 1
                && topLevelNamesOf(folderContents).stream()
                        .noneMatch(lab.requiredFileNames()::contains);
    }

    /// Counts the distinct students among the uploads whose names were generated by a learning
    /// platform such as Canvas.
    private long countExportedStudents(List<Upload> uploads) {
        return uploads.stream()
                .filter(upload -> !Upload.isMetadata(topLevelNameOf(upload)))
                .filter(upload ->
                        upload.pathElements().size() > 1
                                || upload.isZip()
                                || !requiredFileMatches(upload).isEmpty())
                .flatMap(upload -> LmsExportFileName.parse(topLevelNameOf(upload)).stream())
                .map(LmsExportFileName::studentPrefix)
                .distinct()
                .count();
    }

    private static List<Upload> withoutTopFolder(List<Upload> uploads) {
        return uploads.stream()
                .filter(upload -> upload.pathElements().size() > 1)
                .map(Upload::withoutOutermostFolder)
                .filter(upload -> !topLevelNameOf(upload).isEmpty())
                .toList();
    }

    /// Returns the first element of an upload's path, which is a top-level file or folder of
    /// the exported submissions.
    private static String topLevelNameOf(Upload upload) {
        return upload.pathElements().getFirst();
    }

    private static List<String> topLevelNamesOf(List<Upload> uploads) {
        return uploads.stream().map(LmsExportReader::topLevelNameOf).distinct().sorted().toList();
    }
}
