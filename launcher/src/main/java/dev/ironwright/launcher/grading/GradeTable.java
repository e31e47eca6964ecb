package dev.ironwright.launcher.grading;

import dev.ironwright.invariants.report.Words;
import dev.ironwright.launcher.ci.Finding;
import dev.ironwright.launcher.ci.JUnitXml;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Formats the grades of all students as text, CSV or JUnit XML.
public record GradeTable(Lab lab, List<Grade> grades) {

    public GradeTable {
        grades = List.copyOf(grades);
    }

    /// Returns a line with the submission's points, followed by the notes on its files.
    public static List<String> lines(Grade grade) {
        var notes = grade.notes().stream().map(note -> " ".repeat(16) + note);
        return Stream.concat(Stream.of(line(grade)), notes).toList();
    }

    private static String line(Grade grade) {
        var line =
                "%4d of %3d   %s"
                        .formatted(grade.points(), grade.lab().points(), grade.submission().name());
        return firstFailed(grade).map(why -> line + ": " + why).orElse(line);
    }

    /// Returns the file counts, the pass count of each level, and the average.
    ///
    /// @param unassigned the files that belong to no submission
    public List<String> summary(List<FileReport> unassigned) {
        var lines = new ArrayList<>(List.of(fileCounts(unassigned), ""));
        for (int i = 0; i < lab.levels().size(); i++) {
            int level = i;
            long passedCount =
                    grades.stream().filter(each -> each.outcomes().get(level).passed()).count();
            lines.add(
                    "%4d of %3d passed   %s"
                            .formatted(passedCount, grades.size(), lab.levels().get(i).name()));
        }
        var average = grades.stream().mapToInt(Grade::points).average().orElse(0);
        lines.add("");
        lines.add(
                String.format(
                        Locale.ROOT,
                        "%s, on average %.1f of %s.",
                        Words.count(grades.size(), "submission"),
                        average,
                        Words.count(lab.points(), "point")));
        return lines;
    }

    private String fileCounts(List<FileReport> unassigned) {
        var statuses =
                Stream.concat(
                                grades.stream()
                                        .flatMap(each -> each.submission().reports().stream()),
                                unassigned.stream())
                        .map(FileReport::status)
                        .toList();
        return "%s: %d graded, %d not graded, %d ignored."
                .formatted(
                        Words.count(statuses.size(), "file"),
                        Collections.frequency(statuses, FileReport.Status.GRADED),
                        Collections.frequency(statuses, FileReport.Status.REJECTED),
                        Collections.frequency(statuses, FileReport.Status.IGNORED));
    }

    /// Returns the grades as CSV with a header row.
    public String csv() {
        var header =
                Stream.of(
                        Stream.of("submission", "points"),
                        lab.levels().stream().map(Level::name),
                        Stream.of("seconds", "remark", "student id", "notes"));
        var rows = new StringBuilder(Csv.row(header.flatMap(each -> each)));
        for (var grade : grades) {
            var cells = new ArrayList<String>();
            cells.add(grade.submission().name());
            cells.add("" + grade.points());
            for (int i = 0; i < lab.levels().size(); i++) {
                cells.add("" + grade.points(i));
            }
            cells.add(String.format(Locale.ROOT, "%.1f", grade.time().toMillis() / 1e3));
            cells.add(firstFailed(grade).orElse(""));
            cells.add(grade.submission().author().id());
            cells.add(String.join(". ", grade.notes()));
            rows.append(Csv.row(cells.stream()));
        }
        return rows.toString();
    }

    /// Returns JUnit XML with a suite for each submission and a test for each level.
    public String junit() {
        return JUnitXml.of(
                grades.stream()
                        .map(grade ->
                                new JUnitXml.Suite(
                                        grade.submission().name(), findings(grade), grade.time()))
                        .toList());
    }

    private List<Finding> findings(Grade grade) {
        var findings = new ArrayList<Finding>();
        for (int i = 0; i < lab.levels().size(); i++) {
            var outcome = grade.outcomes().get(i);
            findings.add(
                    new Finding(
                            lab.levels().get(i).name(),
                            outcome.passed() ? Finding.Outcome.HOLDS : Finding.Outcome.FAILS,
                            "",
                            outcome.message(),
                            outcome.detail(),
                            Optional.empty(),
                            List.of()));
        }
        return findings;
    }

    private static Optional<String> firstFailed(Grade grade) {
        return grade.outcomes().stream()
                .filter(outcome -> !outcome.passed())
                .findFirst()
                .map(outcome ->
                        outcome.isRefused() && !outcome.detail().isEmpty()
                                ? outcome.detail().getFirst()
                                : outcome.message());
    }
}
