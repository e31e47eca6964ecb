package dev.ironwright.invariants.claims;

import com.google.common.base.Equivalence;
import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.equivalence.StateEquivalence;
import dev.ironwright.explorer.ids.TupleMap;
import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.tables.InboxReader;
import dev.ironwright.explorer.tables.SlotValues;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.At;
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
        permits ObservedPart.Host,
                ObservedPart.Packets,
                ObservedPart.Inbox,
                ObservedPart.AllPackets,
                ObservedPart.Abstract,
                ObservedPart.Variables,
                AllHostsPart,
                ChangedPart,
                CollectionPart {

    /// Returns the id of this part's content. Only [ChangedPart] uses `before`.
    int view(int[] before, int[] state);

    /// Returns true if a view can have any number of elements, rather than exactly one.
    default boolean isMultiValued() {
        return false;
    }

    /// Returns the ids of a view's elements.
    default ImmutableIntArray elements(int view) {
        return ImmutableIntArray.of(view);
    }

    /// Returns the element with this id.
    Object value(int element);

    /// Returns true if the view may depend on this slot.
    boolean reads(int slot);

    /// Returns true if the change to this slot is guaranteed to leave the view unchanged.
    default boolean ignoresChange(int slot, int[] before, int[] state) {
        return !reads(slot);
    }

    /// Returns the values that a component ranges over in this view.
    default List<?> values(int view) {
        var elements = elements(view);
        var values = new Object[elements.length()];
        for (int i = 0; i < values.length; i++) {
            values[i] = value(elements.get(i));
        }
        return Arrays.asList(values);
    }

    /// Returns the value of a single-valued part in a state. Unlike [#view], this accepts
    /// temporary ids, and avoids assigning ids to combinations of slots.
    default Object valueIn(int[] before, int[] state, SlotValues decoder) {
        return value(view(before, state));
    }

    /// Appends ids that identify this part's content in a state.
    default void addKey(int[] state, TupleMap.Key into) {
        into.add(view(state, state));
    }

    /// Returns true if the view has no elements.
    default boolean isEmpty(int view) {
        return false;
    }

    /// Returns the elements that are in `later` but not in `earlier`.
    default ImmutableIntArray newElements(int earlier, int later) {
        return earlier == later ? ImmutableIntArray.of() : elements(later);
    }

    /// Returns the underlying slots, or an empty list if field reads are not tracked for this
    /// part.
    default List<SlotRef> slots() {
        return List.of();
    }

    /// Returns a list with the value of each single-valued part.
    static List<List<?>> valuesIn(
            List<ObservedPart> parts, int[] before, int[] state, SlotValues decoder) {
        var values = new ArrayList<List<?>>(parts.size());
        for (var part : parts) {
            values.add(List.of(part.valueIn(before, state, decoder)));
        }
        return values;
    }

    /// A reference to one slot of the state vector.
    ///
    /// @param before whether it refers to the value before the step
    record SlotRef(int slot, boolean before) {}

    /// The local state of one host.
    record Host(Tables tables, int host) implements ObservedPart {

        @Override
        public int view(int[] before, int[] state) {
            return state[host];
        }

        @Override
        public Object value(int element) {
            return located(tables, host, element);
        }

        @Override
        public Object valueIn(int[] before, int[] state, SlotValues decoder) {
            return new At<>(tables.hostId(host), decoder.value(host, state[host]));
        }

        @Override
        public boolean reads(int slot) {
            return slot == host;
        }

        @Override
        public List<SlotRef> slots() {
            return List.of(new SlotRef(host, false));
        }

        static At<?> located(Tables tables, int host, int state) {
            return new At<>(tables.instance().hosts().get(host), tables.state(host, state));
        }
    }

    /// The in-flight packets of one message type from one host to another.
    record Packets(InboxReader reader, Channel channel, ChannelDifferences differences)
            implements ObservedPart {

        Packets(InboxReader reader, Channel channel) {
            this(reader, channel, new ChannelDifferences());
        }

        @Override
        public int view(int[] before, int[] state) {
            int content = state[channel.slot()];
            return content == 0 ? 0 : reader.view(channel, content);
        }

        /// Returns the ids of all messages of a type that were ever sent on this channel.
        public IntStream everSent(Class<?> type) {
            return IntStream.range(0, channel.sent())
                    .filter(message -> type.isInstance(channel.packet(message).message()));
        }

        @Override
        public boolean isMultiValued() {
            return true;
        }

        @Override
        public ImmutableIntArray elements(int view) {
            return reader.messagesOfView(view);
        }

        @Override
        public Object value(int element) {
            return channel.packet(element);
        }

        @Override
        public ImmutableIntArray newElements(int earlier, int later) {
            return earlier == later
                    ? ImmutableIntArray.of()
                    : differences.between(earlier, later, reader);
        }

        @Override
        public boolean ignoresChange(int slot, int[] before, int[] state) {
            return !reads(slot) || ignoresChange(reader, channel, before, state);
        }

        static boolean ignoresChange(
                InboxReader reader, Channel channel, int[] before, int[] state) {
            int slot = channel.slot();
            return reader.view(channel, before[slot]) == reader.view(channel, state[slot]);
        }

        @Override
        public boolean reads(int slot) {
            return slot == channel.slot();
        }

        @Override
        public boolean isEmpty(int view) {
            return view == 0;
        }
    }

    /// The in-flight packets of one message type addressed to one host, as a single value.
    record Inbox(Tables tables, InboxReader reader) implements ObservedPart {

        @Override
        public int view(int[] before, int[] state) {
            return reader.inbox(state);
        }

        @Override
        public Object value(int element) {
            return reader.value(element);
        }

        @Override
        public boolean ignoresChange(int slot, int[] before, int[] state) {
            return !reads(slot)
                    || Packets.ignoresChange(reader, tables.channelAt(slot), before, state);
        }

        @Override
        public boolean reads(int slot) {
            return slot >= tables.firstChannelSlot() && reader.covers(tables.channelAt(slot));
        }
    }

    /// All in-flight packets of one message type.
    ///
    /// @param copies whether equal packets are listed repeatedly
    record AllPackets(Tables tables, InboxReader reader, boolean copies) implements ObservedPart {

        @Override
        public int view(int[] before, int[] state) {
            return reader.inbox(state);
        }

        @Override
        public Object value(int element) {
            return reader.packets(element);
        }

        @Override
        public List<?> values(int view) {
            return withRequestedCopies(reader.packets(view));
        }

        @Override
        public Object valueIn(int[] before, int[] state, SlotValues decoder) {
            return withRequestedCopies(reader.packets(state));
        }

        @Override
        public void addKey(int[] state, TupleMap.Key into) {
            reader.addKey(state, into);
        }

        private List<?> withRequestedCopies(List<Packet<?>> all) {
            return copies || !tables.instance().setup().network().consumes()
                    ? all
                    : all.stream()
                            .map(StateEquivalence.STRICT::wrap)
                            .distinct()
                            .map(Equivalence.Wrapper::get)
                            .toList();
        }

        @Override
        public boolean ignoresChange(int slot, int[] before, int[] state) {
            return !reads(slot)
                    || Packets.ignoresChange(reader, tables.channelAt(slot), before, state);
        }

        @Override
        public boolean reads(int slot) {
            return slot >= tables.firstChannelSlot();
        }
    }

    /// The specification state that a refinement maps the protocol state to.
    record Abstract(Abstraction abstraction) implements ObservedPart {

        @Override
        public int view(int[] before, int[] state) {
            return abstraction.idOf(state);
        }

        @Override
        public Object value(int element) {
            return abstraction.value(element);
        }

        @Override
        public Object valueIn(int[] before, int[] state, SlotValues decoder) {
            return value(abstraction.idOf(state, decoder));
        }

        @Override
        public boolean reads(int slot) {
            return abstraction.reads(slot);
        }
    }

    /// The shared variables, the ghost variables or the environment, as observed by a claim.
    ///
    /// @param slot the index in the state vector; negative for a constant environment
    record Variables(Tables tables, int slot) implements ObservedPart {

        @Override
        public int view(int[] before, int[] state) {
            return slot < 0 ? 0 : state[slot];
        }

        @Override
        public Object value(int element) {
            return slot < 0 ? tables.environment(element) : tables.value(slot, element);
        }

        @Override
        public Object valueIn(int[] before, int[] state, SlotValues decoder) {
            return slot < 0 ? value(0) : decoder.value(slot, state[slot]);
        }

        @Override
        public boolean reads(int changedSlot) {
            return changedSlot == slot;
        }

        @Override
        public List<SlotRef> slots() {
            return slot < 0 ? List.of() : List.of(new SlotRef(slot, false));
        }
    }
}
