package dev.ironwright.grader;

import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.text.AnsiStyle;
import dev.ironwright.reports.text.LineWrapper;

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
        lines.add(style.bold(grade.lab().title()));
        lines.add("");
        var reports = grade.submission().uploadReports();
        // An ignored file matters only if it may be the missing one.
        var fileNotes =
                grade.submission().problemsByFileName().isEmpty()
                        ? UploadReport.warnings(reports)
                        : UploadReport.summaryLines(reports);
        if (!fileNotes.isEmpty()) {
            lines.addAll(fileNotes);
            lines.add("");
        }
        firstLevelWithDetail()
                .ifPresent(levelIndex -> {
                    if (!grade.levelOutcomes().get(levelIndex).isRejected()) {
                        lines.add(style.bold(grade.lab().levels().get(levelIndex).name()));
                    }
                    lines.addAll(grade.levelOutcomes().get(levelIndex).detail());
                    lines.add("");
                });
        var printedRemarks = new HashSet<String>();
        for (int i = 0; i < grade.levelOutcomes().size(); i++) {
            lines.add(levelScoreLine(i));
            for (var line : failureRemarks(grade.levelOutcomes().get(i))) {
                if (printedRemarks.add(line)) {
                    lines.addAll(LineWrapper.wrap(INDENT + line, INDENT));
                }
            }
        }
        lines.add("");
        var maxPoints = TextFormat.formatCount(grade.lab().totalPoints(), "point");
        lines.addAll(
                grade.ungradedNote()
                        .map(it -> LineWrapper.wrap(style.bold("No score: ") + it + ".", "  "))
                        .orElse(
                                List.of(
                                        style.bold(grade.totalPoints() + " of " + maxPoints)
                                                + ".")));
        return lines;
    }

    private static List<String> failureRemarks(LevelOutcome outcome) {
        if (outcome.hasPassed()) {
            return List.of();
        }
        return outcome.hint().isEmpty()
                ? List.of(outcome.message())
                : List.of(outcome.message(), "Hint: " + outcome.hint());
    }

    private OptionalInt firstLevelWithDetail() {
        return IntStream.range(0, grade.levelOutcomes().size())
                .filter(levelIndex -> !grade.levelOutcomes().get(levelIndex).detail().isEmpty())
                .findFirst();
    }

    private String levelScoreLine(int levelIndex) {
        var level = grade.lab().levels().get(levelIndex);
        if (!grade.levelOutcomes().get(levelIndex).isGraded()) {
            return " not graded   " + level.name();
        }
        var pointsText =
                "%4s of %3s".formatted(grade.pointsForLevel(levelIndex), level.maxPoints());
        var hasPassed = grade.levelOutcomes().get(levelIndex).hasPassed();
        return "%s   %s"
                .formatted(
                        hasPassed ? style.styleSuccess(pointsText) : style.styleError(pointsText),
                        level.name());
    }
}
