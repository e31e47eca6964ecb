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
    private final List<Input.EachPacket> quantified;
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
        quantified = ImmutableList.copyOf(Iterables.filter(inputs, Input.EachPacket.class));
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
            return quantified.stream()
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
        for (int i = 0; !quantified.isEmpty() && i < outgoing.size(); i++) {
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
            case Input.Value(int slot, boolean earlier, var keyOf) ->
                    extendKey(key, keyOf.applyAsInt((earlier ? before : after)[slot]));
            case Input.Equality(int slot) -> extendKey(key, isEqual(slot) ? 1 : 0);
            case Input.AllPackets(var reader, boolean earlier) -> {
                int extended = key;
                for (var channel : outgoing) {
                    int content = (earlier ? before : after)[channel.slot()];
                    if (reader.covers(channel)) {
                        extended =
                                extendKey(
                                        extended, content == 0 ? 0 : reader.view(channel, content));
                    }
                }
                yield extended;
            }
            case Input.EachPacket _ -> key;
        };
    }

    private boolean isEqual(int slot) {
        return before[slot] == after[slot]
                || tables.value(slot, before[slot]).equals(tables.value(slot, after[slot]));
    }

    /// Recursively chooses a packet for each remaining packet parameter of the claim, and adds
    /// the view of each combination to `views`.
    private void addViews(int label, int key, List<Packet<?>> chosen, IntList views) {
        if (chosen.size() == quantified.size()) {
            if (viewOfKey.getOrZero(key) == 0) {
                examples.add(new Example(label, List.copyOf(chosen)));
                viewOfKey.set(key, examples.size());
            }
            views.add(viewOfKey.get(key) - 1);
            return;
        }
        var type = quantified.get(chosen.size()).type();
        for (var channel : outgoing) {
            for (int message :
                    channel.content(after[channel.slot()]).stream().distinct().toArray()) {
                if (type.isInstance(channel.packet(message).message())) {
                    chosen.add(channel.packet(message));
                    addViews(
                            label, extendKey(extendKey(key, channel.to()), message), chosen, views);
                    chosen.removeLast();
                }
            }
        }
    }

    private int extendKey(int prefix, int key) {
        int extended = keyIds.get(prefix, key);
        if (extended == PairMap.ABSENT) {
            extended = keyIds.size() + 1;
            keyIds.put(prefix, key, extended);
        }
        return extended;
    }

    /// Writes a part of a step that yields a view to the arguments of a claim.
    void load(int view, int[] earlier, int[] later, List<Packet<?>> packets) {
        var example = examples.get(view);
        level.load(level.before(example.label), earlier);
        level.load(level.after(example.label), later);
        for (int i = 0; i < quantified.size(); i++) {
            int position = quantified.get(i).position();
            while (packets.size() <= position) {
                packets.add(example.packets.get(i));
            }
            packets.set(position, example.packets.get(i));
        }
    }
}
