package dev.ironwright.invariants.mutation;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.model.Mistake;

import java.util.List;

/// What became of a mutant.
public sealed interface MutantOutcome {

    /// What kills in place of a claim, as reports name it.
    String DEADLOCK = "deadlock";

    /// What kills when a step, a claim or the setup fails.
    String MISTAKE = "error";

    /// A claim is false after so many steps.
    record ByClaim(String claim, int steps) implements MutantOutcome {}

    /// Goals that the model meets are met in no state.
    record ByGoal(List<String> goals) implements MutantOutcome {

        public ByGoal {
            goals = List.copyOf(goals);
        }
    }

    /// Nothing is enabled after so many steps, which is no end.
    record ByDeadlock(int steps) implements MutantOutcome {}

    /// A mistake showed while it ran, such as a step that throws.
    record ByMistake(Mistake mistake) implements MutantOutcome {}

    /// All its states were explored and nothing was found.
    ///
    /// @param distinct its states
    record Survived(long distinct) implements MutantOutcome {}

    /// As [Survived], and every answer and every count is that of the model itself: there is
    /// nothing to find.
    record Same() implements MutantOutcome {}

    /// A limit came first and nothing was found before; nobody knows what would have been.
    record Stopped(Verdict.Limit limit, long distinct) implements MutantOutcome {}

    /// It is no model, so it says nothing about claims.
    record Uncompilable(String error) implements MutantOutcome {}

    /// Its name in reports.
    default String label() {
        return switch (this) {
            case ByClaim _, ByGoal _, ByDeadlock _, ByMistake _ -> "killed";
            case Survived _ -> "survived";
            case Same _ -> "same-behaviour";
            case Stopped _ -> "stopped";
            case Uncompilable _ -> "does-not-compile";
        };
    }

    /// What killed it; nothing when it was not killed.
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
