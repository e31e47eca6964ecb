package dev.ironwright.launcher.grading;

import dev.ironwright.invariants.report.Words;
import dev.ironwright.invariants.report.text.AnsiStyle;
import dev.ironwright.invariants.report.text.LineWrapper;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/// Formats a grade for the student: details of the first failure, then the points per level.
public record GradeText(Grade grade, AnsiStyle style) {

    private static final String INDENT = " ".repeat(14);

    public List<String> lines() {
        var lines = new ArrayList<String>();
        lines.add(style.strong(grade.lab().title()));
        lines.add("");
        var reports = grade.submission().reports();
        // An ignored file matters only if it may be the missing one.
        var notes =
                grade.submission().problems().isEmpty()
                        ? FileReport.warnings(reports)
                        : FileReport.lines(reports);
        if (!notes.isEmpty()) {
            lines.addAll(notes);
            lines.add("");
        }
        firstWithDetail()
                .ifPresent(index -> {
                    if (!grade.outcomes().get(index).isRefused()) {
                        lines.add(style.strong(grade.lab().levels().get(index).name()));
                    }
                    lines.addAll(grade.outcomes().get(index).detail());
                    lines.add("");
                });
        var printedTexts = new HashSet<String>();
        for (int i = 0; i < grade.outcomes().size(); i++) {
            lines.add(level(i));
            for (var line : remarks(grade.outcomes().get(i))) {
                if (printedTexts.add(line)) {
                    lines.addAll(LineWrapper.fold(INDENT + line, INDENT));
                }
            }
        }
        lines.add("");
        lines.add(
                style.strong(grade.points() + " of " + Words.count(grade.lab().points(), "point"))
                        + ".");
        return lines;
    }

    private static List<String> remarks(Outcome outcome) {
        if (outcome.passed()) {
            return List.of();
        }
        return outcome.hint().isEmpty()
                ? List.of(outcome.message())
                : List.of(outcome.message(), "Hint: " + outcome.hint());
    }

    private OptionalInt firstWithDetail() {
        return IntStream.range(0, grade.outcomes().size())
                .filter(index -> !grade.outcomes().get(index).detail().isEmpty())
                .findFirst();
    }

    private String level(int index) {
        var level = grade.lab().levels().get(index);
        var points = "%4d of %3d".formatted(grade.points(index), level.points());
        var passed = grade.outcomes().get(index).passed();
        return "%s   %s".formatted(passed ? style.good(points) : style.bad(points), level.name());
    }
}
