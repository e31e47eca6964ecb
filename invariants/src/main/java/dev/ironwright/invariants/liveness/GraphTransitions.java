package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.direct.SlotInterningPolicy;
import dev.ironwright.explorer.direct.StateTransitions;
import dev.ironwright.explorer.tables.Tables;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;

/// Chooses the slots whose steps a [StateGraph] evaluates directly, and lends [StateTransitions]
/// for that choice to its threads.
final class GraphTransitions {
    private final Tables tables;
    private final SlotInterningPolicy policy;
    private final Queue<StateTransitions> idleBuffers = new ConcurrentLinkedQueue<>();
    private int[] directSlots = {};

    GraphTransitions(Tables tables, boolean allowsDirectSlots) {
        this.tables = tables;
        policy = new SlotInterningPolicy(tables, allowsDirectSlots, slot -> slot);
    }

    /// Reviews the choice. No buffer may be in use.
    void chooseDirectSlots(int stateCount) {
        policy.applyPendingChange(stateCount)
                .ifPresent(slots -> {
                    directSlots = slots;
                    idleBuffers.clear();
                });
    }

    boolean hasDirectSlots() {
        return directSlots.length > 0;
    }

    /// Returns true if a direct slot has had a value that its hash does not identify.
    boolean mayHaveMergedStates() {
        policy.verifyValuesHashable();
        return policy.mayHaveMergedStates();
    }

    <T> T withBuffer(Function<StateTransitions, T> work) {
        var idleBuffer = idleBuffers.poll();
        var buffer =
                idleBuffer != null ? idleBuffer : new StateTransitions(tables, policy, directSlots);
        var result = work.apply(buffer);
        idleBuffers.add(buffer);
        return result;
    }
}
