package dev.ironwright.reports.mutation;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.model.Mistake;

import java.util.List;

/// The result of checking one mutant of a model.
public sealed interface MutantOutcome {

    /// The killer that reports name if the mutant deadlocks.
    String DEADLOCK_KILLER_NAME = "deadlock";

    /// The killer that reports name if a step, a claim or the setup fails.
    String ERROR_KILLER_NAME = "error";

    /// The mutant was killed by a claim that it violates after the given number of steps.
    record KilledByClaim(String claimName, int stepCount) implements MutantOutcome {}

    /// The mutant was killed because it cannot reach goals that the original model reaches.
    record KilledByGoal(List<String> unreachedGoals) implements MutantOutcome {

        public KilledByGoal {
            unreachedGoals = List.copyOf(unreachedGoals);
        }
    }

    /// The mutant was killed by a deadlock after the given number of steps.
    record KilledByDeadlock(int stepCount) implements MutantOutcome {}

    /// The mutant was killed by a runtime error, such as an exception in a step.
    record KilledByError(Mistake error) implements MutantOutcome {}

    /// The mutant behaves differently from the original model, but passed a complete check.
    ///
    /// @param distinctStateCount the number of distinct states
    record Survived(long distinctStateCount) implements MutantOutcome {}

    /// The mutant is equivalent to the original model within the bounds, so no claim can kill
    /// it.
    record Equivalent() implements MutantOutcome {}

    /// The mutant's check reached a limit before finding a violation, so its result is unknown.
    record StoppedAtLimit(Verdict.Limit limit, long distinctStateCount) implements MutantOutcome {}

    /// The mutant does not compile or is not a valid model, and is excluded from the score.
    record Uncompilable(String errorMessage) implements MutantOutcome {}

    /// Returns the name used in JSON reports.
    default String label() {
        return switch (this) {
            case KilledByClaim _, KilledByGoal _, KilledByDeadlock _, KilledByError _ -> "killed";
            case Survived _ -> "survived";
            case Equivalent _ -> "same-behaviour";
            case StoppedAtLimit _ -> "stopped";
            case Uncompilable _ -> "does-not-compile";
        };
    }

    /// Returns the claims or failures that killed the mutant, if any.
    default List<String> killerNames() {
        return switch (this) {
            case KilledByClaim(var claimName, var _) -> List.of(claimName);
            case KilledByGoal(var unreachedGoals) -> unreachedGoals;
            case KilledByDeadlock _ -> List.of(DEADLOCK_KILLER_NAME);
            case KilledByError _ -> List.of(ERROR_KILLER_NAME);
            case Survived _, Equivalent _, StoppedAtLimit _, Uncompilable _ -> List.of();
        };
    }
}
