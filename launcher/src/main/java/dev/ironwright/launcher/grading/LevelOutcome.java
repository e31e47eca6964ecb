package dev.ironwright.launcher.grading;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/// The result of grading one level of a submission.
///
/// @param verdict a check's verdict, or one of this class's constants
/// @param message the result in one sentence
/// @param hint advice for the student; may be empty
/// @param detail the counterexample or compiler errors; empty for hidden claims
/// @param done the number of parts passed, for partial credit
/// @param parts the total number of parts
public record LevelOutcome(
        String verdict, String message, String hint, List<String> detail, int done, int parts) {

    /// The only model-checking verdict that earns points.
    static final String VERDICT_HOLDS = "holds";

    /// All parts of a level with partial credit are correct.
    static final String VERDICT_PASSED = "passed";

    /// Some parts of a level with partial credit are correct.
    static final String VERDICT_PARTLY_PASSED = "partly";

    /// No part of a level with partial credit is correct.
    static final String VERDICT_FAILED = "failed";

    /// The submission lacks a file, does not compile, or breaks the lab's rules.
    static final String VERDICT_REJECTED = "refused";

    /// Grading timed out, or its process exited early.
    static final String VERDICT_ABORTED = "ended";

    /// The lab itself is invalid.
    static final String VERDICT_INVALID_LAB = "lab";

    public LevelOutcome {
        detail = List.copyOf(detail);
    }

    /// Creates an outcome without partial credit.
    LevelOutcome(String verdict, String message, String hint, List<String> detail) {
        this(verdict, message, hint, detail, 0, 1);
    }

    static LevelOutcome of(String verdict, String message) {
        return new LevelOutcome(verdict, message, "", List.of());
    }

    /// Creates the outcome of a level with partial credit.
    static LevelOutcome withPartialCredit(
            int passedPartCount, int partCount, String message, String hint, List<String> detail) {
        var verdict =
                passedPartCount == partCount
                        ? VERDICT_PASSED
                        : passedPartCount > 0 ? VERDICT_PARTLY_PASSED : VERDICT_FAILED;
        return new LevelOutcome(verdict, message, hint, detail, passedPartCount, partCount);
    }

    /// @param reasons one line for each reason for the rejection
    static LevelOutcome rejected(String message, List<String> reasons) {
        return new LevelOutcome(VERDICT_REJECTED, message, "", reasons);
    }

    /// @param problems a message for each missing or unreadable file
    static LevelOutcome incompleteSubmission(Collection<String> problems) {
        return rejected("The submission is incomplete.", List.copyOf(problems));
    }

    LevelOutcome withoutHint() {
        return new LevelOutcome(verdict, message, "", detail, done, parts);
    }

    List<String> feedbackLines() {
        var lines = new ArrayList<String>();
        lines.add(message);
        if (!hint.isEmpty()) {
            lines.add("Hint: " + hint);
        }
        lines.addAll(detail);
        return lines;
    }

    /// Returns true if the submission was rejected without being checked.
    boolean isRejected() {
        return verdict.equals(VERDICT_REJECTED);
    }

    /// Returns true if this outcome earns all points of the level.
    public boolean hasPassed() {
        return verdict.equals(VERDICT_HOLDS) || verdict.equals(VERDICT_PASSED);
    }

    /// Returns the share of a level's points that this outcome earns, rounded down.
    int earnedPoints(int maxPoints) {
        return hasPassed() ? maxPoints : Math.toIntExact((long) maxPoints * done / parts);
    }
}
