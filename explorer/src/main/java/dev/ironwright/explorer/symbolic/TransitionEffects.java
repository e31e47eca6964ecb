package dev.ironwright.explorer.symbolic;

import com.google.common.base.Equivalence;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.equivalence.StateEquivalence;
import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.rows.Event;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.model.MistakeException;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Interns the effects of transitions, and applies them to the values of a level.
///
/// An *effect* is a list of operations on one level, followed by the effect on the levels below.
/// Unlike a transition, it does not depend on the values that it is applied to.
final class TransitionEffects {
    /// The effect that changes nothing.
    static final int NO_EFFECT = 0;

    private static final int OP_SET = 0;
    private static final int OP_RECEIVE = 1;
    private static final int OP_SEND = 2;
    private static final int OP_UPDATE_GHOST = 3;

    /// An effect's sequence is its level and its rest, followed by triples of an operation, a
    /// slot and an argument.
    private static final int HEADER_LENGTH = 2;

    private final Tables transitionTables;
    private final DiagramLevels levels;
    private final Consumer<MistakeException> onError;
    private final IntSequenceInterner encodedEffects = new IntSequenceInterner();
    private final PairMap moveCache = new PairMap();
    private final int[] scratchState;
    private final IntList operations = new IntList();

    /// One event for each step that the ghost variables can distinguish.
    private final List<Event> observedEvents = new ArrayList<>();

    private final Map<List<?>, Integer> observedEventIds = new HashMap<>();

    TransitionEffects(
            Tables transitionTables, DiagramLevels levels, Consumer<MistakeException> onError) {
        this.transitionTables = transitionTables;
        this.levels = levels;
        this.onError = onError;
        scratchState = new int[transitionTables.width()];
    }

    /// Returns the effect of a transition on the levels from `firstLevel` on.
    int internEffect(Row transitionRow, int transitionIndex, int firstLevel) {
        operations.clear();
        int offset = transitionRow.start[transitionIndex];
        addOperation(OP_SET, transitionRow.host, transitionRow.code[offset + Row.HOST]);
        addOperation(OP_SET, transitionRow.channel, transitionRow.code[offset + Row.CHANNEL]);
        addOperation(OP_RECEIVE, transitionRow.channel, transitionRow.consumed);
        addOperation(OP_SET, transitionRow.other, transitionRow.code[offset + Row.SHARED]);
        addOperation(
                OP_SET,
                transitionTables.environmentSlot(),
                transitionRow.code[offset + Row.ENVIRONMENT]);
        for (int i = 0, sendOffset = offset + Row.SENDS + 1;
                i < transitionRow.code[offset + Row.SENDS];
                i++, sendOffset += 2) {
            addOperation(
                    OP_SEND, transitionRow.code[sendOffset], transitionRow.code[sendOffset + 1]);
        }
        var event = transitionRow.event(transitionIndex);
        if (transitionTables.hasGhost() && event.step() instanceof Step.Taken step) {
            addOperation(
                    OP_UPDATE_GHOST, transitionTables.ghostSlot(), observedEventId(event, step));
        }
        int effectId = NO_EFFECT;
        for (int level = levels.size() - 1; level >= firstLevel; level--) {
            effectId = prependLevel(level, effectId);
        }
        return effectId;
    }

    private void addOperation(int opcode, int slot, int argument) {
        if (argument >= 0) {
            operations.add(opcode);
            operations.add(slot);
            operations.add(argument);
        }
    }

    private int prependLevel(int level, int lowerEffectId) {
        var encodedEffect = new int[HEADER_LENGTH + operations.size()];
        encodedEffect[0] = level;
        encodedEffect[1] = lowerEffectId;
        int length = HEADER_LENGTH;
        for (int i = 0; i < operations.size(); i++) {
            if (levels.levelOfSlot(operations.get(i - i % 3 + 1)) == level) {
                encodedEffect[length++] = operations.get(i);
            }
        }
        return length == HEADER_LENGTH
                ? lowerEffectId
                : encodedEffects.intern(Arrays.copyOf(encodedEffect, length));
    }

    private int observedEventId(Event event, Step.Taken step) {
        var eventKey =
                List.of(
                        step.host(),
                        Equivalence.identity().wrap(step.action()),
                        StateEquivalence.STRICT_EQUIVALENCE.wrap(
                                List.of(
                                        step.received(),
                                        step.sent(),
                                        event.next().flatMap(_ -> event.moved()),
                                        event.next())));
        return observedEventIds.computeIfAbsent(
                eventKey,
                _ -> {
                    observedEvents.add(event);
                    return observedEvents.size() - 1;
                });
    }

    /// Returns the effect of removing a deliverable message from a channel.
    int receiveEffect(int slot, int messageId) {
        return encodedEffects.intern(
                levels.levelOfSlot(slot), NO_EFFECT, OP_RECEIVE, slot, messageId);
    }

    /// Returns the index of the first level that an effect changes.
    int firstLevel(int effectId) {
        return effectId == NO_EFFECT ? Integer.MAX_VALUE : encodedEffects.get(effectId)[0];
    }

    /// Returns the part of an effect below its first level.
    int lowerEffect(int effectId) {
        return encodedEffects.get(effectId)[1];
    }

    /// Like [#apply], and caches the result.
    int applyCached(int effectId, int valueLabel) {
        int moveLabel = moveCache.get(effectId, valueLabel >> 1);
        if (moveLabel == PairMap.ABSENT) {
            moveLabel = apply(effectId, valueLabel, DiagramLevel.MoveKind.STEP);
            moveCache.put(effectId, valueLabel >> 1, moveLabel);
        }
        return moveLabel;
    }

    /// Applies an effect to a value of its first level, and returns the move.
    int apply(int effectId, int valueLabel, DiagramLevel.MoveKind moveKind) {
        var encodedEffect = encodedEffects.get(effectId);
        var level = levels.get(encodedEffect[0]);
        level.writeToState(valueLabel, scratchState);
        try {
            for (int i = HEADER_LENGTH; i < encodedEffect.length; i += 3) {
                scratchState[encodedEffect[i + 1]] =
                        applyOperation(
                                encodedEffect[i], encodedEffect[i + 1], encodedEffect[i + 2]);
            }
        } catch (MistakeException e) {
            onError.accept(e);
            return level.internMove(valueLabel, valueLabel, DiagramLevel.MoveKind.ERROR);
        }
        return level.internMove(
                valueLabel,
                level.internValue(scratchState, level.discoveryDepth(valueLabel) + 1),
                moveKind);
    }

    private int applyOperation(int opcode, int slot, int argument) {
        return switch (opcode) {
            case OP_RECEIVE ->
                    transitionTables.taking(
                            transitionTables.channelAt(slot), scratchState[slot], argument);
            case OP_SEND ->
                    transitionTables.sending(
                            transitionTables.channelAt(slot), scratchState[slot], argument);
            case OP_UPDATE_GHOST ->
                    transitionTables.ghostAfter(scratchState[slot], observedEvents.get(argument));
            default -> argument;
        };
    }
}
