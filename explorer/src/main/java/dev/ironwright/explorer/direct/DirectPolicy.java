package dev.ironwright.explorer.direct;

import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.equivalence.StateEquivalence;
import dev.ironwright.explorer.ids.Interner;
import dev.ironwright.explorer.ids.PlainHash;
import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Capacity;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Chooses the slots whose values are not interned, from how often their values repeat.
///
/// A slot becomes direct when many new states have a new value in it, because each new value
/// costs several rows that are hardly used again. It returns to the tables when its values start
/// to repeat. Workers share one instance, and must be paused when the choice changes.
public final class DirectPolicy {

    /// The number of new states between decisions to make a slot direct.
    private static final int WINDOW = 1 << 10;

    /// The number of values that a host must have before it becomes direct.
    private static final int MIN_HOST_VALUES = 1 << 11;

    /// The same for the shared variables.
    private static final int MIN_SHARED_VALUES = 1 << 8;

    /// A host becomes direct if at least one in this many new states has a new value for it.
    private static final int HOST_ONE_IN = 8;

    /// The same for the shared variables, each value of which costs rows for every host.
    private static final int SHARED_ONE_IN = 32;

    /// A slot returns to the tables if new values become rarer than that by this factor.
    private static final int HYSTERESIS = 4;

    /// The number of new states between decisions to return a slot to the tables.
    private static final int LEAVE_WINDOW = 1 << 17;

    /// The values of a direct slot are counted by a sample of one in this many.
    private static final int SAMPLED_ONE_IN = 64;

    private final Tables tables;
    private final Optimizations mode;
    private final PlainHash hash;
    private final Slot[] slots;
    private final List<Slot> candidates = new ArrayList<>();
    private volatile long windowStart;
    private volatile boolean pending;
    private volatile boolean failed;
    private int decisions;

    /// The measurements and the choice for one slot.
    private static final class Slot {
        final int index;
        final Interner values;
        final Set<Long> sample = ConcurrentHashMap.newKeySet();
        boolean direct;
        boolean wanted;
        boolean wasDirect;
        long minValues;

        /// The number of values and of states when the current measurement began.
        long valuesBefore;

        long statesBefore;

        /// The number of interned values that are known to be plain.
        int plainCount;

        Slot(int index, Interner values, int minValues) {
            this.minValues = minValues;
            this.index = index;
            this.values = values;
        }

        long distinctValues() {
            return direct ? (long) SAMPLED_ONE_IN * sample.size() : values.size();
        }

        void restart(long states) {
            valuesBefore = distinctValues();
            statesBefore = states;
        }
    }

    /// @param directEvaluationAllowed false if the search needs an id for every value
    public DirectPolicy(Tables tables, boolean directEvaluationAllowed) {
        this.tables = tables;
        mode = tables.optimizations();
        hash = new PlainHash(StateEquivalence.of(tables.instance().model()));
        slots =
                IntStream.rangeClosed(0, tables.sharedSlot())
                        .mapToObj(i ->
                                new Slot(
                                        i,
                                        tables.values(i),
                                        i < tables.hosts() ? MIN_HOST_VALUES : MIN_SHARED_VALUES))
                        .toArray(Slot[]::new);
        var setup = tables.instance().setup();
        if (directEvaluationAllowed
                && mode.enabled()
                && mode != Optimizations.EAGER
                && Capacity.of(setup).isEmpty()) {
            // Without faults, the rows of a lossy channel combine deliveries and losses.
            boolean hosts = !setup.network().loses() || tables.hasEnvironment();
            Stream.of(slots)
                    .filter(it -> it.index < tables.hosts() ? hosts : tables.hasShared())
                    .forEach(candidates::add);
        }
    }

    /// Records a value of a direct slot in an expanded state.
    void sample(int slot, long valueHash) {
        if ((valueHash & SAMPLED_ONE_IN - 1) == 0) {
            slots[slot].sample.add(valueHash);
        }
    }

    /// Returns true if the workers should pause for [#decide].
    ///
    /// @param states the number of states found so far
    public boolean isDue(long states) {
        if (!pending && states - windowStart >= mode.threshold(WINDOW, 1)) {
            measure(states);
        }
        return pending;
    }

    private synchronized void measure(long states) {
        if (!pending && states - windowStart >= mode.threshold(WINDOW, 1)) {
            windowStart = states;
            decisions++;
            for (var slot : candidates) {
                slot.wanted = isWanted(slot, states);
            }
            pending = candidates.stream().anyMatch(slot -> slot.wanted != slot.direct);
        }
    }

    private boolean isWanted(Slot slot, long states) {
        if (mode.isEager()) {
            return mode == Optimizations.DIRECT
                    || decisions % 4 > 1 && StableHash.sequence(decisions, slot.index) % 3 != 0;
        }
        long newStates = states - slot.statesBefore;
        if (slot.direct && newStates < LEAVE_WINDOW) {
            return true;
        }
        long newValues = slot.distinctValues() - slot.valuesBefore;
        slot.restart(states);
        int oneIn = slot.index < tables.hosts() ? HOST_ONE_IN : SHARED_ONE_IN;
        return slot.direct
                ? newValues * oneIn * HYSTERESIS >= newStates
                : newValues * oneIn >= newStates && slot.values.size() >= slot.minValues;
    }

    /// Applies the pending choice. The workers must be paused.
    ///
    /// @return the direct slots in ascending order, if they have changed
    public synchronized Optional<int[]> decide(long states) {
        if (!isDue(states)) {
            return Optional.empty();
        }
        pending = false;
        candidates.removeIf(
                slot -> slot.wanted && !slot.direct && !(hasInputs(slot) && isPlain(slot)));
        boolean choiceChanged = false;
        for (var slot : candidates) {
            if (slot.wanted != slot.direct) {
                // The tables must first learn the values that already repeat.
                slot.minValues = Math.max(slot.minValues, 2 * slot.distinctValues());
                slot.direct = slot.wanted;
                slot.wasDirect = true;
                slot.restart(states);
                choiceChanged = true;
            }
        }
        var direct = candidates.stream().filter(slot -> slot.direct).mapToInt(slot -> slot.index);
        return choiceChanged ? Optional.of(direct.toArray()) : Optional.empty();
    }

    /// Returns true if every step that reads this state-vector entry can be evaluated by
    /// calling the model directly, bypassing the transition cache. Crash steps cannot, so the
    /// result is false for the state of a host that can crash.
    private boolean hasInputs(Slot slot) {
        return tables.rowSources().stream()
                .allMatch(source -> source.input() != null || !source.reads(slot.index));
    }

    private boolean isPlain(Slot slot) {
        while (slot.plainCount < slot.values.size()
                && hash.isPlain(slot.values.value(slot.plainCount))) {
            slot.plainCount++;
        }
        return slot.plainCount == slot.values.size() && !slot.values.hasCollisions();
    }

    /// Checks the values that were interned in slots that have been direct. The workers must be
    /// paused.
    public synchronized void verify() {
        if (!Stream.of(slots).allMatch(slot -> !slot.wasDirect || isPlain(slot))) {
            fail();
        }
    }

    /// Records that a slot that has been direct has a value that is not plain.
    public void fail() {
        failed = true;
    }

    /// Returns true if the search may have merged different states, and must be repeated with
    /// the tables alone.
    public boolean hasFailed() {
        return failed;
    }
}
