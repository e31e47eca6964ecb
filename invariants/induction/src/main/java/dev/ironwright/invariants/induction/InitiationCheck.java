package dev.ironwright.invariants.induction;

import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.induction.InductionReport.Initiation;
import dev.ironwright.invariants.induction.InductionReport.InitiationFailure;
import dev.ironwright.protocols.model.Instance;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/// Checks the base case of induction: the invariants hold in every initial state.
record InitiationCheck(Instance instance) {

    List<Initiation> checkInvariants(List<String> invariantNames) {
        var failuresByInvariant = new LinkedHashMap<String, InitiationFailure>();
        var claims = new StateClaims(instance);
        for (var state : new SuccessorGenerator(instance).initialStates()) {
            for (var violation : claims.violations(new Trace(state, List.of()))) {
                failuresByInvariant.putIfAbsent(
                        violation.property(), new InitiationFailure(state, violation.tuple()));
            }
        }
        return invariantNames.stream()
                .map(name ->
                        new Initiation(
                                name,
                                Optional.ofNullable(failuresByInvariant.get(name)),
                                Optional.empty()))
                .toList();
    }
}
