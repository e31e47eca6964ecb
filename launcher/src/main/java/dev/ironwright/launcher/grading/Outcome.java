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

    /// The only verdict of a check that gives points.
    static final String HOLDS = "holds";

    /// All parts of a level that is no check are done.
    static final String PASSED = "passed";

    /// Some of them are.
    static final String PARTLY = "partly";

    /// None is.
    static final String FAILED = "failed";

    /// The submission lacks a file, does not compile, or has what only the course may have.
    static final String REFUSED = "refused";

    /// The time of the submission was over, or its process ended by itself.
    static final String ENDED = "ended";

    /// The lab is wrong, not the submission.
    static final String LAB = "lab";

    public Outcome {
        detail = List.copyOf(detail);
    }

    /// All or nothing, as the verdict says.
    Outcome(String verdict, String message, String hint, List<String> detail) {
        this(verdict, message, hint, detail, 0, 1);
    }

    static Outcome of(String verdict, String message) {
        return new Outcome(verdict, message, "", List.of());
    }

    /// Of a level in parts.
    static Outcome of(int done, int parts, String message, String hint, List<String> detail) {
        var verdict = done == parts ? PASSED : done > 0 ? PARTLY : FAILED;
        return new Outcome(verdict, message, hint, detail, done, parts);
    }

    /// @param reasons why, in a line each
    static Outcome refused(String message, List<String> reasons) {
        return new Outcome(REFUSED, message, "", reasons);
    }

    /// @param problems what there is with the files that it needs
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

    /// Whether no level was checked at all.
    boolean isRefused() {
        return verdict.equals(REFUSED);
    }

    /// Whether it gives all points of the level.
    public boolean passed() {
        return verdict.equals(HOLDS) || verdict.equals(PASSED);
    }

    /// What it gives of the points of the level, rounded down.
    int of(int points) {
        return passed() ? points : Math.toIntExact((long) points * done / parts);
    }
}
