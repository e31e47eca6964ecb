package dev.ironwright.explorer.symbolic;

import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.rows.RowSource;
import dev.ironwright.explorer.rows.StepInput;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.model.MistakeException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// The transitions of one [RowSource], such as the deliveries on one channel, as a relation on
/// the levels that it reads and changes. The relation is learned as inputs are reached.
final class StepGroup {
    private static final int[] NO_MOVES = {};

    /// The work that the evaluation of an action counts as.
    static final int EVALUATION = 256;

    final int index;
    final StepInputs inputs;

    /// The first level whose change depends on the outcome of an action.
    final int actor;

    /// The first level that can change. It is above [#actor] if a delivery removes a packet there.
    final int pivot;

    /// The last level that is read.
    final int last;

    private final Learning learning;
    private final Level level;
    private final BitSet changedLevels = new BitSet();
    private final @Nullable Channel channel;

    /// The index in [#lists] of the effects for two inputs, and of the moves of a value.
    private final PairMap outcomes = new PairMap();

    private final SparseRows moves = new SparseRows();
    private final List<int[]> lists = new ArrayList<>(List.of(NO_MOVES));

    /// The services that all groups share.
    ///
    /// @param onRow receives each row that a reachable state uses
    /// @param onError receives the errors of the model
    record Learning(
            Levels levels,
            Diagrams diagrams,
            Effects effects,
            Consumer<Row> onRow,
            Consumer<MistakeException> onError) {}

    StepGroup(int index, Tables tables, RowSource source, StepInputs inputs, Learning learning) {
        this.index = index;
        this.inputs = inputs;
        this.learning = learning;
        var levels = learning.levels;
        channel = source.input() instanceof StepInput.Delivery it ? it.channel() : null;
        var readLevels = IntStream.range(0, levels.size()).filter(inputs::reads).toArray();
        last = readLevels[readLevels.length - 1];
        switch (source.input()) {
            case StepInput.Delivery _, StepInput.Inbox _ ->
                    changedLevels.set(levels.indexOf(source.host()));
            case StepInput.AllHosts _ -> changedLevels.set(levels.indexOf(tables.sharedSlot()));
            case null, default -> IntStream.of(readLevels).forEach(changedLevels::set);
        }
        actor = changedLevels.nextSetBit(0);
        level = levels.get(actor);
        if (channel != null && tables.instance().setup().network().consumes()) {
            changedLevels.set(levels.indexOf(channel.slot()));
        }
        pivot = changedLevels.nextSetBit(0);
        if (tables.hasGhost()) {
            changedLevels.set(levels.indexOf(tables.ghostSlot()));
        }
    }

    /// Returns the levels that a transition may change. The set must not be modified.
    BitSet changed() {
        return changedLevels;
    }

    /// Returns true if this group delivers packets of a channel that has not carried any.
    boolean isIdle() {
        return channel != null && channel.sent() == 0;
    }

    /// Returns the move of the pivot level when the packet of an input is delivered.
    int taking(int value, int input) {
        int slot = Objects.requireNonNull(channel).slot();
        return learning.effects.move(learning.effects.taking(slot, inputs.last(input)), value);
    }

    /// Returns the transitions from a value of the actor level, as pairs of a move of that level
    /// and the effect below it. The array must not be modified.
    ///
    /// @param input the input from all other levels, which must be reachable with the value
    int[] moves(int value, int input) {
        int list = moves.get(value >> 1, input);
        if (list == PairMap.ABSENT) {
            list = learn(value, input);
            moves.put(value >> 1, input, list);
        }
        return lists.get(list);
    }

    private int learn(int value, int input) {
        var effects = learning.effects;
        var pairs = new IntList();
        for (int actorInput : inputs.of(actor, value)) {
            var effectsAndKinds = outcomes(actorInput, input);
            for (int i = 0; i < effectsAndKinds.length; i += 2) {
                int effect = effectsAndKinds[i];
                var kind = Level.Kind.of(effectsAndKinds[i + 1]);
                boolean changesActor = effects.level(effect) == actor;
                pairs.add(
                        changesActor
                                ? effects.apply(effect, value, kind)
                                : level.move(value, value, kind));
                pairs.add(changesActor ? effects.rest(effect) : effect);
            }
        }
        return store(pairs);
    }

    /// Returns the transitions that are enabled for the given inputs, computing them on first
    /// use. Each transition takes two array elements: the id of its effect, and the ordinal of
    /// its [Level.Kind].
    private int[] outcomes(int actorInput, int input) {
        int list = outcomes.get(input, actorInput);
        if (list == PairMap.ABSENT) {
            list = store(evaluate(actorInput, input));
            outcomes.put(input, actorInput, list);
        }
        return lists.get(list);
    }

    @SuppressWarnings("EnumOrdinal")
    private IntList evaluate(int actorInput, int input) {
        learning.diagrams.spend(EVALUATION);
        var pairs = new IntList();
        try {
            var row = inputs.row(actorInput, input);
            if (row != null) {
                learning.onRow.accept(row);
                for (int transition = 0; transition < row.size(); transition++) {
                    boolean fault = row.event(transition).step().isFault();
                    pairs.add(learning.effects.of(row, transition, actor));
                    pairs.add((fault ? Level.Kind.FAULT : Level.Kind.STEP).ordinal());
                }
            }
        } catch (MistakeException e) {
            learning.onError.accept(e);
            pairs.add(Effects.NONE);
            pairs.add(Level.Kind.ERROR.ordinal());
        }
        return pairs;
    }

    private int store(IntList pairs) {
        if (pairs.size() == 0) {
            return 0;
        }
        lists.add(pairs.toArray());
        return lists.size() - 1;
    }
}
