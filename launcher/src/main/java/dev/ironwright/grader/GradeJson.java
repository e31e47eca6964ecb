package dev.ironwright.grader;

import com.google.gson.annotations.SerializedName;

import dev.ironwright.launcher.json.Json;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/// The output of `grade --format json` for one submission.
///
/// @param submission This is the name of the submission.
/// @param studentId This is the student's id in the export of the class, if it has one.
/// @param late This is true if the submission is marked as late.
/// @param points The submission earned these points. The value is null if a level is not
///     graded.
/// @param maxPoints This is the maximum number of points.
/// @param seconds Grading took this number of seconds.
/// @param levels Each element gives the result of one level.
/// @param files Each element shows how one submitted file was treated.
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
    ///
    /// @param title This is the title of the lab.
    /// @param maxPoints This is the maximum number of points.
    /// @param submissions Each element is the result of one submission.
    /// @param unassigned These files belong to no submission.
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

    /// The result of one level.
    ///
    /// @param name This is the name of the level.
    /// @param points The level earned these points. The value is null if the level is not
    ///     graded.
    /// @param maxPoints This is the level's maximum number of points.
    /// @param hidden This is true if the level uses hidden claims.
    /// @param verdict The verdict is one of `check`, or else `passed`, `partly` or `failed`
    ///     for an exercise with scenarios or claims. It is `refused` for a missing file, a
    ///     compile error or a forbidden construct, and `ended` if time or memory ran out.
    /// @param message This sentence states the result.
    /// @param hint This is advice for the student, which may be empty.
    /// @param detail These lines show the counterexample or the compiler's errors. There are
    ///     none for hidden claims.
    /// @param timedOut This is true if a time limit ended the level.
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

    /// The treatment of one submitted file.
    ///
    /// @param path This is the path of the file.
    /// @param status The file was `graded`, `rejected` or `ignored`.
    /// @param note This text explains the status.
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
