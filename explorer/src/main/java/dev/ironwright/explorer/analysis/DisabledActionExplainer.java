package dev.ironwright.explorer.analysis;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.environment.ActionTicks;
import dev.ironwright.explorer.environment.Conditions;
import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.rows.LocalCell;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.tables.InboxActions;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Instance.BoundAction;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Explains why actions are disabled in a state, such as a failed guard, a missing packet or a
/// crashed host.
public final class DisabledActionExplainer {

    private final Tables transitionTables;

    public DisabledActionExplainer(Tables transitionTables) {
        this.transitionTables = transitionTables;
    }

    /// Returns every action that is disabled in this state, with the reason.
    public List<Disabled> disabledActions(int[] state) {
        var disabledActions = new ArrayList<Disabled>();
        synchronized (transitionTables) {
            var transitionRows = new Row[transitionTables.rowsAtMost()];
            int transitionRowCount = transitionTables.rowsOf(state, transitionRows);
            Arrays.stream(transitionRows, 0, transitionRowCount)
                    .flatMap(transitionRow -> Arrays.stream(transitionRow.skipped))
                    .forEach(actionResult -> disabledActions.add(toDisabledAction(actionResult)));
            Arrays.stream(transitionRows, 0, transitionRowCount)
                    .forEach(transitionRow ->
                            addBlockedByFullChannel(transitionRow, disabledActions));
            for (int hostIndex = 0; hostIndex < transitionTables.hosts(); hostIndex++) {
                if (isHostUp(state, hostIndex)) {
                    addActionsLackingPacket(state, hostIndex, disabledActions);
                    addActionsLackingPartner(state, hostIndex, disabledActions);
                } else {
                    addCrashedHostActions(state, hostIndex, disabledActions);
                }
            }
        }
        return List.copyOf(disabledActions);
    }

    /// Adds each action that is disabled because every one of its outcomes would exceed a
    /// channel's capacity.
    private static void addBlockedByFullChannel(Row transitionRow, List<Disabled> disabledActions) {
        for (var actionResult : transitionRow.cells) {
            if (!actionResult.moves().isEmpty()
                    && actionResult.moves().stream()
                            .allMatch(transition ->
                                    transitionRow.blocked.contains(transition.event()))
                    && actionResult.moves().getFirst().event().step() instanceof Step.Taken step) {
                disabledActions.add(
                        new Disabled(
                                Optional.of(step.host()),
                                step.action(),
                                step.received(),
                                "a channel that it sends on is full"));
            }
        }
    }

    private boolean isHostUp(int[] state, int hostIndex) {
        return environmentConditions(state).stream()
                .allMatch(conditions -> conditions.isUp(hostIndex));
    }

    private Optional<Conditions> environmentConditions(int[] state) {
        return transitionTables.hasEnvironment()
                ? Optional.of(
                        transitionTables
                                .environments()
                                .at(state[transitionTables.environmentSlot()]))
                : Optional.empty();
    }

    /// Adds all actions of a crashed host to `disabledActions`. An action that takes the clock
    /// value as a parameter is added only once, not once for each clock value.
    private void addCrashedHostActions(int[] state, int hostIndex, List<Disabled> disabledActions) {
        var instance = transitionTables.instance();
        var listedActionTypes = new HashSet<ActionType>();
        for (var boundAction : instance.actions()) {
            boolean isAlreadyListed =
                    ActionTicks.requiredTickOf(boundAction) != ActionTicks.ANY_TICK
                            && !listedActionTypes.add(boundAction.type());
            if (InboxActions.appliesTo(boundAction, instance, hostIndex) && !isAlreadyListed) {
                var hostId = Optional.of(instance.hosts().get(hostIndex));
                var reason = "the host has crashed and not restarted";
                disabledActions.add(
                        new Disabled(
                                hostId, actionIn(state, boundAction), Optional.empty(), reason));
            }
        }
    }

    /// Returns the action with the shared variables of the state, if it has them as a component.
    private Action<?> actionIn(int[] state, BoundAction action) {
        return action.type().hasSharedComponent()
                ? action.type()
                        .withShared(
                                action.action(),
                                transitionTables.shared(state[transitionTables.sharedSlot()]))
                : action.action();
    }

    private Disabled toDisabledAction(LocalCell actionResult) {
        int hostIndex = actionResult.key().host();
        return new Disabled(
                hostIndex < 0
                        ? Optional.empty()
                        : Optional.of(transitionTables.instance().hosts().get(hostIndex)),
                actionResult.action().action(),
                actionResult.read() instanceof Packet<?> packet
                        ? Optional.of(packet)
                        : Optional.empty(),
                actionResult.read() instanceof At<?>(var partnerHost, var _)
                        ? "with %s: %s"
                                .formatted(
                                        partnerHost, transitionTables.reason(actionResult.reason()))
                        : transitionTables.reason(actionResult.reason()));
    }

    private void addActionsLackingPacket(
            int[] state, int hostIndex, List<Disabled> disabledActions) {
        for (var action : transitionTables.rowTable().receiving(hostIndex)) {
            if (environmentConditions(state).stream()
                    .anyMatch(c -> !c.acts(hostIndex, ActionTicks.requiredTickOf(action)))) {
                continue;
            }
            var messageType = action.type().message().orElseThrow();
            if (deliverablePackets(state, hostIndex)
                    .noneMatch(p -> messageType.isInstance(p.message()))) {
                disabledActions.add(
                        new Disabled(
                                Optional.of(transitionTables.instance().hosts().get(hostIndex)),
                                actionIn(state, action),
                                Optional.empty(),
                                missingPacketReason(state, hostIndex, messageType)
                                        .formatted(messageType.getSimpleName())));
            }
        }
    }

    private void addActionsLackingPartner(
            int[] state, int hostIndex, List<Disabled> disabledActions) {
        var instance = transitionTables.instance();
        for (var action : instance.actions()) {
            if (action.action() instanceof PairAction<?, ?>
                    && InboxActions.appliesTo(action, instance, hostIndex)
                    && environmentConditions(state).stream()
                            .allMatch(c -> c.acts(hostIndex, ActionTicks.requiredTickOf(action)))) {
                var partnerStateType = action.type().other().orElseThrow();
                var partnerHostIndexes =
                        IntStream.range(0, transitionTables.hosts())
                                .filter(partnerHost -> partnerHost != hostIndex)
                                .filter(partnerHost ->
                                        partnerStateType.isAssignableFrom(
                                                instance.role(partnerHost).state()))
                                .toArray();
                if (Arrays.stream(partnerHostIndexes)
                        .noneMatch(partnerHost -> canActTogether(state, hostIndex, partnerHost))) {
                    disabledActions.add(
                            new Disabled(
                                    Optional.of(instance.hosts().get(hostIndex)),
                                    action.action(),
                                    Optional.empty(),
                                    partnerHostIndexes.length == 0
                                            ? "there is no other host to act with"
                                            : "every other host is down or behind a partition"));
                }
            }
        }
    }

    private boolean canActTogether(int[] state, int hostIndex, int partnerHost) {
        return environmentConditions(state).stream()
                .allMatch(conditions ->
                        conditions.isUp(partnerHost)
                                && conditions.connects(partnerHost, hostIndex)
                                && conditions.connects(hostIndex, partnerHost));
    }

    private String missingPacketReason(int[] state, int hostIndex, Class<?> messageType) {
        var channelsWithPacket =
                incomingChannels(hostIndex)
                        .filter(channel ->
                                channel.packets(state[channel.slot()]).stream()
                                        .anyMatch(p -> messageType.isInstance(p.message())))
                        .toList();
        if (channelsWithPacket.isEmpty()) {
            return "there is no %s to receive";
        }
        if (channelsWithPacket.stream().anyMatch(channel -> awaitsClose(state, channel))) {
            return "a %s is in flight, but the host must first close its end of the connection";
        }
        return channelsWithPacket.stream().noneMatch(channel -> isChannelConnected(state, channel))
                ? "a %s is in flight, but a partition blocks it"
                : "a %s is in flight, but another packet is ahead of it";
    }

    private boolean isChannelConnected(int[] state, Channel channel) {
        return environmentConditions(state).stream()
                .allMatch(conditions -> conditions.connects(channel.from(), channel.to()));
    }

    private boolean awaitsClose(int[] state, Channel channel) {
        return environmentConditions(state).stream()
                .anyMatch(conditions -> channel.awaitsClose(state[channel.slot()], conditions));
    }

    private Stream<Channel> incomingChannels(int hostIndex) {
        return Arrays.stream(transitionTables.channels())
                .filter(channel -> channel.to() == hostIndex);
    }

    /// Returns the packets that a host could receive next.
    private Stream<Packet<?>> deliverablePackets(int[] state, int hostIndex) {
        boolean isNetworkOrdered = transitionTables.instance().setup().network().ordered();
        return incomingChannels(hostIndex)
                .filter(channel ->
                        isChannelConnected(state, channel) && !awaitsClose(state, channel))
                .map(channel -> channel.packets(state[channel.slot()]))
                .flatMap(channelPackets ->
                        isNetworkOrdered
                                ? channelPackets.stream().limit(1)
                                : channelPackets.stream());
    }
}
