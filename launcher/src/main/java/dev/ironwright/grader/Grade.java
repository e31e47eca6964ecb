package dev.ironwright.grader;

import dev.ironwright.reports.TextFormat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
        ungradedNote().ifPresent(notes::addFirst);
        if (submission.author().submittedLate()) {
            notes.addFirst("Submitted late");
        }
        return notes;
    }

    /// Returns whether every level was graded. Otherwise the submission has no score.
    public boolean isComplete() {
        return levelOutcomes.stream().allMatch(LevelOutcome::isGraded);
    }

    /// Says why the submission has no score.
    Optional<String> ungradedNote() {
        if (isComplete()) {
            return Optional.empty();
        }
        boolean isOnlyTime = levelOutcomes.stream().allMatch(it -> it.isGraded() || it.timedOut());
        return Optional.of(
                TextFormat.formatCount(ungradedPoints(), "point")
                        + " not graded, because "
                        + (isOnlyTime
                                ? "time ran out; grade again with a higher --time-factor"
                                : "memory ran out or the grader was killed; check --memory"));
    }

    /// Returns the points earned in the level with the given index.
    public int pointsForLevel(int levelIndex) {
        return levelOutcomes.get(levelIndex).earnedPoints(lab.levels().get(levelIndex).maxPoints());
    }

    /// Returns the points of the levels that were not graded, which are neither earned nor lost.
    int ungradedPoints() {
        return IntStream.range(0, levelOutcomes.size())
                .filter(i -> !levelOutcomes.get(i).isGraded())
                .map(i -> lab.levels().get(i).maxPoints())
                .sum();
    }

    /// Returns the points earned, which are the score only if the grade [is complete][#isComplete].
    public int totalPoints() {
        return IntStream.range(0, levelOutcomes.size()).map(this::pointsForLevel).sum();
    }
}
