package dev.ironwright.launcher.grading;

import dev.ironwright.invariants.report.Words;
import dev.ironwright.launcher.ci.Finding;
import dev.ironwright.launcher.ci.JUnitXml;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Formats the grades of all students as text, CSV or JUnit XML.
public record GradeTable(Lab lab, List<Grade> grades) {

    public GradeTable {
        grades = List.copyOf(grades);
    }

    /// A submission in a line.
    public static String line(Grade grade) {
        var line =
                "%4d of %3d   %s"
                        .formatted(grade.points(), grade.lab().points(), grade.submission());
        return firstFailed(grade).map(why -> line + ": " + why).orElse(line);
    }

    /// How many passed each level.
    public List<String> summary() {
        var lines = new ArrayList<String>();
        for (int i = 0; i < lab.levels().size(); i++) {
            int level = i;
            long passed =
                    grades.stream().filter(each -> each.outcomes().get(level).passed()).count();
            lines.add(
                    "%4d of %3d passed   %s"
                            .formatted(passed, grades.size(), lab.levels().get(i).name()));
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

    /// Values separated by commas, with a header: RFC 4180.
    public String csv() {
        var header =
                Stream.of(
                        Stream.of("submission", "points"),
                        lab.levels().stream().map(Level::name),
                        Stream.of("seconds", "remark"));
        var rows = new StringBuilder(Csv.row(header.flatMap(each -> each)));
        for (var grade : grades) {
            var cells = new ArrayList<String>();
            cells.add(grade.submission());
            cells.add("" + grade.points());
            for (int i = 0; i < lab.levels().size(); i++) {
                cells.add("" + grade.points(i));
            }
            cells.add(String.format(Locale.ROOT, "%.1f", grade.time().toMillis() / 1e3));
            cells.add(firstFailed(grade).orElse(""));
            rows.append(Csv.row(cells.stream()));
        }
        return rows.toString();
    }

    /// A suite for each submission, and a test for each level.
    public String junit() {
        return JUnitXml.of(
                grades.stream()
                        .map(grade ->
                                new JUnitXml.Suite(
                                        grade.submission(), findings(grade), grade.time()))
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
