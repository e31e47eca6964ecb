package dev.ironwright.reports.flow;

import java.util.BitSet;
import java.util.List;
import java.util.Map;

/// The inputs on which a value depends. A flow travels with its value through the operand stack
/// and the variables, so all references to a mutable object share one flow. Its sets of indices
/// are replaced, and never modified.
final class Flow {
    static final BitSet EMPTY = new BitSet();
    static final Flow NONE = new Flow(EMPTY, EMPTY, false);

    /// The inputs from which the value was copied or computed.
    BitSet data;

    /// The inputs of the conditions that selected the value.
    BitSet control;

    /// Whether the value is itself one of `data`, so that its parts are inputs too.
    final boolean isInput;

    /// The fields of an object that tracked code has created, by their selectors.
    Map<String, Flow> fields = Map.of();

    /// The statement that created the object or stored the value, and the calls that led to it.
    List<SourceLine> statements = List.of();

    /// Whether an input was assigned to a local variable, as when the code chooses among several.
    boolean isChosen;

    /// The field in which the value was stored, or the empty string.
    String storedIn = "";

    Flow(BitSet data, BitSet control, boolean isInput) {
        this.data = data;
        this.control = control;
        this.isInput = isInput;
    }

    /// Returns a new flow that depends on all the operands.
    static Flow of(List<Flow> operands) {
        var result = new Flow(EMPTY, EMPTY, false);
        operands.forEach(result::absorb);
        return result;
    }

    static BitSet union(BitSet first, BitSet second) {
        if (first.isEmpty() || second.isEmpty()) {
            return first.isEmpty() ? second : first;
        }
        var union = (BitSet) first.clone();
        union.or(second);
        return union;
    }

    BitSet all() {
        return union(data, control);
    }

    /// Adds the dependencies of a value that is stored in this one. Inputs are immutable.
    @SuppressWarnings("ReferenceEquality")
    void absorb(Flow other) {
        if (this != NONE && !isInput) {
            data = union(data, other.data);
            control = union(control, other.control);
        }
    }

    /// Returns a copy that also depends on some conditions.
    Flow decidedBy(BitSet conditions) {
        var copy = new Flow(data, union(control, conditions), isInput);
        copy.fields = fields;
        copy.statements = statements;
        copy.storedIn = storedIn;
        copy.isChosen = isChosen;
        return copy;
    }
}
