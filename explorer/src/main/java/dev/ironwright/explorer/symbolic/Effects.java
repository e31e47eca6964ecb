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
final class Effects {
    /// The effect that changes nothing.
    static final int NONE = 0;

    private static final int SET = 0;
    private static final int TAKE = 1;
    private static final int SEND = 2;
    private static final int OBSERVE = 3;

    /// An effect's sequence is its level and its rest, followed by triples of an operation, a
    /// slot and an argument.
    private static final int HEADER = 2;

    private final Tables tables;
    private final Levels levels;
    private final Consumer<MistakeException> onError;
    private final Sequences effects = new Sequences();
    private final PairMap moves = new PairMap();
    private final int[] state;
    private final IntList operations = new IntList();

    /// One event for each step that the ghost variables can distinguish.
    private final List<Event> observedEvents = new ArrayList<>();

    private final Map<List<?>, Integer> observedIds = new HashMap<>();

    Effects(Tables tables, Levels levels, Consumer<MistakeException> onError) {
        this.tables = tables;
        this.levels = levels;
        this.onError = onError;
        state = new int[tables.width()];
    }

    /// Returns the effect of a transition on the levels from `first` on.
    int of(Row row, int transition, int first) {
        operations.clear();
        int offset = row.start[transition];
        add(SET, row.host, row.code[offset + Row.HOST]);
        add(SET, row.channel, row.code[offset + Row.CHANNEL]);
        add(TAKE, row.channel, row.consumed);
        add(SET, row.other, row.code[offset + Row.SHARED]);
        add(SET, tables.environmentSlot(), row.code[offset + Row.ENVIRONMENT]);
        for (int i = 0, send = offset + Row.SENDS + 1;
                i < row.code[offset + Row.SENDS];
                i++, send += 2) {
            add(SEND, row.code[send], row.code[send + 1]);
        }
        var event = row.event(transition);
        if (tables.hasGhost() && event.step() instanceof Step.Taken step) {
            add(OBSERVE, tables.ghostSlot(), observedId(event, step));
        }
        int effect = NONE;
        for (int level = levels.size() - 1; level >= first; level--) {
            effect = prepend(level, effect);
        }
        return effect;
    }

    private void add(int operation, int slot, int argument) {
        if (argument >= 0) {
            operations.add(operation);
            operations.add(slot);
            operations.add(argument);
        }
    }

    private int prepend(int level, int lowerEffect) {
        var code = new int[HEADER + operations.size()];
        code[0] = level;
        code[1] = lowerEffect;
        int length = HEADER;
        for (int i = 0; i < operations.size(); i++) {
            if (levels.indexOf(operations.get(i - i % 3 + 1)) == level) {
                code[length++] = operations.get(i);
            }
        }
        return length == HEADER ? lowerEffect : effects.id(Arrays.copyOf(code, length));
    }

    private int observedId(Event event, Step.Taken step) {
        var key =
                List.of(
                        step.host(),
                        Equivalence.identity().wrap(step.action()),
                        StateEquivalence.STRICT.wrap(List.of(step.received(), step.sent())));
        return observedIds.computeIfAbsent(
                key,
                _ -> {
                    observedEvents.add(event);
                    return observedEvents.size() - 1;
                });
    }

    /// Returns the effect of removing a deliverable message from a channel.
    int taking(int slot, int message) {
        return effects.id(levels.indexOf(slot), NONE, TAKE, slot, message);
    }

    /// Returns the index of the first level that an effect changes.
    int level(int effect) {
        return effect == NONE ? Integer.MAX_VALUE : effects.get(effect)[0];
    }

    /// Returns the part of an effect below its first level.
    int rest(int effect) {
        return effects.get(effect)[1];
    }

    /// Like [#apply], and caches the result.
    int move(int effect, int value) {
        int move = moves.get(effect, value >> 1);
        if (move == PairMap.ABSENT) {
            move = apply(effect, value, Level.Kind.STEP);
            moves.put(effect, value >> 1, move);
        }
        return move;
    }

    /// Applies an effect to a value of its first level, and returns the move.
    int apply(int effect, int value, Level.Kind kind) {
        var code = effects.get(effect);
        var level = levels.get(code[0]);
        level.load(value, state);
        try {
            for (int i = HEADER; i < code.length; i += 3) {
                state[code[i + 1]] = result(code[i], code[i + 1], code[i + 2]);
            }
        } catch (MistakeException e) {
            onError.accept(e);
            return level.move(value, value, Level.Kind.ERROR);
        }
        return level.move(value, level.value(state, level.depth(value) + 1), kind);
    }

    private int result(int operation, int slot, int argument) {
        return switch (operation) {
            case TAKE -> tables.taking(tables.channelAt(slot), state[slot], argument);
            case SEND -> tables.sending(tables.channelAt(slot), state[slot], argument);
            case OBSERVE -> tables.ghostAfter(state[slot], observedEvents.get(argument));
            default -> argument;
        };
    }
}
