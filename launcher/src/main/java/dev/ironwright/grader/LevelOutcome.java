package dev.ironwright.grader;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.document.DocumentBlock;
import dev.ironwright.reports.document.ReportDocument;
import dev.ironwright.reports.itf.PortableTrace;

import org.jspecify.annotations.Nullable;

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
/// @param counterexample the trace in `detail`, if the student's model can replay it
/// @param completion whether the level was graded, or why it was not
public record LevelOutcome(
        String verdict,
        String message,
        String hint,
        List<String> detail,
        int done,
        int parts,
        @Nullable PortableTrace counterexample,
        Completion completion) {

    /// Only a graded level has a score. The other results may be due to the grader's machine.
    public enum Completion {
        GRADED,
        OUT_OF_TIME,

        /// Memory or disk space ran out, or the grading process was killed.
        OUT_OF_RESOURCES;

        static Completion of(Verdict verdict) {
            if (!(verdict instanceof Verdict.HoldsWithin incomplete)) {
                return GRADED;
            }
            return switch (incomplete.limit()) {
                case TIME -> OUT_OF_TIME;
                case MEMORY, DISK, CANCELLED -> OUT_OF_RESOURCES;
                case DEPTH, STATES, CONSTRAINT, UNSUPPORTED -> GRADED;
            };
        }
    }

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

    /// Creates an outcome without a counterexample.
    LevelOutcome(
            String verdict, String message, String hint, List<String> detail, int done, int parts) {
        this(verdict, message, hint, detail, done, parts, null, Completion.GRADED);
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
        return new LevelOutcome(
                verdict, message, "", detail, done, parts, counterexample, completion);
    }

    LevelOutcome withMessage(String newMessage) {
        return new LevelOutcome(
                verdict, newMessage, hint, detail, done, parts, counterexample, completion);
    }

    LevelOutcome withCounterexample(@Nullable PortableTrace trace) {
        return new LevelOutcome(verdict, message, hint, detail, done, parts, trace, completion);
    }

    LevelOutcome withCompletion(Completion newCompletion) {
        return new LevelOutcome(
                verdict, message, hint, detail, done, parts, counterexample, newCompletion);
    }

    /// Attaches the first trace of the feedback on an instance, if there is one.
    LevelOutcome withFirstTraceOf(ReportDocument feedback, Instance instance) {
        for (var block : feedback.body()) {
            if (block instanceof DocumentBlock.FullTrace fullTrace) {
                return withCounterexample(PortableTrace.of(fullTrace.trace(), instance));
            }
            if (block instanceof DocumentBlock.TraceLink traceLink) {
                return withCounterexample(PortableTrace.of(traceLink.trace(), instance));
            }
        }
        return this;
    }

    List<String> feedbackLines() {
        var lines = new ArrayList<String>();
        lines.add(isGraded() ? message : "Not graded. " + message);
        if (!hint.isEmpty()) {
            lines.add("Hint: " + hint);
        }
        lines.addAll(detail);
        return lines;
    }

    public boolean isGraded() {
        return completion == Completion.GRADED;
    }

    public boolean timedOut() {
        return completion == Completion.OUT_OF_TIME;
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
    public int earnedPoints(int maxPoints) {
        return hasPassed() ? maxPoints : Math.toIntExact((long) maxPoints * done / parts);
    }
}
