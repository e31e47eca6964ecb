package dev.ironwright.grader;

import static java.util.stream.Collectors.joining;

import dev.ironwright.grader.RequiredFile.NameMatch;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Selects the files to grade from one student's uploads, and reports on every upload.
final class UploadSelector {

    private static final int MAX_FILE_BYTES = 1 << 20;
    private static final int MAX_CANDIDATES = 32;

    /// A later Canvas upload supersedes an earlier one; otherwise the closer name wins.
    private static final Comparator<Candidate> BEST_CANDIDATE_FIRST =
            Comparator.comparingLong((Candidate candidate) -> -candidate.attachmentId())
                    .thenComparing(Candidate::nameMatch);

    private final List<Upload> uploads;
    private final Map<String, String> textsByFileName = new LinkedHashMap<>();
    private final Map<String, String> problemsByFileName = new LinkedHashMap<>();
    private final IdentityHashMap<Upload, UploadReport> reportsByUpload = new IdentityHashMap<>();

    private record Candidate(Upload upload, NameMatch nameMatch, SubmittedText submittedText) {

        long attachmentId() {
            return nameMatch == NameMatch.EXTENSION
                    ? 0
                    : LmsExportFileName.parse(upload.pathElements().getFirst())
                            .map(LmsExportFileName::attachmentId)
                            .orElse(0L);
        }
    }

    /// @param acceptsAnyName whether to accept an upload regardless of its name
    UploadSelector(CourseLab lab, List<Upload> uploads, boolean acceptsAnyName) {
        this.uploads = uploads.stream().filter(upload -> !upload.isFolder()).toList();
        RequiredFile.allOf(lab)
                .forEach(requiredFile -> selectUploadFor(requiredFile, acceptsAnyName));
    }

    Submission toSubmission(String submissionName, Student student) {
        var reports = uploads.stream().map(this::reportFor).toList();
        return new Submission(
                submissionName, textsByFileName, problemsByFileName, student, reports);
    }

    private UploadReport reportFor(Upload upload) {
        if (upload.isMetadata()) {
            return UploadReport.ignored(upload, "hidden or system file");
        }
        return Optional.ofNullable(reportsByUpload.get(upload))
                .or(() ->
                        upload.unusableReason()
                                .map(problem -> UploadReport.rejected(upload, problem)))
                .orElseGet(() -> UploadReport.ignored(upload, "not required by the lab"));
    }

    private void selectUploadFor(RequiredFile requiredFile, boolean acceptsAnyName) {
        var matchingUploads = new ArrayList<Map.Entry<Upload, NameMatch>>();
        for (var upload : uploads) {
            if (!upload.isMetadata() && upload.unusableReason().isEmpty()) {
                requiredFile
                        .matchName(upload)
                        .or(() ->
                                acceptsAnyName
                                        ? Optional.of(NameMatch.EXTENSION)
                                        : Optional.empty())
                        .ifPresent(nameMatch -> matchingUploads.add(Map.entry(upload, nameMatch)));
            }
        }
        matchingUploads.sort(Map.Entry.comparingByValue());
        var candidates = new ArrayList<Candidate>();
        for (int i = 0; i < matchingUploads.size(); i++) {
            var upload = matchingUploads.get(i).getKey();
            var nameMatch = matchingUploads.get(i).getValue();
            if (i >= MAX_CANDIDATES) {
                markRejected(upload, "too many files could be " + requiredFile.name());
            } else {
                readUpload(
                                requiredFile,
                                upload,
                                nameMatch != NameMatch.EXTENSION || uploads.size() == 1)
                        .filter(text -> !isUnrelatedSourceFile(requiredFile, nameMatch, text))
                        .ifPresent(text -> candidates.add(new Candidate(upload, nameMatch, text)));
            }
        }
        if (candidates.isEmpty()) {
            problemsByFileName.putIfAbsent(
                    requiredFile.name(), requiredFile.name() + " is missing");
        } else {
            problemsByFileName.remove(requiredFile.name());
            chooseBestCandidate(requiredFile, withoutUnchangedStarters(requiredFile, candidates));
        }
    }

    /// Returns true if an upload is an extra source file, such as a test, rather than the
    /// required file under another name. That is assumed if only its extension matches, it
    /// does not declare the required type, and it is not the student's only upload.
    private boolean isUnrelatedSourceFile(
            RequiredFile requiredFile, NameMatch nameMatch, SubmittedText submittedText) {
        return nameMatch == NameMatch.EXTENSION
                && uploads.size() > 1
                && !requiredFile.isDeclaredIn(submittedText.text());
    }

    /// Reads an upload that may be the required file. Returns empty if the upload is
    /// unreadable, too large or blank.
    ///
    /// @param isMeantAsRequiredFile whether the student clearly meant the upload to be the
    ///     required file
    private Optional<SubmittedText> readUpload(
            RequiredFile requiredFile, Upload upload, boolean isMeantAsRequiredFile) {
        String problem;
        try (var in = upload.content().openStream()) {
            var bytes = in.readNBytes(MAX_FILE_BYTES + 1);
            if (bytes.length > MAX_FILE_BYTES) {
                problem = "exceeds the size limit of 1 MiB";
            } else {
                var submittedText = SubmittedText.decode(bytes);
                if (!submittedText.text().isBlank()) {
                    return Optional.of(
                            requiredFile
                                    .starterText()
                                    .map(submittedText::inPackageOf)
                                    .orElse(submittedText));
                }
                problem = "is empty";
            }
        } catch (IOException e) {
            problem = "cannot be read: " + e.getMessage();
        }
        if (isMeantAsRequiredFile) {
            problemsByFileName.putIfAbsent(
                    requiredFile.name(), requiredFile.name() + " " + problem);
        }
        markRejected(upload, "the file " + problem);
        return Optional.empty();
    }

    /// Removes the candidates that are unchanged copies of the starter file. If all candidates
    /// are such copies, keeps them all.
    private List<Candidate> withoutUnchangedStarters(
            RequiredFile requiredFile, List<Candidate> candidates) {
        var unchangedStarters =
                candidates.stream()
                        .filter(candidate ->
                                requiredFile
                                        .starterText()
                                        .filter(candidate.submittedText::isSameAs)
                                        .isPresent())
                        .toList();
        if (unchangedStarters.size() == candidates.size()) {
            return candidates;
        }
        unchangedStarters.forEach(
                candidate -> markIgnored(candidate.upload, "unchanged starter file"));
        return candidates.stream()
                .filter(candidate -> !unchangedStarters.contains(candidate))
                .toList();
    }

    private void chooseBestCandidate(RequiredFile requiredFile, List<Candidate> candidates) {
        var bestCandidate = candidates.stream().min(BEST_CANDIDATE_FIRST).orElseThrow();
        var tiedCandidates =
                candidates.stream()
                        .filter(rival -> BEST_CANDIDATE_FIRST.compare(rival, bestCandidate) == 0)
                        .toList();
        if (!tiedCandidates.stream()
                .allMatch(rival ->
                        rival.submittedText.isSameAs(bestCandidate.submittedText.text()))) {
            problemsByFileName.put(
                    requiredFile.name(),
                    "%s was found %s times; submit only one copy: %s"
                            .formatted(
                                    requiredFile.name(),
                                    tiedCandidates.size(),
                                    tiedCandidates.stream()
                                            .map(rival -> rival.upload.path())
                                            .collect(joining(", "))));
            candidates.forEach(rival ->
                    markRejected(
                            rival.upload, "one of several versions of " + requiredFile.name()));
            return;
        }
        var gradedPath = bestCandidate.upload.path();
        for (var candidate : candidates) {
            if (candidate.submittedText.isSameAs(bestCandidate.submittedText.text())) {
                markIgnored(candidate.upload, "identical to " + gradedPath);
            } else {
                markRejected(
                        candidate.upload,
                        "differs from %s, which was graded".formatted(gradedPath));
            }
        }
        var notes = new ArrayList<>(bestCandidate.submittedText.adjustmentNotes());
        if (bestCandidate.nameMatch.compareTo(NameMatch.SIMILAR) >= 0) {
            notes.addFirst("read as " + requiredFile.name());
        }
        textsByFileName.put(requiredFile.name(), bestCandidate.submittedText.text());
        reportsByUpload.put(
                bestCandidate.upload,
                new UploadReport(gradedPath, UploadReport.Status.GRADED, String.join("; ", notes)));
    }

    private void markRejected(Upload upload, String reason) {
        reportsByUpload.putIfAbsent(upload, UploadReport.rejected(upload, reason));
    }

    private void markIgnored(Upload upload, String reason) {
        reportsByUpload.putIfAbsent(upload, UploadReport.ignored(upload, reason));
    }
}
