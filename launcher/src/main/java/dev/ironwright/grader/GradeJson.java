package dev.ironwright.grader;

import com.google.gson.annotations.SerializedName;

import dev.ironwright.launcher.json.Json;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/// The output of `grade --format json` for one submission. Whatever is not graded has null points.
public record GradeJson(
        String submission,
        String studentId,
        boolean late,
        @Nullable Integer points,
        @SerializedName("of") int maxPoints,
        double seconds,
        List<LevelResult> levels,
        List<FileStatus> files) {

    /// The output of `grade --all --format json`.
    public record ClassResults(
            String title,
            @SerializedName("of") int maxPoints,
            List<GradeJson> submissions,
            List<FileStatus> unassigned) {}

    /// The contents of a Gradescope autograder's `results.json`.
    ///
    /// Gradescope requires a total score or a score for each test. An incomplete grade has neither,
    /// so that it cannot be recorded as the student's grade.
    public record GradescopeResults(
            Optional<Integer> score,
            @SerializedName("execution_time") long seconds,
            Optional<String> output,
            List<GradescopeLevel> tests) {}

    record GradescopeLevel(
            String name,
            Optional<Integer> score,
            @SerializedName("max_score") int maxScore,
            String output) {}

    record LevelResult(
            String name,
            @Nullable Integer points,
            @SerializedName("of") int maxPoints,
            boolean hidden,
            String verdict,
            String message,
            String hint,
            List<String> detail,
            boolean timedOut) {}

    record FileStatus(String path, String status, String note) {}

    public static GradeJson of(Grade grade) {
        var submission = grade.submission();
        return new GradeJson(
                submission.name(),
                submission.author().id(),
                submission.author().submittedLate(),
                grade.isComplete() ? grade.totalPoints() : null,
                grade.lab().totalPoints(),
                Json.toSeconds(grade.gradingTime()),
                levelIndexes(grade).mapToObj(i -> levelResult(grade, i)).toList(),
                submission.uploadReports().stream().map(GradeJson::fileStatus).toList());
    }

    public static ClassResults of(
            CourseLab lab, List<Grade> grades, List<UploadReport> unassignedFiles) {
        return new ClassResults(
                lab.title(),
                lab.totalPoints(),
                grades.stream().map(GradeJson::of).toList(),
                unassignedFiles.stream().map(GradeJson::fileStatus).toList());
    }

    public static GradescopeResults gradescopeResults(Grade grade) {
        var warnings = new ArrayList<>(UploadReport.warnings(grade.submission().uploadReports()));
        grade.ungradedNote().ifPresent(it -> warnings.addFirst("No score: " + it + "."));
        return new GradescopeResults(
                Optional.of(grade.totalPoints()).filter(_ -> grade.isComplete()),
                grade.gradingTime().toSeconds(),
                warnings.isEmpty() ? Optional.empty() : Optional.of(String.join("\n", warnings)),
                levelIndexes(grade).mapToObj(i -> gradescopeLevel(grade, i)).toList());
    }

    private static IntStream levelIndexes(Grade grade) {
        return IntStream.range(0, grade.levelOutcomes().size());
    }

    private static FileStatus fileStatus(UploadReport report) {
        return new FileStatus(
                report.path(), report.status().name().toLowerCase(Locale.ROOT), report.note());
    }

    private static LevelResult levelResult(Grade grade, int levelIndex) {
        var level = grade.lab().levels().get(levelIndex);
        var outcome = grade.levelOutcomes().get(levelIndex);
        return new LevelResult(
                level.name(),
                outcome.isGraded() ? grade.pointsForLevel(levelIndex) : null,
                level.maxPoints(),
                level.usesHiddenClaims(),
                outcome.verdict(),
                outcome.message(),
                outcome.hint(),
                outcome.detail(),
                outcome.timedOut());
    }

    private static GradescopeLevel gradescopeLevel(Grade grade, int levelIndex) {
        var level = grade.lab().levels().get(levelIndex);
        var outcome = grade.levelOutcomes().get(levelIndex);
        return new GradescopeLevel(
                level.name(),
                Optional.of(grade.pointsForLevel(levelIndex)).filter(_ -> outcome.isGraded()),
                level.maxPoints(),
                String.join("\n", outcome.feedbackLines()));
    }
}
