package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.SlotValues;

import java.util.List;

/// The abstraction function of a refinement: maps protocol states to ids of specification
/// states.
public interface AbstractionFunction {

    /// Returns the id of the abstract state.
    int abstractStateId(int[] stateVector);

    /// Like [#idOf(int[])], for a state that may have temporary ids.
    int abstractStateId(int[] stateVector, SlotValues decoder);

    /// Like [#idOf(int[], SlotValues)], for the state after a step, which memoizes the
    /// result.
    int abstractStateIdAfter(Arrival successor, SlotValues decoder);

    /// Returns the abstract state with this id.
    Object abstractState(int abstractStateId);

    /// Returns true if the abstract state may depend on this slot.
    boolean readsSlot(int slot);

    /// Returns the part that each state-dependent component ranges over.
    List<ObservedPart> observedParts();

    /// Returns the evaluator that instantiates the refinement's record.
    ClaimEvaluator evaluator();
}
