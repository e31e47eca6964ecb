package dev.ironwright.invariants.induction;

import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.Stepper;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.induction.InductionReport.Failure;
import dev.ironwright.invariants.induction.InductionReport.Initiation;
import dev.ironwright.protocols.model.Instance;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/// Checks the base case of induction: the invariants hold in every initial state.
record InitiationCheck(Instance instance) {

    List<Initiation> of(List<String> invariants) {
        var failuresByInvariant = new LinkedHashMap<String, Failure>();
        var claims = new StateClaims(instance);
        for (var state : new Stepper(instance).initial()) {
            for (var violation : claims.violations(new Trace(state, List.of()))) {
                failuresByInvariant.putIfAbsent(
                        violation.property(), new Failure(state, violation.tuple()));
            }
        }
        return invariants.stream()
                .map(name ->
                        new Initiation(
                                name,
                                Optional.ofNullable(failuresByInvariant.get(name)),
                                Optional.empty()))
                .toList();
    }
}
