package dev.ironwright.invariants.induction.encoding;

import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.formula.Formula;
import dev.ironwright.invariants.induction.symbolic.SymbolicInputs;
import dev.ironwright.protocols.model.ClaimType;

import java.util.Optional;

/// Encodes the violation of a claim from the searches that it makes among hosts and packets.
final class SearchEncoder {
    /// Each assignment adds an equal share of the work limit to this initial fraction of it, so
    /// a claim that is too large is rejected early.
    private static final double INITIAL_WORK_FRACTION = 0.1;

    /// The cost of an assignment, relative to one of a claim without searches.
    private static final int MIN_ASSIGNMENT_COST = 4;

    private final SymbolicInputs inputs;
    private final ClaimVariables variables;
    private final double workPerAssignment;
    private double allowedWork;
    private boolean hasFailed;

    private SearchEncoder(
            StateSpace space, ClaimType claim, long maxWork, boolean allowsIteration) {
        inputs = new SymbolicInputs(space, allowsIteration);
        variables = new ClaimVariables(space, claim, Optional.of(inputs));
        allowedWork = INITIAL_WORK_FRACTION * maxWork;
        workPerAssignment = (maxWork - allowedWork) / variables.countAssignments();
    }

    /// Returns empty if the claim uses an unsupported operation or is too large.
    static Optional<Formula> encodeViolation(
            StateSpace space, ClaimType claim, long maxWork, boolean allowsIteration) {
        var encoder = new SearchEncoder(space, claim, maxWork, allowsIteration);
        if (encoder.workPerAssignment < MIN_ASSIGNMENT_COST) {
            return Optional.empty();
        }
        var violation = AssignmentDiagram.exists(space, encoder.variables, encoder::violationOf);
        return encoder.hasFailed ? Optional.empty() : Optional.of(violation);
    }

    private Formula violationOf(Object[] assignment) {
        if (hasFailed) {
            return Formula.FALSE;
        }
        allowedWork += workPerAssignment;
        var results =
                inputs.evaluate(
                        () -> variables.claimHolds(assignment), (long) allowedWork - inputs.work());
        hasFailed = results.isEmpty();
        return results.map(it -> it.get(false)).orElse(Formula.FALSE);
    }
}
