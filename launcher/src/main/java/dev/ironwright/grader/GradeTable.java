package dev.ironwright.grader;

import dev.ironwright.launcher.ci.CiFinding;
import dev.ironwright.launcher.ci.JUnitXml;
import dev.ironwright.reports.TextFormat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Formats the grades of all students as text, CSV or JUnit XML.
public record GradeTable(CourseLab lab, List<Grade> grades) {

    public GradeTable {
        grades = List.copyOf(grades);
    }

    /// Returns a line with the submission's points, followed by the notes on its files.
    public static List<String> scoreLineWithNotes(Grade grade) {
        var notes = grade.submissionNotes().stream().map(note -> " ".repeat(16) + note);
        return Stream.concat(Stream.of(scoreLine(grade)), notes).toList();
    }

    private static String scoreLine(Grade grade) {
        var score =
                grade.isComplete()
                        ? "%4s of %3s".formatted(grade.totalPoints(), grade.lab().totalPoints())
                        : "   no score";
        var scoreLine = score + "   " + grade.submission().name();
        return firstFailureMessage(grade)
                .map(failureMessage -> scoreLine + ": " + failureMessage)
                .orElse(scoreLine);
    }

    /// Returns the file counts, the pass count of each level, and the average.
    ///
    /// @param unassignedFiles the files that belong to no submission
    public List<String> summaryLines(List<UploadReport> unassignedFiles) {
        var lines = new ArrayList<>(List.of(fileCountsSentence(unassignedFiles), ""));
        for (int i = 0; i < lab.levels().size(); i++) {
            int levelIndex = i;
            var outcomes =
                    grades.stream()
                            .map(grade -> grade.levelOutcomes().get(levelIndex))
                            .filter(LevelOutcome::isGraded)
                            .toList();
            long passedCount = outcomes.stream().filter(LevelOutcome::hasPassed).count();
            lines.add(
                    "%4s of %3s passed   %s"
                            .formatted(passedCount, outcomes.size(), lab.levels().get(i).name()));
        }
        var scores = grades.stream().filter(Grade::isComplete).map(Grade::totalPoints).toList();
        var averagePoints = scores.stream().mapToInt(it -> it).average().orElse(0);
        lines.add("");
        if (scores.size() < grades.size()) {
            lines.add(
                    "No score for %s, with levels that were not graded."
                            .formatted(
                                    TextFormat.formatCount(
                                            grades.size() - scores.size(), "submission")));
        }
        if (scores.isEmpty()) {
            return lines;
        }
        lines.add(
                String.format(
                        Locale.ROOT,
                        "%s, on average %.1f of %s.",
                        TextFormat.formatCount(scores.size(), "submission"),
                        averagePoints,
                        TextFormat.formatCount(lab.totalPoints(), "point")));
        return lines;
    }

    private String fileCountsSentence(List<UploadReport> unassignedFiles) {
        var statuses =
                Stream.concat(
                                grades.stream()
                                        .flatMap(grade ->
                                                grade.submission().uploadReports().stream()),
                                unassignedFiles.stream())
                        .map(UploadReport::status)
                        .toList();
        return "%s: %s graded, %s not graded, %s ignored."
                .formatted(
                        TextFormat.formatCount(statuses.size(), "file"),
                        Collections.frequency(statuses, UploadReport.Status.GRADED),
                        Collections.frequency(statuses, UploadReport.Status.REJECTED),
                        Collections.frequency(statuses, UploadReport.Status.IGNORED));
    }

    /// Returns the grades as CSV with a header row.
    public String toCsv() {
        var headerColumns =
                Stream.of(
                        Stream.of("submission", "points"),
                        lab.levels().stream().map(LabLevel::name),
                        Stream.of("seconds", "remark", "student id", "notes"));
        var csvText =
                new StringBuilder(Csv.formatRow(headerColumns.flatMap(columnNames -> columnNames)));
        for (var grade : grades) {
            var cells = new ArrayList<String>();
            cells.add(grade.submission().name());
            cells.add(grade.isComplete() ? "" + grade.totalPoints() : "");
            for (int i = 0; i < lab.levels().size(); i++) {
                cells.add(
                        grade.levelOutcomes().get(i).isGraded()
                                ? "" + grade.pointsForLevel(i)
                                : "");
            }
            cells.add(String.format(Locale.ROOT, "%.1f", grade.gradingTime().toMillis() / 1e3));
            cells.add(firstFailureMessage(grade).orElse(""));
            cells.add(grade.submission().author().id());
            cells.add(String.join(". ", grade.submissionNotes()));
            csvText.append(Csv.formatRow(cells.stream()));
        }
        return csvText.toString();
    }

    /// Returns JUnit XML with a suite for each submission and a test for each level.
    public String toJUnitXml() {
        return JUnitXml.toXml(
                grades.stream()
                        .map(grade ->
                                new JUnitXml.Suite(
                                        grade.submission().name(),
                                        findings(grade),
                                        grade.gradingTime()))
                        .toList());
    }

    private List<CiFinding> findings(Grade grade) {
        var findings = new ArrayList<CiFinding>();
        for (int i = 0; i < lab.levels().size(); i++) {
            var outcome = grade.levelOutcomes().get(i);
            var failure =
                    outcome.isGraded() ? CiFinding.Outcome.FAILS : CiFinding.Outcome.UNDECIDED;
            findings.add(
                    new CiFinding(
                            lab.levels().get(i).name(),
                            outcome.hasPassed() ? CiFinding.Outcome.HOLDS : failure,
                            "",
                            outcome.hasPassed() ? "" : outcome.message(),
                            outcome.detail(),
                            Optional.empty(),
                            List.of()));
        }
        return findings;
    }

    private static Optional<String> firstFailureMessage(Grade grade) {
        return grade.levelOutcomes().stream()
                .filter(outcome -> !outcome.hasPassed())
                .findFirst()
                .map(outcome ->
                        outcome.isRejected() && !outcome.detail().isEmpty()
                                ? outcome.detail().getFirst()
                                : outcome.message());
    }
}
