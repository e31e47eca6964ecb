package dev.ironwright.launcher.cli.common;

import static dev.ironwright.explorer.Verdict.Limit.CANCELLED;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.prover.ProofOutcome;
import dev.ironwright.reports.ExpectedVerdict;
import dev.ironwright.reports.text.LineWrapper;

import java.util.Optional;

/// The process exit codes. They match TLC's where TLC has an equivalent.
public enum ExitCode {
    OK(0, "success: the claims hold, the verdict matches --expect, or the trace is accepted"),
    ASSUMPTION(10, "an event log cannot be reduced to atomic host steps"),
    DEADLOCK(11, "deadlock: a non-final state has no enabled action"),
    VIOLATED(12, "safety violation: a claim is false in a reachable state or step"),
    NOT_LIVE(13, "liveness violation or broken proof chain"),
    UNREFINED(15, "refinement violation: the specification does not allow a step"),
    NOT_INDUCTIVE(16, "the invariants are not inductive, or a proof has a counterexample"),
    DIFFERS(17, "generated code, a trace, a log or a scenario does not match the model"),
    UNREACHED(18, "a goal is unreachable"),
    UNEXPECTED(19, "the verdict does not match --expect or --require"),
    STEP_FAILED(75, "an action or claim of the model failed at run time"),
    LIMIT(
            78,
            "inconclusive: result in doubt, limit reached, proof undecided, no bug found by"
                    + " simulation, or open question"),
    INTERRUPTED(130, "interrupted"),
    MODEL(150, "the model does not compile or is invalid"),
    OPTIONS(151, "invalid option, bound or input file; model not found or not supported"),
    SYSTEM(153, "out of memory, I/O error, no display, or internal error");

    private final int number;
    private final String meaning;

    ExitCode(int number, String meaning) {
        this.number = number;
        this.meaning = meaning;
    }

    public int number() {
        return number;
    }

    public String meaning() {
        return meaning;
    }

    public static ExitCode of(Verdict verdict) {
        return switch (verdict) {
            case Verdict.Holds _ -> OK;
            case Verdict.HoldsWithin(var reachedLimit, var _, var _) ->
                    reachedLimit == CANCELLED ? INTERRUPTED : LIMIT;
            case Verdict.Violated violation ->
                    violation.beside().isPresent() ? UNREFINED : VIOLATED;
            case Verdict.NotLive _, Verdict.BrokenLink _ -> NOT_LIVE;
            case Verdict.Deadlock _ -> DEADLOCK;
            case Verdict.Unreached _ -> UNREACHED;
            case Verdict.Failed(var error, var _) -> ofSearchError(error.kind());
        };
    }

    public static ExitCode of(ProofOutcome outcome) {
        return switch (outcome) {
            case ProofOutcome.Proved _ -> OK;
            case ProofOutcome.Conditional _, ProofOutcome.UnprovedContract _ -> LIMIT;
            case ProofOutcome.Violated _,
                    ProofOutcome.BrokenContract _,
                    ProofOutcome.NotInductive _ ->
                    NOT_INDUCTIVE;
            case ProofOutcome.Undecided(var cause, var _, var _) ->
                    cause == ProofOutcome.Undecided.Cause.CANCELLED ? INTERRUPTED : LIMIT;
            case ProofOutcome.Unsupported _ -> OPTIONS;
            case ProofOutcome.SolverUnavailable _ -> SYSTEM;
        };
    }

    /// Applies `--expect` to a verdict, and reports a mismatch.
    public static ExitCode of(
            Verdict verdict, Optional<ExpectedVerdict> expected, Console console) {
        var verdictExitCode = of(verdict);
        if (expected.isEmpty() || verdictExitCode == INTERRUPTED) {
            return verdictExitCode;
        }
        if (expected.get().isMetBy(verdict)) {
            return OK;
        }
        console.printErr(
                LineWrapper.wrap(
                        "Expected the verdict %s, but found %s."
                                .formatted(expected.get(), ExpectedVerdict.formatVerdict(verdict)),
                        "  "));
        return UNEXPECTED;
    }

    /// Returns the exit code for a model error detected during the search.
    public static ExitCode ofSearchError(Mistake.Kind errorKind) {
        return switch (errorKind) {
            case MUTABLE_STATE, IDENTITY_EQUALS -> STEP_FAILED;
            case STEP_THREW, STEP_HANGS, UNSTABLE, NO_SUCH_HOST, CLAIM_THREW -> STEP_FAILED;
            case MALFORMED, NO_INITIAL_STATE, STATIC_MUTABLE, IMPURE, NO_DOMAIN -> MODEL;
            case BAD_BOUNDS, NOT_SYMMETRIC -> OPTIONS;
        };
    }

    /// Returns the exit code for a model error detected while loading.
    static ExitCode ofLoadError(Mistake.Kind errorKind) {
        return switch (errorKind) {
            case MUTABLE_STATE, IDENTITY_EQUALS -> MODEL;
            case STEP_THREW, STEP_HANGS, UNSTABLE, NO_SUCH_HOST, CLAIM_THREW -> STEP_FAILED;
            case MALFORMED, NO_INITIAL_STATE, STATIC_MUTABLE, IMPURE, NO_DOMAIN -> MODEL;
            case BAD_BOUNDS, NOT_SYMMETRIC -> OPTIONS;
        };
    }
}
