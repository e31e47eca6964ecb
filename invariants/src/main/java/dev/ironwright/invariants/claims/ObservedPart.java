package dev.ironwright.invariants.claims;

import com.google.common.base.Equivalence;
import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.equivalence.StateEquivalence;
import dev.ironwright.explorer.ids.IdSequenceCache;
import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.tables.InboxReader;
import dev.ironwright.explorer.tables.SlotValues;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Ghosts;
import dev.ironwright.protocols.Packet;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/// A part of the state that a claim can quantify over, such as a host or the packets of a
/// channel.
///
/// Its content in a given state is identified by an integer, the *view*. A view consists of
/// the *elements* that the quantifier ranges over. A channel has one element per packet; most
/// other parts have a single element, whose id equals the view.
public sealed interface ObservedPart
        permits ObservedPart.HostState,
                ObservedPart.ChannelPackets,
                ObservedPart.Inbox,
                ObservedPart.AllPackets,
                ObservedPart.AbstractState,
                ObservedPart.GlobalVariables,
                ObservedHostFields,
                ObservedRoleHosts,
                ObservedSlotChange,
                ObservedCollection {

    /// Returns the id of this part's content. Only [ObservedSlotChange] uses `stateBefore`.
    int valueId(int[] stateBefore, int[] stateVector);

    /// Returns true if a view can have any number of elements, rather than exactly one.
    default boolean isMultiValued() {
        return false;
    }

    /// Returns the ids of a view's elements.
    default ImmutableIntArray elementIds(int valueId) {
        return ImmutableIntArray.of(valueId);
    }

    /// Returns the element with this id.
    Object elementValue(int elementId);

    /// Returns true if the view may depend on this slot.
    boolean readsSlot(int slot);

    /// Returns true if the change to this slot is guaranteed to leave the view unchanged.
    default boolean ignoresChange(int slot, int[] stateBefore, int[] stateVector) {
        return !readsSlot(slot);
    }

    /// Returns the values that a component ranges over in this view.
    default List<?> elementValues(int valueId) {
        var elementIds = elementIds(valueId);
        var elementValues = new Object[elementIds.length()];
        for (int i = 0; i < elementValues.length; i++) {
            elementValues[i] = elementValue(elementIds.get(i));
        }
        return Arrays.asList(elementValues);
    }

    /// Returns the value of a single-valued part in a state. Unlike [#valueId], this accepts
    /// temporary ids, and avoids assigning ids to combinations of slots.
    default Object valueInState(int[] stateBefore, int[] stateVector, SlotValues decoder) {
        return elementValue(valueId(stateBefore, stateVector));
    }

    /// Appends ids that identify this part's content in a state.
    default void appendToKey(int[] stateVector, IdSequenceCache.IdSequenceKey keyBuilder) {
        keyBuilder.add(valueId(stateVector, stateVector));
    }

    /// Returns true if the view has no elements.
    default boolean hasNoElements(int valueId) {
        return false;
    }

    /// Returns the elements that are in `laterValueId` but not in `earlierValueId`.
    default ImmutableIntArray addedElementIds(int earlierValueId, int laterValueId) {
        return earlierValueId == laterValueId ? ImmutableIntArray.of() : elementIds(laterValueId);
    }

    /// Returns the underlying slots, or an empty list if field reads are not tracked for this
    /// part.
    default List<SlotRef> underlyingSlots() {
        return List.of();
    }

    /// Returns a list with the value of each single-valued part.
    static List<List<?>> valuesInState(
            List<ObservedPart> observedParts,
            int[] stateBefore,
            int[] stateVector,
            SlotValues decoder) {
        var valuesByPart = new ArrayList<List<?>>(observedParts.size());
        for (var observedPart : observedParts) {
            valuesByPart.add(List.of(observedPart.valueInState(stateBefore, stateVector, decoder)));
        }
        return valuesByPart;
    }

    /// A reference to one slot of the state vector.
    ///
    /// @param isBeforeStep whether it refers to the value before the step
    record SlotRef(int slot, boolean isBeforeStep) {}

    /// The local state of one host.
    record HostState(Tables transitionTables, int hostIndex) implements ObservedPart {

        @Override
        public int valueId(int[] stateBefore, int[] stateVector) {
            return stateVector[hostIndex];
        }

        @Override
        public Object elementValue(int elementId) {
            return hostWithState(transitionTables, hostIndex, elementId);
        }

        @Override
        public Object valueInState(int[] stateBefore, int[] stateVector, SlotValues decoder) {
            return new At<>(
                    transitionTables.hostId(hostIndex),
                    decoder.value(hostIndex, stateVector[hostIndex]));
        }

        @Override
        public boolean readsSlot(int slot) {
            return slot == hostIndex;
        }

        @Override
        public List<SlotRef> underlyingSlots() {
            return List.of(new SlotRef(hostIndex, false));
        }

        static At<?> hostWithState(Tables transitionTables, int hostIndex, int stateId) {
            return new At<>(
                    transitionTables.instance().hosts().get(hostIndex),
                    transitionTables.state(hostIndex, stateId));
        }
    }

    /// The in-flight packets of one message type from one host to another.
    record ChannelPackets(
            InboxReader inboxReader, Channel channel, ChannelDifferences channelDifferences)
            implements ObservedPart {

        ChannelPackets(InboxReader inboxReader, Channel channel) {
            this(inboxReader, channel, new ChannelDifferences());
        }

        @Override
        public int valueId(int[] stateBefore, int[] stateVector) {
            int channelContentId = stateVector[channel.slot()];
            return channelContentId == 0
                    ? 0
                    : inboxReader.filteredContentId(channel, channelContentId);
        }

        /// Returns the ids of all messages of a type that were ever sent on this channel.
        public IntStream everSentMessageIds(Class<?> messageType) {
            return IntStream.range(0, channel.sent())
                    .filter(messageId ->
                            messageType.isInstance(channel.packet(messageId).message()));
        }

        @Override
        public boolean isMultiValued() {
            return true;
        }

        @Override
        public ImmutableIntArray elementIds(int valueId) {
            return inboxReader.distinctMessageIds(valueId);
        }

        @Override
        public Object elementValue(int elementId) {
            return channel.packet(elementId);
        }

        @Override
        public ImmutableIntArray addedElementIds(int earlierValueId, int laterValueId) {
            return earlierValueId == laterValueId
                    ? ImmutableIntArray.of()
                    : channelDifferences.addedPacketIds(earlierValueId, laterValueId, inboxReader);
        }

        @Override
        public boolean ignoresChange(int slot, int[] stateBefore, int[] stateVector) {
            return !readsSlot(slot)
                    || ignoresChange(inboxReader, channel, stateBefore, stateVector);
        }

        static boolean ignoresChange(
                InboxReader inboxReader, Channel channel, int[] stateBefore, int[] stateVector) {
            int slot = channel.slot();
            return inboxReader.filteredContentId(channel, stateBefore[slot])
                    == inboxReader.filteredContentId(channel, stateVector[slot]);
        }

        @Override
        public boolean readsSlot(int slot) {
            return slot == channel.slot();
        }

        @Override
        public boolean hasNoElements(int valueId) {
            return valueId == 0;
        }
    }

    /// The in-flight packets of one message type addressed to one host, as a single value.
    record Inbox(Tables transitionTables, InboxReader inboxReader) implements ObservedPart {

        @Override
        public int valueId(int[] stateBefore, int[] stateVector) {
            return inboxReader.inboxIdIn(stateVector);
        }

        @Override
        public Object elementValue(int elementId) {
            return inboxReader.inboxWithId(elementId);
        }

        @Override
        public boolean ignoresChange(int slot, int[] stateBefore, int[] stateVector) {
            return !readsSlot(slot)
                    || ChannelPackets.ignoresChange(
                            inboxReader,
                            transitionTables.channelAt(slot),
                            stateBefore,
                            stateVector);
        }

        @Override
        public boolean readsSlot(int slot) {
            return slot >= transitionTables.firstChannelSlot()
                    && inboxReader.readsChannel(transitionTables.channelAt(slot));
        }
    }

    /// All in-flight packets of one message type.
    ///
    /// @param includesCopies whether equal packets are listed repeatedly
    record AllPackets(Tables transitionTables, InboxReader inboxReader, boolean includesCopies)
            implements ObservedPart {

        @Override
        public int valueId(int[] stateBefore, int[] stateVector) {
            return inboxReader.inboxIdIn(stateVector);
        }

        @Override
        public Object elementValue(int elementId) {
            return inboxReader.packets(elementId);
        }

        @Override
        public List<?> elementValues(int valueId) {
            return withRequestedCopies(inboxReader.packets(valueId));
        }

        @Override
        public Object valueInState(int[] stateBefore, int[] stateVector, SlotValues decoder) {
            return withRequestedCopies(inboxReader.packets(stateVector));
        }

        @Override
        public void appendToKey(int[] stateVector, IdSequenceCache.IdSequenceKey keyBuilder) {
            inboxReader.appendInboxKey(stateVector, keyBuilder);
        }

        private List<?> withRequestedCopies(List<Packet<?>> allPackets) {
            return includesCopies || !transitionTables.instance().setup().network().consumes()
                    ? allPackets
                    : allPackets.stream()
                            .map(StateEquivalence.STRICT_EQUIVALENCE::wrap)
                            .distinct()
                            .map(Equivalence.Wrapper::get)
                            .toList();
        }

        @Override
        public boolean ignoresChange(int slot, int[] stateBefore, int[] stateVector) {
            return !readsSlot(slot)
                    || ChannelPackets.ignoresChange(
                            inboxReader,
                            transitionTables.channelAt(slot),
                            stateBefore,
                            stateVector);
        }

        @Override
        public boolean readsSlot(int slot) {
            return slot >= transitionTables.firstChannelSlot();
        }
    }

    /// The specification state that a refinement maps the protocol state to.
    record AbstractState(AbstractionFunction abstraction) implements ObservedPart {

        @Override
        public int valueId(int[] stateBefore, int[] stateVector) {
            return abstraction.abstractStateId(stateVector);
        }

        @Override
        public Object elementValue(int elementId) {
            return abstraction.abstractState(elementId);
        }

        @Override
        public Object valueInState(int[] stateBefore, int[] stateVector, SlotValues decoder) {
            return elementValue(abstraction.abstractStateId(stateVector, decoder));
        }

        @Override
        public boolean readsSlot(int slot) {
            return abstraction.readsSlot(slot);
        }
    }

    /// The shared variables, the ghost variables or the environment, as observed by a claim.
    ///
    /// @param slot the index in the state vector; negative for a constant environment
    /// @param type selects one of several ghosts
    record GlobalVariables(Tables transitionTables, int slot, Class<?> type)
            implements ObservedPart {

        public GlobalVariables(Tables transitionTables, int slot) {
            this(transitionTables, slot, Object.class);
        }

        @Override
        public int valueId(int[] stateBefore, int[] stateVector) {
            return slot < 0 ? 0 : stateVector[slot];
        }

        @Override
        public Object elementValue(int elementId) {
            return slot < 0
                    ? transitionTables.environment(elementId)
                    : Ghosts.select(transitionTables.value(slot, elementId), type);
        }

        @Override
        public Object valueInState(int[] stateBefore, int[] stateVector, SlotValues decoder) {
            return slot < 0
                    ? elementValue(0)
                    : Ghosts.select(decoder.value(slot, stateVector[slot]), type);
        }

        @Override
        public boolean readsSlot(int changedSlot) {
            return changedSlot == slot;
        }

        @Override
        public List<SlotRef> underlyingSlots() {
            return slot < 0 ? List.of() : List.of(new SlotRef(slot, false));
        }
    }
}
