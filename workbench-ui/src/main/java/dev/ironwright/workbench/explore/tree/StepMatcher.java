package dev.ironwright.workbench.explore.tree;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace.Transition;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.StateSnapshot;
import dev.ironwright.reports.TraceEvent;
import dev.ironwright.reports.TraceEvent.ActionStep;
import dev.ironwright.reports.TraceTree.TraceStep;
import dev.ironwright.reports.ValueTree;
import dev.ironwright.reports.ValueTrees;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Finds the step of an edited model that corresponds to a step of an earlier version, or
/// explains why there is none. It selects only among enabled steps, so a wrong guess about a
/// renamed action or field still yields a real execution.
public final class StepMatcher {
    private final List<String> oldActionNames;
    private final List<String> newActionNames;
    private final Instance instance;
    private final ValueDistance distance;

    /// For each packet of the earlier version, those that the matched steps sent in its place.
    private final SetMultimap<ValueTree, ValueTree> replacedPackets = HashMultimap.create();

    /// @param instance the edited model
    public StepMatcher(
            List<String> oldActionNames, Collection<String> oldHostNames, Instance instance) {
        this.oldActionNames = oldActionNames;
        this.instance = instance;
        newActionNames = actionNames(instance);
        distance = new ValueDistance(ValueDistance.renames(oldHostNames, hostNames(instance)));
    }

    static List<String> hostNames(Instance instance) {
        return instance.hosts().stream().map(Object::toString).toList();
    }

    public static List<String> actionNames(Instance instance) {
        return instance.model().actions().stream().map(ActionType::name).toList();
    }

    public Optional<GlobalState> closestState(StateSnapshot oldState, List<GlobalState> states) {
        return states.stream().min(Comparator.comparingInt(state -> rank(oldState, state)));
    }

    /// Returns true if the states agree in all the fields that both versions have.
    public boolean isSameState(StateSnapshot oldState, GlobalState state) {
        return distance.ofStates(oldState, snapshotOf(state)) == 0;
    }

    private int rank(StateSnapshot oldState, GlobalState state) {
        var snapshot = snapshotOf(state);
        return oldState.equals(snapshot) ? -1 : distance.ofStates(oldState, snapshot);
    }

    /// Returns the transition with the same host, action, arguments and received packet whose
    /// outcome is the most similar. Call this for the steps of an execution in order.
    public Optional<Transition> match(TraceStep oldStep, List<Transition> enabled) {
        var match =
                enabled.stream()
                        .filter(it -> corresponds(oldStep, it))
                        .min(
                                Comparator.comparingInt((Transition it) ->
                                                rank(oldStep.stateAfter(), it.after()))
                                        .thenComparing(it -> !eventOf(it).equals(oldStep.event())));
        if (match.isPresent()
                && oldStep.event() instanceof ActionStep before
                && eventOf(match.get()) instanceof ActionStep after
                && before.sentPackets().size() == after.sentPackets().size()) {
            for (int i = 0; i < before.sentPackets().size(); i++) {
                if (!after.sentPackets().contains(before.sentPackets().get(i))) {
                    replacedPackets.put(before.sentPackets().get(i), after.sentPackets().get(i));
                }
            }
        }
        return match;
    }

    private boolean corresponds(TraceStep oldStep, Transition transition) {
        var event = eventOf(transition);
        return switch (oldStep.event()) {
            case ActionStep before when event instanceof ActionStep after ->
                    hasSameInput(before, after)
                            && (before.actionName().equals(after.actionName())
                                    || mayBeRenamed(before.actionName(), after.actionName())
                                            && hasSameEffect(oldStep, transition));
            case TraceEvent.PacketDrop before when event instanceof TraceEvent.PacketDrop after ->
                    isSamePacket(before.packet(), after.packet());
            case TraceEvent.EnvironmentEvent before
                    when event instanceof TraceEvent.EnvironmentEvent after ->
                    before.eventKind().equals(after.eventKind())
                            && distance.ofFields(before.details(), after.details()) == 0;
            default -> false;
        };
    }

    private boolean hasSameInput(ActionStep before, ActionStep after) {
        var oldPacket = before.receivedPacket();
        var packet = after.receivedPacket();
        return before.hostName().map(distance::newName).equals(after.hostName())
                && distance.ofFields(before.parameters(), after.parameters()) == 0
                && (oldPacket.isPresent() && packet.isPresent()
                        ? isSamePacket(oldPacket.get(), packet.get())
                        : oldPacket.equals(packet));
    }

    private boolean hasSameEffect(TraceStep oldStep, Transition transition) {
        return distance.ofVariables(oldStep.stateAfter(), snapshotOf(transition.after())) == 0;
    }

    private boolean mayBeRenamed(String oldName, String newName) {
        return !newActionNames.contains(oldName) && !oldActionNames.contains(newName);
    }

    private boolean isSamePacket(ValueTree oldPacket, ValueTree packet) {
        return replacedPackets.containsEntry(oldPacket, packet)
                || distance.ofValues(oldPacket, packet) == 0;
    }

    /// Explains why [#match] found no step, with the model's own reason if there is one.
    public String disabledReason(TraceEvent event, GlobalState state, List<Disabled> disabled) {
        if (!(event instanceof ActionStep step)) {
            return "the step is disabled in the edited model";
        }
        if (!newActionNames.contains(step.actionName())) {
            return "the action no longer exists";
        }
        var host = step.hostName().map(distance::newName);
        if (host.isPresent() && !hostNames(instance).contains(host.get())) {
            return "the host no longer exists";
        }
        if (step.receivedPacket().isPresent()
                && state.network().stream().noneMatch(packet -> mayReceive(step, packet))) {
            return "its packet is not in the network";
        }
        var reasons =
                disabled.stream()
                        .filter(it -> it.host().map(Object::toString).equals(host))
                        .filter(it -> isCallOf(step, it))
                        .filter(it ->
                                it.packet().stream().allMatch(packet -> mayReceive(step, packet)))
                        .map(Disabled::reason)
                        .distinct()
                        .collect(Collectors.joining("; "));
        return reasons.isEmpty() ? "the action's parameters have changed" : reasons;
    }

    private boolean isCallOf(ActionStep step, Disabled disabled) {
        return TraceEvent.of(new Step.Shared(disabled.action()), instance)
                        instanceof ActionStep call
                && call.actionName().equals(step.actionName())
                && distance.ofFields(step.parameters(), call.parameters()) == 0;
    }

    private boolean mayReceive(ActionStep step, Packet<?> packet) {
        return step.receivedPacket().stream()
                .allMatch(it -> isSamePacket(it, ValueTrees.of(packet)));
    }

    private TraceEvent eventOf(Transition transition) {
        return TraceEvent.of(transition.step(), instance);
    }

    private StateSnapshot snapshotOf(GlobalState state) {
        return StateSnapshot.of(state, instance.setup().network());
    }
}
