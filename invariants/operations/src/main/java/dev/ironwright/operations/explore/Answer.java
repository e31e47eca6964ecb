package dev.ironwright.operations.explore;

import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.intervention.UserInterventions;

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
    /// @param widerScope the next scope to search, unless there is no step beyond the bounds
    /// @param withoutFaults the result of a second search, if the user's faults limited this one
    record No(
            List<String> bounds,
            long states,
            Optional<SearchScope> widerScope,
            Optional<WithoutFaults> withoutFaults)
            implements Answer {

        /// Returns the steps that lead there once the faults have ended.
        @Override
        public List<PossibleSteps.Offer> steps() {
            return withoutFaults.map(it -> it.answer().steps()).orElse(List.of());
        }

        /// Returns the extent of this search, as in `, with terms ≤ 2 (40 states)`.
        public String extent() {
            return (bounds.isEmpty() ? "" : ", with " + String.join(", ", bounds))
                    + " ("
                    + TextFormat.formatCount(states, "state")
                    + ")";
        }
    }

    /// The answer to the same question if the user's faults end at once.
    record WithoutFaults(UserInterventions faults, Answer answer) {
        private String text() {
            var words = FaultText.of(faults);
            var opening = "Not while " + words.lasting() + ". ";
            return switch (answer) {
                case No no -> "No, even without the faults" + no.extent();
                case Yes yes ->
                        opening
                                + "Yes, "
                                + TextFormat.formatCount(yes.steps().size(), "step")
                                + " after "
                                + words.ending()
                                + qualify(yes);
                case NotFound _, Failed _ ->
                        opening + "After " + words.ending() + ": " + answer.text();
            };
        }
    }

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

    /// Returns the answer without the user's faults, if this is a "No" under them.
    default Optional<Answer> secondAnswer() {
        return this instanceof No no
                ? no.withoutFaults().map(WithoutFaults::answer)
                : Optional.empty();
    }

    /// Returns the answer in words, without a full stop.
    default String text() {
        return switch (this) {
            case Yes yes when yes.steps().isEmpty() -> "Yes, in this state";
            case Yes yes ->
                    "Yes, in " + TextFormat.formatCount(yes.steps().size(), "step") + qualify(yes);
            case No no -> no.withoutFaults().map(WithoutFaults::text).orElse("No" + no.extent());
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

    private static String qualify(Yes yes) {
        return (yes.steps().getLast().outOfBounds() ? ", outside the checked bounds" : "")
                + (yes.isFromWalk() ? " (found by a random walk)" : "");
    }

    private static String describe(Verdict.Limit limit) {
        return limit == Verdict.Limit.CANCELLED
                ? ", before the search was cancelled"
                : ", within the limit on " + limit.name().toLowerCase(Locale.ROOT);
    }
}
