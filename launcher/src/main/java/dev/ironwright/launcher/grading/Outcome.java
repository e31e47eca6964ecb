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
public record Outcome(
        String verdict, String message, String hint, List<String> detail, int done, int parts) {

    /// The only model-checking verdict that earns points.
    static final String HOLDS = "holds";

    /// All parts of a level with partial credit are correct.
    static final String PASSED = "passed";

    /// Some parts of a level with partial credit are correct.
    static final String PARTLY = "partly";

    /// No part of a level with partial credit is correct.
    static final String FAILED = "failed";

    /// The submission lacks a file, does not compile, or breaks the lab's rules.
    static final String REFUSED = "refused";

    /// Grading timed out, or its process exited early.
    static final String ENDED = "ended";

    /// The lab itself is invalid.
    static final String LAB = "lab";

    public Outcome {
        detail = List.copyOf(detail);
    }

    /// Creates an outcome without partial credit.
    Outcome(String verdict, String message, String hint, List<String> detail) {
        this(verdict, message, hint, detail, 0, 1);
    }

    static Outcome of(String verdict, String message) {
        return new Outcome(verdict, message, "", List.of());
    }

    /// Creates the outcome of a level with partial credit.
    static Outcome of(int done, int parts, String message, String hint, List<String> detail) {
        var verdict = done == parts ? PASSED : done > 0 ? PARTLY : FAILED;
        return new Outcome(verdict, message, hint, detail, done, parts);
    }

    /// @param reasons one line for each reason for the rejection
    static Outcome refused(String message, List<String> reasons) {
        return new Outcome(REFUSED, message, "", reasons);
    }

    /// @param problems a message for each missing or unreadable file
    static Outcome incomplete(Collection<String> problems) {
        return refused("The submission is incomplete.", List.copyOf(problems));
    }

    Outcome withoutHint() {
        return new Outcome(verdict, message, "", detail, done, parts);
    }

    List<String> lines() {
        var lines = new ArrayList<String>();
        lines.add(message);
        if (!hint.isEmpty()) {
            lines.add("Hint: " + hint);
        }
        lines.addAll(detail);
        return lines;
    }

    /// Returns true if the submission was rejected without being checked.
    boolean isRefused() {
        return verdict.equals(REFUSED);
    }

    /// Returns true if this outcome earns all points of the level.
    public boolean passed() {
        return verdict.equals(HOLDS) || verdict.equals(PASSED);
    }

    /// Returns the share of a level's points that this outcome earns, rounded down.
    int of(int points) {
        return passed() ? points : Math.toIntExact((long) points * done / parts);
    }
}
