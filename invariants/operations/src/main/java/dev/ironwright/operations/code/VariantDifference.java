package dev.ironwright.operations.code;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.reports.PacketEnvelope;
import dev.ironwright.reports.StateDifference;
import dev.ironwright.reports.StateSnapshot;
import dev.ironwright.reports.StepCaption;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.TraceEvent;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.ValueText;
import dev.ironwright.reports.ValueTree;
import dev.ironwright.reports.intervention.InterventionDirectives;
import dev.ironwright.reports.intervention.ManualExecution;
import dev.ironwright.reports.intervention.UserInterventions;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The first difference between an execution and its replay under another variant of its model.
///
/// A variant that lacks a guard takes every step of the execution unchanged. Its difference is
/// the first step that it allows in addition.
///
/// @param stateIndex the index of the state that shows the difference, or in which `extraStep`
///     starts
/// @param extraStep a step that only the variant allows
/// @param description the difference in sentences
public record VariantDifference(
        int stateIndex, Optional<Trace.Transition> extraStep, String description) {
    private static final int MAX_NAMED_DIFFERENCES = 3;

    /// Returns the variant with the bounds and the network that were chosen for the original.
    public static Instance withSettingsOf(Instance original, Model variant) {
        return Correction.withSettingsOf(original, variant);
    }

    /// Replays an execution under a variant, and returns empty if nothing differs. Runs model
    /// code.
    public static Optional<VariantDifference> find(
            ManualExecution execution, Loaded variant, Instance instance) {
        var recorded = TraceTree.of(execution.trace(), execution.instance());
        var replay = Correction.replay(variant, instance, execution.instance(), recorded);
        if (replay.rejectedIndex().isEmpty()) {
            return findExtraStep(execution, instance, replay.trace());
        }
        int index = replay.rejectedIndex().getAsInt();
        var description =
                index == replay.trace().length()
                        ? "The next step, %s, is not possible: %s."
                                .formatted(
                                        recorded.steps().get(index - 1).event().describe(),
                                        replay.reason())
                        : describeOutcome(recorded, TraceTree.of(replay.trace(), instance), index);
        return Optional.of(
                new VariantDifference(replay.trace().length() - 1, Optional.empty(), description));
    }

    private static String describeOutcome(TraceTree recorded, TraceTree replayed, int index) {
        var parts = new ArrayList<String>();
        if (index > 0
                && recorded.steps().get(index - 1).event() instanceof TraceEvent.ActionStep old
                && replayed.steps().get(index - 1).event() instanceof TraceEvent.ActionStep step
                && !old.sentPackets().equals(step.sentPackets())) {
            parts.add(
                    "%s sends %s instead of %s"
                            .formatted(
                                    step.hostName().orElse("the system"),
                                    describePackets(step.sentPackets()),
                                    describePackets(old.sentPackets())));
        }
        boolean namesPackets = !parts.isEmpty();
        StateDifference.between(stateAt(recorded, index), stateAt(replayed, index)).stream()
                .filter(it -> !(namesPackets && it.valuePath().equals("network")))
                .forEach(it -> parts.add(describe(it)));
        int omittedCount = parts.size() - MAX_NAMED_DIFFERENCES;
        if (omittedCount > 0) {
            parts.subList(MAX_NAMED_DIFFERENCES, parts.size()).clear();
            parts.add(TextFormat.formatCount(omittedCount, "more difference"));
        }
        return "First difference: " + String.join("; ", parts) + ".";
    }

    private static StateSnapshot stateAt(TraceTree trace, int index) {
        return index == 0 ? trace.initialState() : trace.steps().get(index - 1).stateAfter();
    }

    private static String describePackets(List<ValueTree> packets) {
        return packets.isEmpty()
                ? "nothing"
                : TextFormat.joinWithAnd(
                        PacketEnvelope.groupBySourceAndMessage(packets).stream()
                                .map(PacketEnvelope.PacketGroupSummary::describeWithoutSource)
                                .toList());
    }

    private static String describe(StateDifference difference) {
        return switch (difference) {
            case StateDifference.Replaced(var path, var oldValue, var newValue) ->
                    "%s is %s instead of %s"
                            .formatted(
                                    path, ValueText.format(newValue), ValueText.format(oldValue));
            case StateDifference.Added(var path, var element) ->
                    path + " also has " + ValueText.format(element);
            case StateDifference.Removed(var path, var element) ->
                    path + " lacks " + ValueText.format(element);
        };
    }

    private static Optional<VariantDifference> findExtraStep(
            ManualExecution execution, Instance instance, Trace replayed) {
        var original = execution.instance();
        var originalStepper = new SuccessorGenerator(original);
        var stepper = new SuccessorGenerator(instance);
        var originalStates = execution.trace().states();
        var states = replayed.states();
        for (int i = 0; i < states.size(); i++) {
            var allowed =
                    originalStepper.successors(originalStates.get(i)).stream()
                            .map(it -> TraceEvent.of(it.step(), original))
                            .toList();
            // The variant has classes of its own, so the user's faults are carried over as text.
            var directives = InterventionDirectives.format(execution.interventionsByState().get(i));
            var faults =
                    InterventionDirectives.parse(directives, states.get(i))
                            .orElse(UserInterventions.NONE);
            for (var transition : stepper.successors(states.get(i))) {
                var event = TraceEvent.of(transition.step(), instance);
                if (!isWithheld(transition.step(), faults)
                        && allowed.stream().noneMatch(it -> Correction.hasSameInput(it, event))) {
                    var disabled = originalStepper.disabledActions(originalStates.get(i));
                    var description =
                            "A new step is possible: %s In the original model, %s."
                                    .formatted(
                                            StepCaption.of(instance, states.get(i), transition),
                                            Correction.disabledReason(disabled, original, event));
                    return Optional.of(
                            new VariantDifference(i, Optional.of(transition), description));
                }
            }
        }
        return Optional.empty();
    }

    private static boolean isWithheld(Step step, UserInterventions faults) {
        return step instanceof Step.Taken taken
                && (faults.stoppedHosts().contains(taken.host())
                        || taken.received().flatMap(faults::blockReason).isPresent());
    }
}
