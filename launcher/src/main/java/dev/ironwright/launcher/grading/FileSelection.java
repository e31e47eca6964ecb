package dev.ironwright.launcher.grading;

import static java.util.stream.Collectors.joining;

import dev.ironwright.launcher.grading.RequiredFile.Match;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Selects the files to grade from one student's uploads, and reports on every upload.
final class FileSelection {

    private static final int MAX_BYTES = 1 << 20;
    private static final int MAX_CANDIDATES = 32;

    /// A later Canvas upload supersedes an earlier one; otherwise the closer name wins.
    private static final Comparator<Candidate> PREFERENCE =
            Comparator.comparingLong((Candidate candidate) -> -candidate.attachment())
                    .thenComparing(Candidate::match);

    private final List<Upload> uploads;
    private final Map<String, String> texts = new LinkedHashMap<>();
    private final Map<String, String> problems = new LinkedHashMap<>();
    private final IdentityHashMap<Upload, FileReport> reports = new IdentityHashMap<>();

    private record Candidate(Upload upload, Match match, SubmittedText content) {

        long attachment() {
            return match == Match.EXTENSION
                    ? 0
                    : ExportName.parse(upload.names().getFirst())
                            .map(ExportName::attachment)
                            .orElse(0L);
        }
    }

    /// @param anyName whether to accept an upload regardless of its name
    FileSelection(Lab lab, List<Upload> uploads, boolean anyName) {
        this.uploads = uploads.stream().filter(upload -> !upload.isFolder()).toList();
        RequiredFile.of(lab).forEach(requiredFile -> select(requiredFile, anyName));
    }

    Submission submission(String name, Student student) {
        var reports = uploads.stream().map(this::report).toList();
        return new Submission(name, texts, problems, student, reports);
    }

    private FileReport report(Upload upload) {
        if (upload.isMetadata()) {
            return FileReport.ignored(upload, "hidden or system file");
        }
        return Optional.ofNullable(reports.get(upload))
                .or(() -> upload.problem().map(problem -> FileReport.rejected(upload, problem)))
                .orElseGet(() -> FileReport.ignored(upload, "not required by the lab"));
    }

    private void select(RequiredFile requiredFile, boolean anyName) {
        var matches = new ArrayList<Map.Entry<Upload, Match>>();
        for (var upload : uploads) {
            if (!upload.isMetadata() && upload.problem().isEmpty()) {
                requiredFile
                        .match(upload)
                        .or(() -> anyName ? Optional.of(Match.EXTENSION) : Optional.empty())
                        .ifPresent(match -> matches.add(Map.entry(upload, match)));
            }
        }
        matches.sort(Map.Entry.comparingByValue());
        var candidates = new ArrayList<Candidate>();
        for (int i = 0; i < matches.size(); i++) {
            var upload = matches.get(i).getKey();
            var match = matches.get(i).getValue();
            if (i >= MAX_CANDIDATES) {
                reject(upload, "too many files could be " + requiredFile.name());
            } else {
                read(requiredFile, upload, match != Match.EXTENSION || uploads.size() == 1)
                        .filter(text -> !isOtherSource(requiredFile, match, text))
                        .ifPresent(text -> candidates.add(new Candidate(upload, match, text)));
            }
        }
        if (candidates.isEmpty()) {
            problems.putIfAbsent(requiredFile.name(), requiredFile.name() + " is missing");
        } else {
            problems.remove(requiredFile.name());
            choose(requiredFile, withoutStarters(requiredFile, candidates));
        }
    }

    /// Returns true if an uploaded Java file is an extra file, such as a test, and not the
    /// required file under another name. Always returns false if the student uploaded only one
    /// file.
    private boolean isOtherSource(RequiredFile requiredFile, Match match, SubmittedText content) {
        return match == Match.EXTENSION
                && uploads.size() > 1
                && !requiredFile.isDeclaredIn(content.text());
    }

    /// Reads an upload that may be the required file. Returns empty if the upload is
    /// unreadable, too large or blank.
    ///
    /// @param isIntended whether the student clearly meant the upload to be the required file
    private Optional<SubmittedText> read(
            RequiredFile requiredFile, Upload upload, boolean isIntended) {
        String problem;
        try (var in = upload.content().openStream()) {
            var bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                problem = "exceeds the size limit of 1 MiB";
            } else {
                var content = SubmittedText.decode(bytes);
                if (!content.text().isBlank()) {
                    return Optional.of(
                            requiredFile.starter().map(content::inPackageOf).orElse(content));
                }
                problem = "is empty";
            }
        } catch (IOException e) {
            problem = "cannot be read: " + e.getMessage();
        }
        if (isIntended) {
            problems.putIfAbsent(requiredFile.name(), requiredFile.name() + " " + problem);
        }
        reject(upload, "the file " + problem);
        return Optional.empty();
    }

    /// Removes the candidates that are unchanged copies of the starter file. If all candidates
    /// are such copies, keeps them all.
    private List<Candidate> withoutStarters(RequiredFile requiredFile, List<Candidate> candidates) {
        var starters =
                candidates.stream()
                        .filter(each ->
                                requiredFile.starter().filter(each.content::isSameAs).isPresent())
                        .toList();
        if (starters.size() == candidates.size()) {
            return candidates;
        }
        starters.forEach(each -> ignore(each.upload, "unchanged starter file"));
        return candidates.stream().filter(each -> !starters.contains(each)).toList();
    }

    private void choose(RequiredFile requiredFile, List<Candidate> candidates) {
        var bestCandidate = candidates.stream().min(PREFERENCE).orElseThrow();
        var tiedCandidates =
                candidates.stream()
                        .filter(each -> PREFERENCE.compare(each, bestCandidate) == 0)
                        .toList();
        if (!tiedCandidates.stream()
                .allMatch(each -> each.content.isSameAs(bestCandidate.content.text()))) {
            problems.put(
                    requiredFile.name(),
                    "%s was found %d times; submit only one copy: %s"
                            .formatted(
                                    requiredFile.name(),
                                    tiedCandidates.size(),
                                    tiedCandidates.stream()
                                            .map(each -> each.upload.path())
                                            .collect(joining(", "))));
            candidates.forEach(each ->
                    reject(each.upload, "one of several versions of " + requiredFile.name()));
            return;
        }
        var path = bestCandidate.upload.path();
        for (var candidate : candidates) {
            if (candidate.content.isSameAs(bestCandidate.content.text())) {
                ignore(candidate.upload, "identical to " + path);
            } else {
                reject(candidate.upload, "differs from %s, which was graded".formatted(path));
            }
        }
        var notes = new ArrayList<>(bestCandidate.content.notes());
        if (bestCandidate.match.compareTo(Match.SIMILAR) >= 0) {
            notes.addFirst("read as " + requiredFile.name());
        }
        texts.put(requiredFile.name(), bestCandidate.content.text());
        reports.put(
                bestCandidate.upload,
                new FileReport(path, FileReport.Status.GRADED, String.join("; ", notes)));
    }

    private void reject(Upload upload, String reason) {
        reports.putIfAbsent(upload, FileReport.rejected(upload, reason));
    }

    private void ignore(Upload upload, String reason) {
        reports.putIfAbsent(upload, FileReport.ignored(upload, reason));
    }
}
