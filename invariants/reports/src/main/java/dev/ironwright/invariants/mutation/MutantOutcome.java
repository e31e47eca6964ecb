package dev.ironwright.invariants.mutation;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.model.Mistake;

import java.util.List;

/// The result of checking one mutant of a model.
public sealed interface MutantOutcome {

    /// The killer that reports name if the mutant deadlocks.
    String DEADLOCK = "deadlock";

    /// The killer that reports name if a step, a claim or the setup fails.
    String MISTAKE = "error";

    /// The mutant was killed by a claim that it violates after the given number of steps.
    record ByClaim(String claim, int steps) implements MutantOutcome {}

    /// The mutant was killed because it cannot reach goals that the original model reaches.
    record ByGoal(List<String> goals) implements MutantOutcome {

        public ByGoal {
            goals = List.copyOf(goals);
        }
    }

    /// The mutant was killed by a deadlock after the given number of steps.
    record ByDeadlock(int steps) implements MutantOutcome {}

    /// The mutant was killed by a runtime error, such as an exception in a step.
    record ByMistake(Mistake mistake) implements MutantOutcome {}

    /// The mutant behaves differently from the original model, but passed a complete check.
    ///
    /// @param distinct the number of distinct states
    record Survived(long distinct) implements MutantOutcome {}

    /// The mutant is equivalent to the original model within the bounds, so no claim can kill
    /// it.
    record Same() implements MutantOutcome {}

    /// The mutant's check reached a limit before finding a violation, so its result is unknown.
    record Stopped(Verdict.Limit limit, long distinct) implements MutantOutcome {}

    /// The mutant does not compile or is not a valid model, and is excluded from the score.
    record Uncompilable(String error) implements MutantOutcome {}

    /// Returns the name used in JSON reports.
    default String label() {
        return switch (this) {
            case ByClaim _, ByGoal _, ByDeadlock _, ByMistake _ -> "killed";
            case Survived _ -> "survived";
            case Same _ -> "same-behaviour";
            case Stopped _ -> "stopped";
            case Uncompilable _ -> "does-not-compile";
        };
    }

    /// Returns the claims or failures that killed the mutant, if any.
    default List<String> killers() {
        return switch (this) {
            case ByClaim(var claim, var _) -> List.of(claim);
            case ByGoal(var goals) -> goals;
            case ByDeadlock _ -> List.of(DEADLOCK);
            case ByMistake _ -> List.of(MISTAKE);
            case Survived _, Same _, Stopped _, Uncompilable _ -> List.of();
        };
    }
}
