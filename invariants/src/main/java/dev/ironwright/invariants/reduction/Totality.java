package dev.ironwright.invariants.reduction;

import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.analysis.ReachedCells;
import dev.ironwright.explorer.direct.ActionCounts;
import dev.ironwright.explorer.steps.StepMistakes;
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
/// @param cells the number of inputs evaluated; direct evaluation counts an input each time
/// @param moves the number of inputs that produced a transition
/// @param stays the number of inputs that stuttered
/// @param skips the number of inputs for which the action was disabled, by reason
/// @param total whether every evaluation returned normally
public record Totality(
        String action,
        long cells,
        long moves,
        long stays,
        Map<String, Long> skips,
        boolean total,
        Reducibility reducibility) {

    public Totality {
        skips = Map.copyOf(skips);
    }

    /// Returns the totality of each action, computed from the inputs that a search reached.
    public static List<Totality> of(Report report) {
        var counts = new LinkedHashMap<ActionType, Counts>();
        report.instance().model().actions().forEach(type -> counts.put(type, new Counts()));
        var types = new LinkedHashMap<Class<?>, ActionType>();
        counts.keySet().forEach(type -> types.put(type.record(), type));
        var cells = report.cells();
        if (cells instanceof ReachedCells reached) {
            cells = reached.cached();
            reached.direct()
                    .forEach(it ->
                            counts.computeIfAbsent(it.action().type(), _ -> new Counts()).add(it));
        }
        for (var evaluation : cells) {
            var type = types.get(evaluation.action().getClass());
            if (type != null) {
                counts.computeIfAbsent(type, _ -> new Counts()).add(evaluation.outcome());
            }
        }
        return counts.entrySet().stream()
                .map(each -> each.getValue().of(each.getKey(), fails(each.getKey(), report)))
                .toList();
    }

    /// Returns whether an error in this action ended the search.
    private static boolean fails(ActionType type, Report report) {
        return report.verdict() instanceof Verdict.Failed(var modelError, var _)
                && modelError
                        .site()
                        .action()
                        .filter(it -> it.equals(type.name()) || it.startsWith(type.name() + "["))
                        .isPresent();
    }

    /// Counts the outcomes of one action by kind.
    private static final class Counts {

        private static final String NO_MOVE = "there is no move to choose";

        private long moves;
        private long stays;
        private final Map<String, Long> skips = new TreeMap<>();

        void add(Outcome<?> outcome) {
            switch (outcome) {
                case Outcome.Skip<?>(var reason) -> skips.merge(reason, 1L, Long::sum);
                case Outcome.Stay<?> _ -> stays++;
                case Outcome.OneOf<?>(var choices) when choices.isEmpty() ->
                        skips.merge(NO_MOVE, 1L, Long::sum);
                case Outcome.Move<?> _, Outcome.OneOf<?> _ -> moves++;
            }
        }

        void add(ActionCounts uncachedCounts) {
            moves += uncachedCounts.evaluations() - uncachedCounts.stays();
            stays += uncachedCounts.stays();
            uncachedCounts
                    .skips()
                    .forEach((reason, skipCount) -> {
                        moves -= skipCount;
                        skips.merge(
                                reason.equals(StepMistakes.NO_OUTCOMES) ? NO_MOVE : reason,
                                skipCount,
                                Long::sum);
                    });
        }

        Totality of(ActionType type, boolean fails) {
            long cells = moves + stays + skips.values().stream().mapToLong(it -> it).sum();
            return new Totality(
                    type.name(),
                    cells,
                    moves,
                    stays,
                    skips,
                    !fails,
                    Reducibility.of(type.record()));
        }
    }
}
