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
    static final int[] UNREAD_LEVEL_INPUTS = {0};

    private final Tables transitionTables;
    private final DiagramLevels levels;
    private final RowSource source;
    private final IntSequenceInterner assignmentTable = new IntSequenceInterner();
    private final IntSequenceInterner inputLists = new IntSequenceInterner();
    private final PairMap joinCache = new PairMap();

    /// The slots read, and the list of inputs of each value plus 1, by level.
    private final Map<Integer, int[]> readSlotsByLevel = new HashMap<>();

    private final @Nullable IntList[] inputListCaches;

    /// One channel content for each slot and inbox view.
    private final PairMap contentIdByInboxView = new PairMap();

    private final int[] scratchState;

    /// @param scratchState a buffer for a state vector
    StepInputs(
            Tables transitionTables, DiagramLevels levels, RowSource source, int[] scratchState) {
        this.transitionTables = transitionTables;
        this.levels = levels;
        this.source = source;
        this.scratchState = scratchState;
        inputListCaches = new IntList[levels.size()];
        IntStream.range(0, source.slots())
                .map(source::slot)
                .distinct()
                .filter(slot -> levels.levelOfSlot(slot) >= 0)
                .boxed()
                .collect(Collectors.groupingBy(levels::levelOfSlot))
                .forEach((level, readSlots) -> {
                    readSlotsByLevel.put(level, Ints.toArray(readSlots));
                    inputListCaches[level] = new IntList();
                });
    }

    boolean readsLevel(int level) {
        return inputListCaches[level] != null;
    }

    /// Returns the inputs that a value yields. The array must not be modified.
    int[] inputIdsOf(int level, int valueLabel) {
        var cachedInputs = inputListCaches[level];
        if (cachedInputs == null) {
            return UNREAD_LEVEL_INPUTS;
        }
        int inputListId = cachedInputs.getOrZero(valueLabel >> 1) - 1;
        if (inputListId < 0) {
            inputListId = inputLists.intern(extractInputs(level, valueLabel));
            cachedInputs.set(valueLabel >> 1, inputListId + 1);
        }
        return inputLists.get(inputListId);
    }

    private int[] extractInputs(int level, int valueLabel) {
        levels.get(level).writeToState(valueLabel, scratchState);
        var slotAssignments = new IntList();
        Channel deliveryChannel = null;
        for (int slot : Objects.requireNonNull(readSlotsByLevel.get(level))) {
            if (source.input() instanceof StepInput.PacketDelivery delivery
                    && delivery.channel().slot() == slot) {
                deliveryChannel = delivery.channel();
            } else if (representativeId(slot, scratchState[slot]) != 0) {
                slotAssignments.add(slot);
                slotAssignments.add(representativeId(slot, scratchState[slot]));
            }
        }
        int nonChannelInputId = assignmentTable.intern(slotAssignments.toArray());
        if (deliveryChannel == null) {
            return new int[] {nonChannelInputId};
        }
        int slot = deliveryChannel.slot();
        return IntStream.of(deliveryChannel.deliverable(scratchState[slot]))
                .map(messageId ->
                        joinInputs(nonChannelInputId, assignmentTable.intern(slot, messageId)))
                .toArray();
    }

    /// Returns one representative id for all channel contents that the action cannot
    /// distinguish, because they differ only in packets that it ignores. Returns `valueId`
    /// unchanged if the state-vector entry `slot` is not a channel, or if the action does not
    /// read its host's inbox.
    private int representativeId(int slot, int valueId) {
        if (valueId == 0
                || slot < transitionTables.firstChannelSlot()
                || !(source.input() instanceof StepInput.ReadsInbox(var _, InboxReader reader))) {
            return valueId;
        }
        int inboxViewId;
        try {
            inboxViewId = reader.filteredContentId(transitionTables.channelAt(slot), valueId);
        } catch (MistakeException _) {
            // The filter fails again when the action is evaluated.
            return valueId;
        }
        if (inboxViewId != 0 && contentIdByInboxView.get(0, inboxViewId) == PairMap.ABSENT) {
            contentIdByInboxView.put(0, inboxViewId, valueId);
        }
        return inboxViewId == 0 ? 0 : contentIdByInboxView.get(0, inboxViewId);
    }

    /// Returns the combination of two inputs that assign different slots.
    int joinInputs(int upperInput, int lowerInput) {
        if (upperInput == 0 || lowerInput == 0) {
            return upperInput + lowerInput;
        }
        int joinedInput = joinCache.get(upperInput, lowerInput);
        if (joinedInput == PairMap.ABSENT) {
            joinedInput =
                    assignmentTable.intern(
                            Ints.concat(
                                    assignmentTable.get(upperInput),
                                    assignmentTable.get(lowerInput)));
            joinCache.put(upperInput, lowerInput, joinedInput);
        }
        return joinedInput;
    }

    /// Returns the id in the last slot that an input assigns.
    int lastAssignedId(int inputId) {
        var slotAssignments = assignmentTable.get(inputId);
        return slotAssignments[slotAssignments.length - 1];
    }

    /// Looks up the transitions for two inputs that together cover all levels.
    ///
    /// @throws MistakeException if the model fails
    @Nullable Row transitionRowFor(int firstInput, int secondInput) {
        for (int i = 0; i < source.slots(); i++) {
            scratchState[source.slot(i)] = 0;
        }
        writeInputToState(firstInput);
        writeInputToState(secondInput);
        if (source.input()
                instanceof StepInput.PacketDelivery(var _, var channel, var deliveryRows)) {
            return source.applies(scratchState)
                    ? deliveryRows.transitionRowFor(
                            transitionTables
                                    .rowTable()
                                    .receiverKeys()
                                    .keyIn(scratchState, channel.to()),
                            scratchState[channel.slot()])
                    : null;
        }
        return source.row(scratchState);
    }

    private void writeInputToState(int inputId) {
        var slotAssignments = assignmentTable.get(inputId);
        for (int i = 0; i < slotAssignments.length; i += 2) {
            scratchState[slotAssignments[i]] = slotAssignments[i + 1];
        }
    }
}
