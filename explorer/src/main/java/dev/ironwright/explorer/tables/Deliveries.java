package dev.ironwright.explorer.tables;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.rows.Event;
import dev.ironwright.explorer.rows.LocalCell;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.tables.RowMoves.From;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Instance.BoundAction;

import java.util.List;
import java.util.stream.IntStream;

/// Builds the transitions for the packets in a channel: their deliveries and, on a lossy
/// network, their losses.
final class Deliveries {

    private final Tables tables;
    private final Cells stepCache;
    private final RowMoves moves;
    private final Instance instance;
    private final int[][] receiveActions;

    /// @param tick the clock value that the actions read, or [Ticks#ANY]
    Deliveries(Tables tables, Cells stepCache, int tick) {
        this.tables = tables;
        this.stepCache = stepCache;
        moves = new RowMoves(tables, stepCache);
        instance = tables.instance();
        receiveActions = ActionsByHost.of(instance, Receive.class, tick);
    }

    /// Returns true if the host has a receive action.
    boolean hasReceiveActions(int host) {
        return receiveActions[host].length > 0;
    }

    /// Adds the transitions for a channel content and a receiver state.
    void add(Row.Builder row, Channel channel, int state, int content) {
        assert Thread.holdsLock(tables);
        var network = instance.setup().network();
        var packets = channel.content(content);
        int deliverable = network.ordered() ? 1 : packets.length();
        for (int index = 0; index < deliverable; index++) {
            if (index == 0 || packets.get(index) != packets.get(index - 1)) {
                deliver(row, channel, state, content, index);
            }
        }
        if (includeLosses()) {
            drop(row, channel, content);
        }
    }

    private void deliver(Row.Builder row, Channel channel, int state, int content, int index) {
        int message = channel.content(content).get(index);
        boolean consumes = instance.setup().network().consumes();
        int remainingContent = consumes ? channel.without(content, index) : -1;
        long change = consumes ? channel.word(remainingContent) - channel.word(content) : 0;
        receive(row, channel, message, new From(state, remainingContent, -1, change));
    }

    /// Adds the transitions that receive one packet, whatever else the channel contains.
    void addPacket(Row.Builder row, Channel channel, int state, int message) {
        assert Thread.holdsLock(tables);
        if (instance.setup().network().consumes()) {
            row.consuming(message);
        }
        receive(row, channel, message, new From(state, -1, -1, 0));
    }

    private void receive(Row.Builder row, Channel channel, int message, From from) {
        int host = channel.to();
        var packet = channel.packet(message);
        var ownState = tables.states(host).value(from.state());
        long inputKey = (long) channel.slot() << 32 | message;
        for (int action : receiveActions[host]) {
            if (accepts(action, packet.message())) {
                var key = new LocalCell.Key(action, host, from.state(), inputKey);
                moves.add(row, from, stepCache.reached(key, ownState, packet));
            }
        }
    }

    /// Returns the indexes of a host's receive actions.
    int[] actions(int host) {
        return receiveActions[host];
    }

    /// Returns true if the row of a channel content also contains the losses of its packets.
    boolean includeLosses() {
        return instance.setup().network().loses() && !tables.hasEnvironment();
    }

    /// Returns true if some action of the host can receive the message.
    boolean receives(int host, Message message) {
        return IntStream.of(receiveActions[host]).anyMatch(action -> accepts(action, message));
    }

    private boolean accepts(int action, Message message) {
        return instance.actions().get(action).type().message().orElseThrow().isInstance(message);
    }

    private void drop(Row.Builder row, Channel channel, int content) {
        var packets = channel.content(content);
        boolean ordered = instance.setup().network().ordered();
        for (int index = 0; index < packets.length(); index++) {
            if (EnvironmentRows.isDistinct(packets, index, instance.setup().network())) {
                int remainingContent = channel.without(content, index);
                var packet = channel.packet(packets.get(index));
                var dropStep = new Step.Drop(packet, ordered ? index : 0);
                row.add(
                        Row.Target.of(-1, remainingContent, -1),
                        channel.word(remainingContent) - channel.word(content),
                        new Event(stepCache.nextEvent(), -1, dropStep));
            }
        }
    }

    /// Returns the receive actions of a host.
    List<BoundAction> receiving(int host) {
        return IntStream.of(receiveActions[host]).mapToObj(instance.actions()::get).toList();
    }
}
