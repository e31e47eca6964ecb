package dev.ironwright.explorer.direct;

import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.rows.Event;
import dev.ironwright.explorer.rows.UncachedTransitions;
import dev.ironwright.explorer.tables.Tables;

import java.util.ArrayList;
import java.util.List;

/// Turns the outcomes of directly evaluated steps into transitions and counts, and can repeat those
/// of a recent evaluation in another state that has the same inputs. Not thread-safe.
final class StepEffects {
    private static final int MEMO_CAPACITY = 1 << 15;

    // The kinds of effects.
    private static final int COUNT = 1;
    private static final int BEGIN = 2;
    private static final int WRITE_ID = 3;
    private static final int WRITE_VALUE = 4;
    private static final int TAKE = 5;
    private static final int SEND = 6;
    private static final int DESCRIBE = 7;

    final UncachedTransitions.Builder transitions = new UncachedTransitions.Builder();

    /// The events of the transitions, if they are described.
    final List<Event> events = new ArrayList<>();

    private final Tables tables;
    private final UninternedSlotValues slotValues;
    private final StepMemo memo;
    private int[] state = {};

    StepEffects(Tables tables, UninternedSlotValues slotValues) {
        this.tables = tables;
        this.slotValues = slotValues;
        memo = new StepMemo(tables.optimizations().isEager() ? 256 : MEMO_CAPACITY);
    }

    /// Sets the state to which the following effects apply.
    void startIn(int[] sourceState) {
        state = sourceState;
        memo.setRecording(false);
    }

    /// Repeats the effects that were recorded under a key, and returns true. If there are none,
    /// records the effects until [#finishRecording].
    boolean replayOrRecord(long key) {
        int start = memo.find(key);
        if (start == StepMemo.ABSENT) {
            memo.setRecording(true);
            return false;
        }
        for (int at = start; memo.kind(at) != StepMemo.END; at = memo.next(at)) {
            switch (memo.kind(at)) {
                case COUNT -> ((ActionOutcomeCounters.Counter) memo.object(at)).increment();
                case BEGIN -> beginTransition((ActionOutcomeCounters) memo.object(at));
                case WRITE_ID -> writeId(memo.operand(at), (int) memo.word(at));
                case WRITE_VALUE -> writeValue(memo.operand(at), memo.object(at), memo.word(at));
                case TAKE -> take((Channel) memo.object(at), memo.operand(at));
                case SEND -> send((Channel) memo.object(at), memo.operand(at));
                case DESCRIBE -> describe((Event) memo.object(at));
                default -> throw new AssertionError(memo.kind(at));
            }
        }
        return true;
    }

    void finishRecording(long key) {
        memo.finishRecording(key);
    }

    void count(ActionOutcomeCounters.Counter counter) {
        memo.add(COUNT, 0, 0, counter);
        counter.increment();
    }

    void beginTransition(ActionOutcomeCounters action) {
        memo.add(BEGIN, 0, 0, action);
        action.countTransition();
        transitions.beginTransition(action.actionTypeIndex());
    }

    void describe(Event event) {
        memo.add(DESCRIBE, 0, 0, event);
        events.add(event);
    }

    /// Writes a slot that is an input of the step.
    ///
    /// @throws dev.ironwright.explorer.ids.FastValueHasher.UnhashableValueException if the slot is
    ///     direct and the value is not plain
    @SuppressWarnings("ReferenceEquality")
    void write(int slot, Object value) {
        if (value == slotValues.value(slot, state[slot])) {
            return;
        }
        if (slotValues.isDirect(slot)) {
            long word = slotValues.wordOfSuccessor(slot, state[slot], value);
            writeValue(
                    slot,
                    memo.isRecording() ? slotValues.sharedInstanceOf(value, word) : value,
                    word);
        } else {
            writeId(slot, slotValues.idOf(slot, value));
        }
    }

    private void writeId(int slot, int id) {
        if (id != state[slot]) {
            memo.add(WRITE_ID, slot, id, null);
            var values = tables.values(slot);
            transitions.addSlotWrite(slot, id, values.word(id) - values.word(state[slot]));
        }
    }

    private void writeValue(int slot, Object value, long word) {
        long delta = word - slotValues.wordOf(state[slot]);
        if (delta != 0) {
            memo.add(WRITE_VALUE, slot, word, value);
            transitions.addSlotWrite(slot, slotValues.assignTemporaryId(value, word), delta);
        }
    }

    /// Removes a received message from its channel.
    void take(Channel channel, int messageId) {
        memo.add(TAKE, messageId, 0, channel);
        writeContent(channel, tables.taking(channel, state[channel.slot()], messageId));
    }

    void send(Channel channel, int messageListId) {
        memo.add(SEND, messageListId, 0, channel);
        if (!tables.isClosed(channel, state)) {
            int contentId = transitions.currentValueId(state, channel.slot());
            writeContent(channel, tables.sending(channel, contentId, messageListId));
        }
    }

    private void writeContent(Channel channel, int contentId) {
        int oldId = transitions.currentValueId(state, channel.slot());
        if (contentId != oldId) {
            transitions.addOrReplaceWrite(
                    channel.slot(), contentId, channel.change(oldId, contentId));
        }
    }
}
