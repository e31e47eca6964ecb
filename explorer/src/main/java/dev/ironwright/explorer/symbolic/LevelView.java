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
final class LevelView {
    private final Tables tables;
    private final Level level;
    private final List<Input> inputs;
    private final List<Input.EachPacket> packetParameters;
    private final List<Channel> outgoing;
    private final int[] before;
    private final int[] after;

    /// The id of each label's list of views, plus 1.
    private final IntList viewListOfLabel = new IntList();

    private final Sequences lists = new Sequences();

    /// Numbers sequences of keys, one element at a time.
    private final PairMap keyIds = new PairMap();

    private final IntList viewOfKey = new IntList();
    private final IntList viewListOfKey = new IntList();
    private final List<Example> examples = new ArrayList<>();

    /// A label and packets that yield a view.
    private record Example(int label, List<Packet<?>> packets) {}

    /// @param inputs the inputs that depend on this level
    LevelView(Tables tables, Level level, List<Input> inputs) {
        this.tables = tables;
        this.level = level;
        this.inputs = inputs.stream().filter(it -> !(it instanceof Input.EachPacket)).toList();
        packetParameters = ImmutableList.copyOf(Iterables.filter(inputs, Input.EachPacket.class));
        outgoing =
                level.slots()
                        .filter(slot -> slot >= tables.firstChannelSlot())
                        .mapToObj(tables::channelAt)
                        .toList();
        before = new int[tables.width()];
        after = new int[tables.width()];
    }

    int level() {
        return level.index();
    }

    /// Returns true if no label so far yields a view.
    boolean isEmpty() {
        synchronized (tables) {
            return packetParameters.stream()
                    .anyMatch(each -> outgoing.stream().noneMatch(it -> it.carries(each.type())));
        }
    }

    /// Returns the views of a label. The array must not be modified.
    int[] of(int label) {
        int list = viewListOfLabel.getOrZero(label) - 1;
        if (list < 0) {
            list = compute(label);
            viewListOfLabel.set(label, list + 1);
        }
        return lists.get(list);
    }

    private int compute(int label) {
        level.load(level.before(label), before);
        level.load(level.after(label), after);
        int key = 0;
        for (var input : inputs) {
            key = append(key, input);
        }
        int withChannels = key;
        for (int i = 0; !packetParameters.isEmpty() && i < outgoing.size(); i++) {
            withChannels = extendKey(withChannels, after[outgoing.get(i).slot()]);
        }
        if (viewListOfKey.getOrZero(withChannels) == 0) {
            var views = new IntList();
            addViews(label, key, new ArrayList<>(), views);
            viewListOfKey.set(withChannels, lists.id(views.toArray()) + 1);
        }
        return viewListOfKey.get(withChannels) - 1;
    }

    private int append(int key, Input input) {
        return switch (input) {
            case Input.Value(int slot, boolean readsStateBefore, var keyOf) ->
                    extendKey(key, keyOf.applyAsInt((readsStateBefore ? before : after)[slot]));
            case Input.Equality(int slot) -> extendKey(key, isEqual(slot) ? 1 : 0);
            case Input.AllPackets(var reader, boolean readsStateBefore) -> {
                int extendedKey = key;
                for (var channel : outgoing) {
                    int content = (readsStateBefore ? before : after)[channel.slot()];
                    if (reader.covers(channel)) {
                        extendedKey =
                                extendKey(
                                        extendedKey,
                                        content == 0 ? 0 : reader.view(channel, content));
                    }
                }
                yield extendedKey;
            }
            case Input.EachPacket _ -> key;
        };
    }

    private boolean isEqual(int slot) {
        return before[slot] == after[slot]
                || tables.value(slot, before[slot]).equals(tables.value(slot, after[slot]));
    }

    /// Enumerates the ways to bind the claim's remaining packet parameters to packets in
    /// flight. For each complete binding, adds to `views` an id for the inputs that the claim
    /// then reads.
    private void addViews(int label, int key, List<Packet<?>> chosenPackets, IntList views) {
        if (chosenPackets.size() == packetParameters.size()) {
            if (viewOfKey.getOrZero(key) == 0) {
                examples.add(new Example(label, List.copyOf(chosenPackets)));
                viewOfKey.set(key, examples.size());
            }
            views.add(viewOfKey.get(key) - 1);
            return;
        }
        var type = packetParameters.get(chosenPackets.size()).type();
        for (var channel : outgoing) {
            for (int message :
                    channel.content(after[channel.slot()]).stream().distinct().toArray()) {
                if (type.isInstance(channel.packet(message).message())) {
                    chosenPackets.add(channel.packet(message));
                    addViews(
                            label,
                            extendKey(extendKey(key, channel.to()), message),
                            chosenPackets,
                            views);
                    chosenPackets.removeLast();
                }
            }
        }
    }

    private int extendKey(int prefix, int key) {
        int extendedKey = keyIds.get(prefix, key);
        if (extendedKey == PairMap.ABSENT) {
            extendedKey = keyIds.size() + 1;
            keyIds.put(prefix, key, extendedKey);
        }
        return extendedKey;
    }

    /// Writes a part of a step that yields a view to the arguments of a claim.
    void load(int view, int[] stateBefore, int[] stateAfter, List<Packet<?>> packets) {
        var example = examples.get(view);
        level.load(level.before(example.label), stateBefore);
        level.load(level.after(example.label), stateAfter);
        for (int i = 0; i < packetParameters.size(); i++) {
            int position = packetParameters.get(i).position();
            while (packets.size() <= position) {
                packets.add(example.packets.get(i));
            }
            packets.set(position, example.packets.get(i));
        }
    }
}
