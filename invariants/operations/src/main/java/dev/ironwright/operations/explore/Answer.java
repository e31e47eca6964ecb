package dev.ironwright.operations.explore;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.reports.TextFormat;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The answer to a [Question].
public sealed interface Answer {
    /// It can happen.
    ///
    /// @param steps the steps that lead there; none if it holds in the given state
    /// @param isFromWalk whether a random walk found the steps, so that fewer may suffice
    record Yes(List<PossibleSteps.Offer> steps, boolean isFromWalk) implements Answer {}

    /// No steps within the bounds lead there.
    ///
    /// @param bounds everything that limited the search, such as `terms ≤ 2`
    /// @param keepsFaults whether injected faults limited it too
    /// @param widerScope the next scope to search, unless there is no step beyond the bounds
    record No(
            List<String> bounds, boolean keepsFaults, long states, Optional<SearchScope> widerScope)
            implements Answer {}

    /// The search found nothing, which proves nothing.
    ///
    /// @param limit the limit of the plan that ended the search, if one did
    record NotFound(
            long states, long randomSteps, boolean isBeyondBounds, Optional<Verdict.Limit> limit)
            implements Answer {}

    /// The model failed during the search.
    ///
    /// @param steps the steps that lead to the failure, if they are known
    record Failed(Mistake mistake, List<PossibleSteps.Offer> steps) implements Answer {}

    /// Returns the steps that a user can play.
    default List<PossibleSteps.Offer> steps() {
        return List.of();
    }

    /// Returns the answer in words, without a full stop.
    default String text() {
        return switch (this) {
            case Yes yes when yes.steps().isEmpty() -> "Yes, in this state";
            case Yes yes ->
                    "Yes, in "
                            + TextFormat.formatCount(yes.steps().size(), "step")
                            + (yes.steps().getLast().outOfBounds()
                                    ? ", outside the checked bounds"
                                    : "")
                            + (yes.isFromWalk() ? " (found by a random walk)" : "");
            case No no ->
                    "No"
                            + (no.bounds().isEmpty()
                                    ? ""
                                    : ", with " + String.join(", ", no.bounds()))
                            + (no.keepsFaults() ? ", while the injected faults last" : "")
                            + " ("
                            + TextFormat.formatCount(no.states(), "state")
                            + ")";
            case NotFound it ->
                    "Not found in "
                            + TextFormat.formatCount(it.states(), "state")
                            + (it.randomSteps() == 0
                                    ? ""
                                    : " and "
                                            + TextFormat.formatCount(
                                                    it.randomSteps(), "random step"))
                            + (it.isBeyondBounds() ? " outside the checked bounds" : "")
                            + it.limit().map(Answer::describe).orElse("")
                            + "; it may still be possible";
            case Failed failed -> "The model failed during the search: " + failed.mistake().what();
        };
    }

    private static String describe(Verdict.Limit limit) {
        return limit == Verdict.Limit.CANCELLED
                ? ", before the search was cancelled"
                : ", within the limit on " + limit.name().toLowerCase(Locale.ROOT);
    }
}
