package dev.ironwright.invariants.claims;

import com.google.common.base.Equivalence;
import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.equivalence.StateEquivalence;
import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.tables.InboxReader;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.At;

import java.util.List;
import java.util.stream.IntStream;

/// A part of the state that a component of a claim can be about.
///
/// What the claim sees of it is one id, its view. The view has elements, over which the claim's
/// component ranges: most places have one, whose id is the view's, but packets have many.
public sealed interface ObservedPart
        permits ObservedPart.Host,
                ObservedPart.Packets,
                ObservedPart.Inbox,
                ObservedPart.AllPackets,
                ObservedPart.Abstract,
                ObservedPart.Variables,
                AllHostsPlace,
                ChangedPlace,
                WholePlace {

    /// The id of what is seen here; only a [ChangedPlace] looks at `before`.
    int view(int[] before, int[] state);

    /// True when a view has many elements, or none.
    default boolean many() {
        return false;
    }

    /// The ids of the elements of a view.
    default ImmutableIntArray elements(int view) {
        return ImmutableIntArray.of(view);
    }

    /// The element behind an id.
    Object value(int element);

    /// True when what is seen here may be another after this slot has changed.
    boolean reads(int slot);

    /// True when the view is surely the same although this slot, which it reads, has changed.
    default boolean keeps(int slot, int[] before, int[] state) {
        return !reads(slot);
    }

    /// What a component ranges over for this view.
    default List<?> values(int view) {
        return elements(view).stream().mapToObj(this::value).toList();
    }

    /// True when a component ranges over nothing for this view.
    default boolean empty(int view) {
        return false;
    }

    /// The elements that a later view has and an earlier one has not.
    default ImmutableIntArray newElements(int earlier, int later) {
        return earlier == later ? ImmutableIntArray.of() : elements(later);
    }

    /// The values of the state that it is made of, where claims may read a part of each; nothing where
    /// they see all or nothing.
    default List<Part> madeOf() {
        return List.of();
    }

    /// The value of one slot.
    ///
    /// @param before true for the one that it held before a step
    record Part(int slot, boolean before) {}

    /// The value behind an id of this slot, which is no channel's.
    static Object valueOf(Tables tables, int slot, int id) {
        if (slot < tables.hosts()) {
            return tables.state(slot, id);
        }
        if (slot == tables.sharedSlot()) {
            return tables.shared(id);
        }
        return slot == tables.ghostSlot() ? tables.ghost(id) : tables.environment(id);
    }

    /// A host.
    record Host(Tables tables, int host) implements ObservedPart {

        @Override
        public int view(int[] before, int[] state) {
            return state[host];
        }

        @Override
        public Object value(int element) {
            return at(tables, host, element);
        }

        @Override
        public boolean reads(int slot) {
            return slot == host;
        }

        @Override
        public List<Part> madeOf() {
            return List.of(new Part(host, false));
        }

        static At<?> at(Tables tables, int host, int state) {
            return new At<>(tables.instance().hosts().get(host), tables.state(host, state));
        }
    }

    /// The packets of some type from one host to another.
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

        /// Every message of a type that was ever sent, by its id.
        public IntStream everSent(Class<?> type) {
            return IntStream.range(0, channel.sent())
                    .filter(message -> type.isInstance(channel.packet(message).message()));
        }

        @Override
        public boolean many() {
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
        public boolean keeps(int slot, int[] before, int[] state) {
            return !reads(slot) || keeps(reader, channel, before, state);
        }

        static boolean keeps(InboxReader reader, Channel channel, int[] before, int[] state) {
            int slot = channel.slot();
            return reader.view(channel, before[slot]) == reader.view(channel, state[slot]);
        }

        @Override
        public boolean reads(int slot) {
            return slot == channel.slot();
        }

        @Override
        public boolean empty(int view) {
            return view == 0;
        }
    }

    /// The packets of some type to one host, as one value.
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
        public boolean keeps(int slot, int[] before, int[] state) {
            return !reads(slot) || Packets.keeps(reader, tables.channelAt(slot), before, state);
        }

        @Override
        public boolean reads(int slot) {
            return slot >= tables.firstChannelSlot() && reader.covers(tables.channelAt(slot));
        }
    }

    /// All packets of some type, for a claim about all of them or for a witness.
    ///
    /// @param copies false to list equal packets once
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
            var all = reader.packets(view);
            return copies
                    ? all
                    : all.stream()
                            .map(StateEquivalence.STRICT::wrap)
                            .distinct()
                            .map(Equivalence.Wrapper::get)
                            .toList();
        }

        @Override
        public boolean keeps(int slot, int[] before, int[] state) {
            return !reads(slot) || Packets.keeps(reader, tables.channelAt(slot), before, state);
        }

        @Override
        public boolean reads(int slot) {
            return slot >= tables.firstChannelSlot();
        }
    }

    /// What the state stands for in the eyes of a refinement.
    record Abstract(Abstraction abstraction) implements ObservedPart {

        @Override
        public int view(int[] before, int[] state) {
            return abstraction.of(state);
        }

        @Override
        public Object value(int element) {
            return abstraction.value(element);
        }

        @Override
        public boolean reads(int slot) {
            return abstraction.reads(slot);
        }
    }

    /// The shared or the ghost variables, or the environment.
    ///
    /// @param slot negative for an environment that cannot change
    record Variables(Tables tables, int slot) implements ObservedPart {

        @Override
        public int view(int[] before, int[] state) {
            return slot < 0 ? 0 : state[slot];
        }

        @Override
        public Object value(int element) {
            return slot < 0 ? tables.environment(element) : valueOf(tables, slot, element);
        }

        @Override
        public boolean reads(int changed) {
            return changed == slot;
        }

        @Override
        public List<Part> madeOf() {
            return slot < 0 ? List.of() : List.of(new Part(slot, false));
        }
    }
}
