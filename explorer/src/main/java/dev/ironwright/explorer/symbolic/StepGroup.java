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
    static final int WORK_PER_EVALUATION = 256;

    final int groupIndex;
    final StepInputs inputs;

    /// The first level whose change depends on the outcome of an action.
    final int actorLevelIndex;

    /// The first level that can change. It is above [#actorLevelIndex] if a delivery removes a
    /// packet there.
    final int firstChangedLevel;

    /// The last level that is read.
    final int lastReadLevel;

    private final SharedServices services;
    private final DiagramLevel actorLevel;
    private final BitSet changedLevels = new BitSet();
    private final @Nullable Channel deliveryChannel;

    /// The index in [#pairLists] of the effects for two inputs, and of the moves of a value.
    private final PairMap outcomeListIndexes = new PairMap();

    private final SparseIntMatrix moveListIndexes = new SparseIntMatrix();
    private final List<int[]> pairLists = new ArrayList<>(List.of(NO_MOVES));

    /// The services that all groups share.
    ///
    /// @param onTransitionRow receives each row that a reachable state uses
    /// @param onError receives the errors of the model
    record SharedServices(
            DiagramLevels levels,
            DecisionDiagrams diagrams,
            TransitionEffects effects,
            Consumer<Row> onTransitionRow,
            Consumer<MistakeException> onError) {}

    StepGroup(
            int groupIndex,
            Tables transitionTables,
            RowSource source,
            StepInputs inputs,
            SharedServices services) {
        this.groupIndex = groupIndex;
        this.inputs = inputs;
        this.services = services;
        var levels = services.levels;
        deliveryChannel =
                source.input() instanceof StepInput.PacketDelivery delivery
                        ? delivery.channel()
                        : null;
        var readLevels = IntStream.range(0, levels.size()).filter(inputs::readsLevel).toArray();
        lastReadLevel = readLevels[readLevels.length - 1];
        switch (source.input()) {
            case StepInput.PacketDelivery _, StepInput.ReadsInbox _ ->
                    changedLevels.set(levels.levelOfSlot(source.host()));
            case StepInput.ReadsAllHosts _ ->
                    changedLevels.set(levels.levelOfSlot(transitionTables.sharedSlot()));
            case null, default -> IntStream.of(readLevels).forEach(changedLevels::set);
        }
        if (source.reads(transitionTables.sharedSlot())) {
            changedLevels.set(levels.levelOfSlot(transitionTables.sharedSlot()));
        }
        actorLevelIndex = changedLevels.nextSetBit(0);
        actorLevel = levels.get(actorLevelIndex);
        if (deliveryChannel != null && transitionTables.instance().setup().network().consumes()) {
            changedLevels.set(levels.levelOfSlot(deliveryChannel.slot()));
        }
        firstChangedLevel = changedLevels.nextSetBit(0);
        if (transitionTables.hasGhost()) {
            changedLevels.set(levels.levelOfSlot(transitionTables.ghostSlot()));
        }
    }

    /// Returns the levels that a transition may change. The set must not be modified.
    BitSet changedLevels() {
        return changedLevels;
    }

    /// Returns true if this group delivers packets of a channel that has not carried any.
    boolean hasUnusedChannel() {
        return deliveryChannel != null && deliveryChannel.sent() == 0;
    }

    /// Returns the move of the pivot level when the packet of an input is delivered.
    int packetRemovalMove(int valueLabel, int inputId) {
        int slot = Objects.requireNonNull(deliveryChannel).slot();
        return services.effects.applyCached(
                services.effects.receiveEffect(slot, inputs.lastAssignedId(inputId)), valueLabel);
    }

    /// Returns the transitions from a value of the actor level, as pairs of a move of that level
    /// and the effect below it. The array must not be modified.
    ///
    /// @param inputId the input from all other levels, which must be reachable with the value
    int[] movesAndEffects(int valueLabel, int inputId) {
        int listIndex = moveListIndexes.get(valueLabel >> 1, inputId);
        if (listIndex == PairMap.ABSENT) {
            listIndex = computeMoveList(valueLabel, inputId);
            moveListIndexes.put(valueLabel >> 1, inputId, listIndex);
        }
        return pairLists.get(listIndex);
    }

    private int computeMoveList(int valueLabel, int inputId) {
        var effects = services.effects;
        var moveEffectPairs = new IntList();
        for (int actorInputId : inputs.inputIdsOf(actorLevelIndex, valueLabel)) {
            var effectsAndKinds = effectsAndKinds(actorInputId, inputId);
            for (int i = 0; i < effectsAndKinds.length; i += 2) {
                int effectId = effectsAndKinds[i];
                var moveKind = DiagramLevel.MoveKind.of(effectsAndKinds[i + 1]);
                boolean changesActor = effects.firstLevel(effectId) == actorLevelIndex;
                moveEffectPairs.add(
                        changesActor
                                ? effects.apply(effectId, valueLabel, moveKind)
                                : actorLevel.internMove(valueLabel, valueLabel, moveKind));
                moveEffectPairs.add(changesActor ? effects.lowerEffect(effectId) : effectId);
            }
        }
        return storePairList(moveEffectPairs);
    }

    /// Returns the transitions that are enabled for the given inputs, computing them on first
    /// use. Each transition takes two array elements: the id of its effect, and the ordinal of
    /// its [DiagramLevel.MoveKind].
    private int[] effectsAndKinds(int actorInputId, int inputId) {
        int listIndex = outcomeListIndexes.get(inputId, actorInputId);
        if (listIndex == PairMap.ABSENT) {
            listIndex = storePairList(evaluateActions(actorInputId, inputId));
            outcomeListIndexes.put(inputId, actorInputId, listIndex);
        }
        return pairLists.get(listIndex);
    }

    @SuppressWarnings("EnumOrdinal")
    private IntList evaluateActions(int actorInputId, int inputId) {
        services.diagrams.countWork(WORK_PER_EVALUATION);
        var effectKindPairs = new IntList();
        try {
            var transitionRow = inputs.transitionRowFor(actorInputId, inputId);
            if (transitionRow != null) {
                services.onTransitionRow.accept(transitionRow);
                for (int transitionIndex = 0;
                        transitionIndex < transitionRow.size();
                        transitionIndex++) {
                    boolean isFault = transitionRow.event(transitionIndex).step().isFault();
                    effectKindPairs.add(
                            services.effects.internEffect(
                                    transitionRow, transitionIndex, actorLevelIndex));
                    effectKindPairs.add(
                            (isFault ? DiagramLevel.MoveKind.FAULT : DiagramLevel.MoveKind.STEP)
                                    .ordinal());
                }
            }
        } catch (MistakeException e) {
            services.onError.accept(e);
            effectKindPairs.add(TransitionEffects.NO_EFFECT);
            effectKindPairs.add(DiagramLevel.MoveKind.ERROR.ordinal());
        }
        return effectKindPairs;
    }

    private int storePairList(IntList flattenedPairs) {
        if (flattenedPairs.size() == 0) {
            return 0;
        }
        pairLists.add(flattenedPairs.toArray());
        return pairLists.size() - 1;
    }
}
