package dev.ironwright.launcher.grading;

import dev.ironwright.invariants.report.TextFormat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// The grade of a student's submission, with one outcome for each level of the lab.
public record Grade(
        CourseLab lab,
        Submission submission,
        List<LevelOutcome> levelOutcomes,
        Duration gradingTime) {

    public Grade {
        levelOutcomes = List.copyOf(levelOutcomes);
    }

    /// Returns the remarks on the submission's files, lateness and timeouts, one per line.
    public List<String> submissionNotes() {
        var notes = new ArrayList<>(UploadReport.summaryLines(submission.uploadReports()));
        if (ungradedPoints() > 0) {
            notes.addFirst(
                    TextFormat.formatCount(ungradedPoints(), "point")
                            + " not graded, because time ran out");
        }
        if (submission.author().submittedLate()) {
            notes.addFirst("Submitted late");
        }
        return notes;
    }

    /// Returns the points earned in the level with the given index.
    public int pointsForLevel(int levelIndex) {
        return levelOutcomes.get(levelIndex).earnedPoints(lab.levels().get(levelIndex).maxPoints());
    }

    /// Returns the points of the levels that timed out, which are neither earned nor lost.
    int ungradedPoints() {
        return IntStream.range(0, levelOutcomes.size())
                .filter(i -> levelOutcomes.get(i).timedOut())
                .map(i -> lab.levels().get(i).maxPoints())
                .sum();
    }

    /// Returns the total points earned.
    public int totalPoints() {
        return IntStream.range(0, levelOutcomes.size()).map(this::pointsForLevel).sum();
    }
}
