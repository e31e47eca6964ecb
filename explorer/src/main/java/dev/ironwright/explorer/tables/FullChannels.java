package dev.ironwright.explorer.tables;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.rows.RowSource;

import java.util.BitSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Blocks the transitions that would fill a channel beyond its capacity.
record FullChannels(Tables tables, int capacity) {

    /// Returns a source whose rows also depend on the outgoing channels of the acting host.
    RowSource restrict(RowSource source) {
        var inputSlots = IntStream.range(0, source.slots()).map(source::slot);
        var outgoing =
                Stream.of(tables.channels())
                        .filter(channel -> channel.from() == source.host())
                        .mapToInt(Channel::slot);
        return new RowSource(
                IntStream.concat(inputSlots, outgoing).toArray(),
                state -> {
                    var row = source.row(state);
                    return row == null ? null : restrict(row, state);
                });
    }

    /// Returns the row without the transitions that are blocked in this state.
    Row restrict(Row row, int[] state) {
        var blockedTransitions = new BitSet(0);
        for (int transitionIndex = 0; transitionIndex < row.size(); transitionIndex++) {
            if (overflows(row, transitionIndex, state)) {
                blockedTransitions.set(transitionIndex);
            }
        }
        return blockedTransitions.isEmpty() ? row : row.blocking(blockedTransitions);
    }

    private boolean overflows(Row row, int transition, int[] state) {
        return switch (row.event(transition).step()) {
            case Step.Duplicate _ ->
                    tables.channelAt(row.channel).length(state[row.channel]) >= capacity;
            case Step.Taken taken -> sendsTooMany(row, row.start[transition], taken, state);
            case Step.Shared _, Step.Environmental _ -> false;
        };
    }

    private boolean sendsTooMany(Row row, int start, Step.Taken step, int[] state) {
        for (int i = 0; i < row.code[start + Row.SENDS]; i++) {
            int slot = row.code[start + Row.SENDS + 1 + 2 * i];
            var channel = tables.channelAt(slot);
            var destination = tables.instance().hosts().get(channel.to());
            // A host that receives from itself makes room before it sends.
            int packets = channel.length(state[slot]) - (slot == row.channel ? 1 : 0);
            for (var packet : step.sent()) {
                packets += packet.destination().equals(destination) ? 1 : 0;
            }
            if (packets > capacity) {
                return true;
            }
        }
        return false;
    }
}
