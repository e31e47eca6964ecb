package dev.ironwright.explorer.symbolic;

import com.google.common.primitives.Ints;

import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.rows.RowSource;
import dev.ironwright.explorer.rows.StepInput;
import dev.ironwright.explorer.tables.InboxReader;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.model.MistakeException;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Extracts from the values of each level the part that a [RowSource] reads.
///
/// An *input* assigns ids to some slots; input 0 assigns none. For a delivery, the channel's slot
/// holds one message instead of a content, so a value can yield any number of inputs.
final class StepInputs {
    /// The inputs of a level that is not read.
    @SuppressWarnings("MutablePublicArray")
    static final int[] UNREAD = {0};

    private final Tables tables;
    private final Levels levels;
    private final RowSource source;
    private final Sequences assignments = new Sequences();
    private final Sequences lists = new Sequences();
    private final PairMap joins = new PairMap();

    /// The slots read, and the list of inputs of each value plus 1, by level.
    private final Map<Integer, int[]> slots = new HashMap<>();

    private final @Nullable IntList[] byValue;

    /// One channel content for each slot and inbox view.
    private final PairMap representatives = new PairMap();

    private final int[] state;

    /// @param state a buffer for a state vector
    StepInputs(Tables tables, Levels levels, RowSource source, int[] state) {
        this.tables = tables;
        this.levels = levels;
        this.source = source;
        this.state = state;
        byValue = new IntList[levels.size()];
        IntStream.range(0, source.slots())
                .map(source::slot)
                .distinct()
                .filter(slot -> levels.indexOf(slot) >= 0)
                .boxed()
                .collect(Collectors.groupingBy(levels::indexOf))
                .forEach((level, read) -> {
                    slots.put(level, Ints.toArray(read));
                    byValue[level] = new IntList();
                });
    }

    boolean reads(int level) {
        return byValue[level] != null;
    }

    /// Returns the inputs that a value yields. The array must not be modified.
    int[] of(int level, int value) {
        var cachedInputs = byValue[level];
        if (cachedInputs == null) {
            return UNREAD;
        }
        int list = cachedInputs.getOrZero(value >> 1) - 1;
        if (list < 0) {
            list = lists.id(extract(level, value));
            cachedInputs.set(value >> 1, list + 1);
        }
        return lists.get(list);
    }

    private int[] extract(int level, int value) {
        levels.get(level).load(value, state);
        var slotAssignments = new IntList();
        Channel deliveryChannel = null;
        for (int slot : Objects.requireNonNull(slots.get(level))) {
            if (source.input() instanceof StepInput.Delivery delivery
                    && delivery.channel().slot() == slot) {
                deliveryChannel = delivery.channel();
            } else if (representative(slot, state[slot]) != 0) {
                slotAssignments.add(slot);
                slotAssignments.add(representative(slot, state[slot]));
            }
        }
        int rest = assignments.id(slotAssignments.toArray());
        if (deliveryChannel == null) {
            return new int[] {rest};
        }
        int slot = deliveryChannel.slot();
        return IntStream.of(deliveryChannel.deliverable(state[slot]))
                .map(message -> join(rest, assignments.id(slot, message)))
                .toArray();
    }

    /// Maps channel contents that look the same to an inbox-reading action to one
    /// representative id. Returns `id` unchanged if the slot is not a channel, or if the
    /// action does not read an inbox.
    private int representative(int slot, int id) {
        if (id == 0
                || slot < tables.firstChannelSlot()
                || !(source.input() instanceof StepInput.Inbox(var _, InboxReader reader))) {
            return id;
        }
        int view;
        try {
            view = reader.view(tables.channelAt(slot), id);
        } catch (MistakeException _) {
            // The filter fails again when the action is evaluated.
            return id;
        }
        if (view != 0 && representatives.get(0, view) == PairMap.ABSENT) {
            representatives.put(0, view, id);
        }
        return view == 0 ? 0 : representatives.get(0, view);
    }

    /// Returns the combination of two inputs that assign different slots.
    int join(int upperInput, int lowerInput) {
        if (upperInput == 0 || lowerInput == 0) {
            return upperInput + lowerInput;
        }
        int joinedInput = joins.get(upperInput, lowerInput);
        if (joinedInput == PairMap.ABSENT) {
            joinedInput =
                    assignments.id(
                            Ints.concat(assignments.get(upperInput), assignments.get(lowerInput)));
            joins.put(upperInput, lowerInput, joinedInput);
        }
        return joinedInput;
    }

    /// Returns the id in the last slot that an input assigns.
    int last(int input) {
        var slotAssignments = assignments.get(input);
        return slotAssignments[slotAssignments.length - 1];
    }

    /// Looks up the transitions for two inputs that together cover all levels.
    ///
    /// @throws MistakeException if the model fails
    @Nullable Row row(int firstInput, int secondInput) {
        for (int i = 0; i < source.slots(); i++) {
            state[source.slot(i)] = 0;
        }
        load(firstInput);
        load(secondInput);
        if (source.input() instanceof StepInput.Delivery(var _, var channel, var rows)) {
            return source.applies(state)
                    ? rows.row(state[channel.to()], state[channel.slot()])
                    : null;
        }
        return source.row(state);
    }

    private void load(int input) {
        var slotAssignments = assignments.get(input);
        for (int i = 0; i < slotAssignments.length; i += 2) {
            state[slotAssignments[i]] = slotAssignments[i + 1];
        }
    }
}
