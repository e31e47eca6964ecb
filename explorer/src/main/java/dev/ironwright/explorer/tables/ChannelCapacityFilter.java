package dev.ironwright.explorer.tables;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.rows.RowSource;

import java.util.BitSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Blocks the transitions that would fill a channel beyond its capacity.
record ChannelCapacityFilter(Tables transitionTables, int capacity) {

    /// Returns a source whose rows also depend on the outgoing channels of the acting host.
    RowSource blockOverflows(RowSource rowSource) {
        var inputSlots = IntStream.range(0, rowSource.slots()).map(rowSource::slot);
        var outgoingSlots =
                Stream.of(transitionTables.channels())
                        .filter(channel -> channel.from() == rowSource.host())
                        .mapToInt(Channel::slot);
        return new RowSource(
                IntStream.concat(inputSlots, outgoingSlots).toArray(),
                state -> {
                    var transitionRow = rowSource.row(state);
                    return transitionRow == null ? null : blockOverflows(transitionRow, state);
                });
    }

    /// Returns the row without the transitions that are blocked in this state.
    Row blockOverflows(Row transitionRow, int[] state) {
        var blockedTransitions = new BitSet(0);
        for (int transitionIndex = 0; transitionIndex < transitionRow.size(); transitionIndex++) {
            if (overflowsChannel(transitionRow, transitionIndex, state)) {
                blockedTransitions.set(transitionIndex);
            }
        }
        return blockedTransitions.isEmpty()
                ? transitionRow
                : transitionRow.blocking(blockedTransitions);
    }

    private boolean overflowsChannel(Row transitionRow, int transitionIndex, int[] state) {
        return switch (transitionRow.event(transitionIndex).step()) {
            case Step.Duplicate _ ->
                    transitionTables
                                    .channelAt(transitionRow.channel)
                                    .length(state[transitionRow.channel])
                            >= capacity;
            case Step.Taken actionStep ->
                    sendsExceedCapacity(
                            transitionRow, transitionRow.start[transitionIndex], actionStep, state);
            case Step.Shared _, Step.Environmental _ -> false;
        };
    }

    private boolean sendsExceedCapacity(
            Row transitionRow, int transitionOffset, Step.Taken step, int[] state) {
        for (int i = 0; i < transitionRow.code[transitionOffset + Row.SENDS]; i++) {
            int channelSlot = transitionRow.code[transitionOffset + Row.SENDS + 1 + 2 * i];
            var channel = transitionTables.channelAt(channelSlot);
            var destination = transitionTables.instance().hosts().get(channel.to());
            // A host that receives from itself makes room before it sends.
            int packetCount =
                    channel.lengthWithoutMarkers(state[channelSlot])
                            - (channelSlot == transitionRow.channel ? 1 : 0);
            for (var packet : step.sent()) {
                packetCount += packet.destination().equals(destination) ? 1 : 0;
            }
            if (packetCount > capacity && !transitionTables.isClosed(channel, state)) {
                return true;
            }
        }
        return false;
    }
}
