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
    private final Cells cells;
    private final RowMoves moves;
    private final Instance instance;
    private final int[][] receiveActions;

    /// @param tick the clock value that the actions read, or [Ticks#ANY]
    Deliveries(Tables tables, Cells cells, int tick) {
        this.tables = tables;
        this.cells = cells;
        moves = new RowMoves(tables, cells);
        instance = tables.instance();
        receiveActions = ActionsByHost.of(instance, Receive.class, tick);
    }

    /// True when some action of this host receives anything.
    boolean mayHappen(int host) {
        return receiveActions[host].length > 0;
    }

    /// Adds the transitions for a channel content and a receiver state.
    void add(Row.Builder row, Channel channel, int state, int content) {
        assert Thread.holdsLock(tables);
        var network = instance.setup().network();
        var packets = channel.content(content);
        int deliverable = network.ordered() ? 1 : packets.length();
        for (int place = 0; place < deliverable; place++) {
            if (place == 0 || packets.get(place) != packets.get(place - 1)) {
                deliver(row, channel, state, content, place);
            }
        }
        if (includeLosses()) {
            drop(row, channel, content);
        }
    }

    private void deliver(Row.Builder row, Channel channel, int state, int content, int place) {
        int message = channel.content(content).get(place);
        boolean consumes = instance.setup().network().consumes();
        int rest = consumes ? channel.without(content, place) : -1;
        long change = consumes ? channel.word(rest) - channel.word(content) : 0;
        receive(row, channel, message, new From(state, rest, -1, change));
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
        var self = tables.states(host).value(from.state());
        long read = (long) channel.slot() << 32 | message;
        for (int action : receiveActions[host]) {
            if (accepts(action, packet.message())) {
                var key = new LocalCell.Key(action, host, from.state(), read);
                moves.add(row, from, cells.reached(key, self, packet));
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

    /// True when some action of this host receives the message.
    boolean receives(int host, Message message) {
        return IntStream.of(receiveActions[host]).anyMatch(action -> accepts(action, message));
    }

    private boolean accepts(int action, Message message) {
        return instance.actions().get(action).type().message().orElseThrow().isInstance(message);
    }

    private void drop(Row.Builder row, Channel channel, int content) {
        var packets = channel.content(content);
        boolean ordered = instance.setup().network().ordered();
        for (int place = 0; place < packets.length(); place++) {
            if (EnvironmentRows.isDistinct(packets, place, instance.setup().network())) {
                int rest = channel.without(content, place);
                var packet = channel.packet(packets.get(place));
                var lost = new Step.Drop(packet, ordered ? place : 0);
                row.add(
                        Row.Target.of(-1, rest, -1),
                        channel.word(rest) - channel.word(content),
                        new Event(cells.nextEvent(), -1, lost));
            }
        }
    }

    /// The actions of a host that receive a packet.
    List<BoundAction> receiving(int host) {
        return IntStream.of(receiveActions[host]).mapToObj(instance.actions()::get).toList();
    }
}
