package dev.ironwright.explorer.symbolic;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;

import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.search.ClaimQuery.Input;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Packet;

import java.util.ArrayList;
import java.util.List;

/// Maps the labels of one level to the inputs that a claim reads from it.
///
/// Labels that agree in those inputs yield the same *views*. A label yields one view, or one for
/// each combination of the packets that the claim quantifies over.
final class LevelProjection {
    private final Tables transitionTables;
    private final DiagramLevel level;
    private final List<Input> claimInputs;
    private final List<Input.EachPacket> packetParameters;
    private final List<Channel> outgoingChannels;
    private final int[] beforeVector;
    private final int[] afterVector;

    /// The id of each label's list of views, plus 1.
    private final IntList viewListOfLabel = new IntList();

    private final IntSequenceInterner viewLists = new IntSequenceInterner();

    /// Numbers sequences of keys, one element at a time.
    private final PairMap keyIds = new PairMap();

    private final IntList viewOfKey = new IntList();
    private final IntList viewListOfKey = new IntList();
    private final List<ViewWitness> viewWitnesses = new ArrayList<>();

    /// A label and packets that yield a view.
    private record ViewWitness(int label, List<Packet<?>> packets) {}

    /// @param claimInputs the inputs that depend on this level
    LevelProjection(Tables transitionTables, DiagramLevel level, List<Input> claimInputs) {
        this.transitionTables = transitionTables;
        this.level = level;
        this.claimInputs =
                claimInputs.stream().filter(it -> !(it instanceof Input.EachPacket)).toList();
        packetParameters =
                ImmutableList.copyOf(Iterables.filter(claimInputs, Input.EachPacket.class));
        outgoingChannels =
                level.slots()
                        .filter(slot -> slot >= transitionTables.firstChannelSlot())
                        .mapToObj(transitionTables::channelAt)
                        .toList();
        beforeVector = new int[transitionTables.width()];
        afterVector = new int[transitionTables.width()];
    }

    int levelIndex() {
        return level.index();
    }

    /// Returns true if no label so far yields a view.
    boolean hasNoViews() {
        synchronized (transitionTables) {
            return packetParameters.stream()
                    .anyMatch(parameter ->
                            outgoingChannels.stream()
                                    .noneMatch(it -> it.carries(parameter.messageType())));
        }
    }

    /// Returns the views of a label. The array must not be modified.
    int[] viewIdsOf(int label) {
        int viewListId = viewListOfLabel.getOrZero(label) - 1;
        if (viewListId < 0) {
            viewListId = computeViewList(label);
            viewListOfLabel.set(label, viewListId + 1);
        }
        return viewLists.get(viewListId);
    }

    private int computeViewList(int label) {
        level.writeToState(level.sourceOf(label), beforeVector);
        level.writeToState(level.targetOf(label), afterVector);
        int inputKey = 0;
        for (var input : claimInputs) {
            inputKey = appendInputToKey(inputKey, input);
        }
        int keyWithChannels = inputKey;
        for (int i = 0; !packetParameters.isEmpty() && i < outgoingChannels.size(); i++) {
            keyWithChannels =
                    extendKey(keyWithChannels, afterVector[outgoingChannels.get(i).slot()]);
        }
        if (viewListOfKey.getOrZero(keyWithChannels) == 0) {
            var viewIds = new IntList();
            addViews(label, inputKey, new ArrayList<>(), viewIds);
            viewListOfKey.set(keyWithChannels, viewLists.intern(viewIds.toArray()) + 1);
        }
        return viewListOfKey.get(keyWithChannels) - 1;
    }

    private int appendInputToKey(int inputKey, Input input) {
        return switch (input) {
            case Input.SlotValue(int slot, boolean readsStateBefore, var keyOf) ->
                    extendKey(
                            inputKey,
                            keyOf.applyAsInt(
                                    (readsStateBefore ? beforeVector : afterVector)[slot]));
            case Input.SlotUnchanged(int slot) ->
                    extendKey(inputKey, isSlotUnchanged(slot) ? 1 : 0);
            case Input.AllPackets(var reader, boolean readsStateBefore) -> {
                int extendedKey = inputKey;
                for (var channel : outgoingChannels) {
                    int channelContentId =
                            (readsStateBefore ? beforeVector : afterVector)[channel.slot()];
                    if (reader.readsChannel(channel)) {
                        extendedKey =
                                extendKey(
                                        extendedKey,
                                        channelContentId == 0
                                                ? 0
                                                : reader.filteredContentId(
                                                        channel, channelContentId));
                    }
                }
                yield extendedKey;
            }
            case Input.EachPacket _ -> inputKey;
        };
    }

    private boolean isSlotUnchanged(int slot) {
        return beforeVector[slot] == afterVector[slot]
                || transitionTables
                        .value(slot, beforeVector[slot])
                        .equals(transitionTables.value(slot, afterVector[slot]));
    }

    /// Tries every assignment of in-flight packets to the claim's packet parameters that
    /// `chosenPackets` has not yet filled. Adds one id per assignment to `viewIds`.
    /// Assignments that give the claim the same inputs get the same id.
    private void addViews(int label, int inputKey, List<Packet<?>> chosenPackets, IntList viewIds) {
        if (chosenPackets.size() == packetParameters.size()) {
            if (viewOfKey.getOrZero(inputKey) == 0) {
                viewWitnesses.add(new ViewWitness(label, List.copyOf(chosenPackets)));
                viewOfKey.set(inputKey, viewWitnesses.size());
            }
            viewIds.add(viewOfKey.get(inputKey) - 1);
            return;
        }
        var messageType = packetParameters.get(chosenPackets.size()).messageType();
        for (var channel : outgoingChannels) {
            for (int messageId :
                    channel.content(afterVector[channel.slot()]).stream().distinct().toArray()) {
                if (messageType.isInstance(channel.packet(messageId).message())) {
                    chosenPackets.add(channel.packet(messageId));
                    addViews(
                            label,
                            extendKey(extendKey(inputKey, channel.to()), messageId),
                            chosenPackets,
                            viewIds);
                    chosenPackets.removeLast();
                }
            }
        }
    }

    private int extendKey(int prefixKey, int keyElement) {
        int extendedKey = keyIds.get(prefixKey, keyElement);
        if (extendedKey == PairMap.ABSENT) {
            extendedKey = keyIds.size() + 1;
            keyIds.put(prefixKey, keyElement, extendedKey);
        }
        return extendedKey;
    }

    /// Writes a part of a step that yields a view to the arguments of a claim.
    void loadArguments(int viewId, int[] stateBefore, int[] stateAfter, List<Packet<?>> packets) {
        var witness = viewWitnesses.get(viewId);
        level.writeToState(level.sourceOf(witness.label), stateBefore);
        level.writeToState(level.targetOf(witness.label), stateAfter);
        for (int i = 0; i < packetParameters.size(); i++) {
            int parameterIndex = packetParameters.get(i).packetArgumentIndex();
            while (packets.size() <= parameterIndex) {
                packets.add(witness.packets.get(i));
            }
            packets.set(parameterIndex, witness.packets.get(i));
        }
    }
}
