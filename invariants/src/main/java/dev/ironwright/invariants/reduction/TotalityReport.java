package dev.ironwright.invariants.reduction;

import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.analysis.ReachedActionResults;
import dev.ironwright.explorer.direct.ActionOutcomeCounters;
import dev.ironwright.explorer.steps.StepErrors;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.model.ActionType;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Reports whether an action is total: for every explored input it makes a transition, stutters
/// or is disabled, and never throws or hangs. An event loop that calls every handler relies on
/// this.
///
/// @param evaluationCount the number of inputs evaluated; direct evaluation counts an input each
///     time
/// @param transitionCount the number of inputs that produced a transition
/// @param stutterCount the number of inputs that stuttered
/// @param disabledCountsByReason the number of inputs for which the action was disabled, by reason
/// @param isTotal whether every evaluation returned normally
public record TotalityReport(
        String actionName,
        long evaluationCount,
        long transitionCount,
        long stutterCount,
        Map<String, Long> disabledCountsByReason,
        boolean isTotal,
        Reducibility reducibility) {

    public TotalityReport {
        disabledCountsByReason = Map.copyOf(disabledCountsByReason);
    }

    /// Returns the totality of each action, computed from the inputs that a search reached.
    public static List<TotalityReport> ofEachAction(Report report) {
        var countsByAction = new LinkedHashMap<ActionType, OutcomeCounts>();
        report.instance()
                .model()
                .actions()
                .forEach(actionType -> countsByAction.put(actionType, new OutcomeCounts()));
        var actionTypesByClass = new LinkedHashMap<Class<?>, ActionType>();
        countsByAction
                .keySet()
                .forEach(actionType -> actionTypesByClass.put(actionType.record(), actionType));
        var actionResults = report.cells();
        if (actionResults instanceof ReachedActionResults reachedResults) {
            actionResults = reachedResults.cachedResults();
            reachedResults
                    .uncachedCounts()
                    .forEach(it ->
                            countsByAction
                                    .computeIfAbsent(it.action().type(), _ -> new OutcomeCounts())
                                    .add(it));
        }
        for (var actionResult : actionResults) {
            var actionType = actionTypesByClass.get(actionResult.action().getClass());
            if (actionType != null) {
                countsByAction
                        .computeIfAbsent(actionType, _ -> new OutcomeCounts())
                        .add(actionResult.outcome());
            }
        }
        return countsByAction.entrySet().stream()
                .map(actionEntry ->
                        actionEntry
                                .getValue()
                                .toTotality(
                                        actionEntry.getKey(),
                                        actionFailed(actionEntry.getKey(), report)))
                .toList();
    }

    /// Returns whether an error in this action ended the search.
    private static boolean actionFailed(ActionType actionType, Report report) {
        return report.verdict() instanceof Verdict.Failed(var modelError, var _)
                && modelError
                        .site()
                        .action()
                        .filter(it ->
                                it.equals(actionType.name())
                                        || it.startsWith(actionType.name() + "["))
                        .isPresent();
    }

    /// Counts the outcomes of one action by kind.
    private static final class OutcomeCounts {

        private static final String NO_OUTCOME_REASON = "there is no move to choose";

        private long transitionCount;
        private long stutterCount;
        private final Map<String, Long> disabledCountsByReason = new TreeMap<>();

        void add(Outcome<?> outcome) {
            switch (outcome) {
                case Outcome.Skip<?>(var disabledReason) ->
                        disabledCountsByReason.merge(disabledReason, 1L, Long::sum);
                case Outcome.Stay<?> _ -> stutterCount++;
                case Outcome.OneOf<?>(var choices) when choices.isEmpty() ->
                        disabledCountsByReason.merge(NO_OUTCOME_REASON, 1L, Long::sum);
                case Outcome.Move<?> _, Outcome.OneOf<?> _ -> transitionCount++;
            }
        }

        void add(ActionOutcomeCounters uncachedCounts) {
            transitionCount += uncachedCounts.evaluationCount() - uncachedCounts.stutterCount();
            stutterCount += uncachedCounts.stutterCount();
            uncachedCounts
                    .skipCountsByReason()
                    .forEach((disabledReason, disabledCount) -> {
                        transitionCount -= disabledCount;
                        disabledCountsByReason.merge(
                                disabledReason.equals(StepErrors.NO_OUTCOMES_REASON)
                                        ? NO_OUTCOME_REASON
                                        : disabledReason,
                                disabledCount,
                                Long::sum);
                    });
        }

        TotalityReport toTotality(ActionType actionType, boolean hasFailed) {
            long evaluationCount =
                    transitionCount
                            + stutterCount
                            + disabledCountsByReason.values().stream().mapToLong(it -> it).sum();
            return new TotalityReport(
                    actionType.name(),
                    evaluationCount,
                    transitionCount,
                    stutterCount,
                    disabledCountsByReason,
                    !hasFailed,
                    Reducibility.ofAction(actionType));
        }
    }
}
