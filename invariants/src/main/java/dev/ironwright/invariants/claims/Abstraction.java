package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.SlotValues;

import java.util.List;

/// The abstraction function of a refinement: maps protocol states to ids of specification
/// states.
public interface Abstraction {

    /// Returns the id of the abstract state.
    int idOf(int[] state);

    /// Like [#idOf(int[])], for a state that may have temporary ids.
    int idOf(int[] state, SlotValues decoder);

    /// Like [#idOf(int[], SlotValues)], for the state after a step, which memoizes the
    /// result.
    int idAfter(Arrival step, SlotValues decoder);

    /// Returns the abstract state with this id.
    Object value(int id);

    /// Returns true if the abstract state may depend on this slot.
    boolean reads(int slot);

    /// Returns the part that each state-dependent component ranges over.
    List<ObservedPart> parts();

    /// Returns the evaluator that instantiates the refinement's record.
    ClaimEvaluator evaluator();
}
