package dev.ironwright.explorer.analysis;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.environment.Conditions;
import dev.ironwright.explorer.environment.Ticks;
import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.rows.LocalCell;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.tables.InboxActions;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.model.ActionType;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Explains why actions are disabled in a state, such as a failed guard, a missing packet or a
/// crashed host.
public final class Explanations {

    private final Tables tables;

    public Explanations(Tables tables) {
        this.tables = tables;
    }

    /// Returns every action that is disabled in this state, with the reason.
    public List<Disabled> disabled(int[] state) {
        var disabledActions = new ArrayList<Disabled>();
        synchronized (tables) {
            var rows = new Row[tables.rowsAtMost()];
            int rowCount = tables.rowsOf(state, rows);
            Arrays.stream(rows, 0, rowCount)
                    .flatMap(row -> Arrays.stream(row.skipped))
                    .forEach(cell -> disabledActions.add(skipped(cell)));
            Arrays.stream(rows, 0, rowCount).forEach(row -> addBlocked(row, disabledActions));
            for (int host = 0; host < tables.hosts(); host++) {
                if (isUp(state, host)) {
                    addMissingPacket(state, host, disabledActions);
                    addMissingPartner(state, host, disabledActions);
                } else {
                    addCrashed(host, disabledActions);
                }
            }
        }
        return List.copyOf(disabledActions);
    }

    /// Adds each action that is disabled because every one of its outcomes would exceed a
    /// channel's capacity.
    private static void addBlocked(Row row, List<Disabled> into) {
        for (var stepResult : row.cells) {
            if (!stepResult.moves().isEmpty()
                    && stepResult.moves().stream()
                            .allMatch(move -> row.blocked.contains(move.event()))
                    && stepResult.moves().getFirst().event().step() instanceof Step.Taken step) {
                into.add(
                        new Disabled(
                                Optional.of(step.host()),
                                step.action(),
                                step.received(),
                                "a channel that it sends on is full"));
            }
        }
    }

    private boolean isUp(int[] state, int host) {
        return conditions(state).stream().allMatch(current -> current.isUp(host));
    }

    private Optional<Conditions> conditions(int[] state) {
        return tables.hasEnvironment()
                ? Optional.of(tables.environments().at(state[tables.environmentSlot()]))
                : Optional.empty();
    }

    /// Adds all actions of a crashed host as disabled. An action that reads the clock is
    /// listed once, not once per tick.
    private void addCrashed(int host, List<Disabled> into) {
        var instance = tables.instance();
        var listedActionTypes = new HashSet<ActionType>();
        for (var bound : instance.actions()) {
            boolean duplicate =
                    Ticks.of(bound) != Ticks.ANY && !listedActionTypes.add(bound.type());
            if (InboxActions.appliesTo(bound, instance, host) && !duplicate) {
                var name = Optional.of(instance.hosts().get(host));
                var reason = "the host has crashed and not restarted";
                into.add(new Disabled(name, bound.action(), Optional.empty(), reason));
            }
        }
    }

    private Disabled skipped(LocalCell stepResult) {
        int host = stepResult.key().host();
        return new Disabled(
                host < 0 ? Optional.empty() : Optional.of(tables.instance().hosts().get(host)),
                stepResult.action().action(),
                stepResult.read() instanceof Packet<?> packet
                        ? Optional.of(packet)
                        : Optional.empty(),
                stepResult.read() instanceof At<?>(var partnerHost, var _)
                        ? "with %s: %s".formatted(partnerHost, tables.reason(stepResult.reason()))
                        : tables.reason(stepResult.reason()));
    }

    private void addMissingPacket(int[] state, int host, List<Disabled> into) {
        for (var action : tables.rowTable().receiving(host)) {
            if (conditions(state).stream().anyMatch(c -> !c.acts(host, Ticks.of(action)))) {
                continue;
            }
            var message = action.type().message().orElseThrow();
            if (deliverable(state, host).noneMatch(p -> message.isInstance(p.message()))) {
                into.add(
                        new Disabled(
                                Optional.of(tables.instance().hosts().get(host)),
                                action.action(),
                                Optional.empty(),
                                missingPacketReason(state, host, message)
                                        .formatted(message.getSimpleName())));
            }
        }
    }

    private void addMissingPartner(int[] state, int host, List<Disabled> into) {
        var instance = tables.instance();
        for (var action : instance.actions()) {
            if (action.action() instanceof PairAction<?, ?>
                    && InboxActions.appliesTo(action, instance, host)
                    && conditions(state).stream().allMatch(c -> c.acts(host, Ticks.of(action)))) {
                var kind = action.type().other().orElseThrow();
                var partners =
                        IntStream.range(0, tables.hosts())
                                .filter(partnerHost -> partnerHost != host)
                                .filter(partnerHost ->
                                        kind.isAssignableFrom(instance.role(partnerHost).state()))
                                .toArray();
                if (Arrays.stream(partners)
                        .noneMatch(partnerHost -> canActTogether(state, host, partnerHost))) {
                    into.add(
                            new Disabled(
                                    Optional.of(instance.hosts().get(host)),
                                    action.action(),
                                    Optional.empty(),
                                    partners.length == 0
                                            ? "there is no other host to act with"
                                            : "every other host is down or behind a partition"));
                }
            }
        }
    }

    private boolean canActTogether(int[] state, int host, int partnerHost) {
        return conditions(state).stream()
                .allMatch(current ->
                        current.isUp(partnerHost)
                                && current.connects(partnerHost, host)
                                && current.connects(host, partnerHost));
    }

    private String missingPacketReason(int[] state, int host, Class<?> message) {
        var waitingPackets =
                channelsTo(host)
                        .filter(channel ->
                                channel.packets(state[channel.slot()]).stream()
                                        .anyMatch(p -> message.isInstance(p.message())))
                        .toList();
        if (waitingPackets.isEmpty()) {
            return "there is no %s to receive";
        }
        return waitingPackets.stream().noneMatch(channel -> connects(state, channel))
                ? "a %s is in flight, but a partition blocks it"
                : "a %s is in flight, but another packet is ahead of it";
    }

    private boolean connects(int[] state, Channel channel) {
        return conditions(state).stream()
                .allMatch(current -> current.connects(channel.from(), channel.to()));
    }

    private Stream<Channel> channelsTo(int host) {
        return Arrays.stream(tables.channels()).filter(channel -> channel.to() == host);
    }

    /// Returns the packets that a host could receive next.
    private Stream<Packet<?>> deliverable(int[] state, int host) {
        boolean ordered = tables.instance().setup().network().ordered();
        return channelsTo(host)
                .filter(channel -> connects(state, channel))
                .map(channel -> channel.packets(state[channel.slot()]))
                .flatMap(queue -> ordered ? queue.stream().limit(1) : queue.stream());
    }
}
