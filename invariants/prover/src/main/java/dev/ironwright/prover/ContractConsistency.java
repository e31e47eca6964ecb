package dev.ironwright.prover;

import com.google.common.collect.Maps;

import dev.ironwright.prover.contract.BrokenContractException;
import dev.ironwright.prover.contract.ContractAxioms;
import dev.ironwright.prover.contract.ContractScope;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.solver.ObligationSolver;
import dev.ironwright.prover.validation.ContractTests;
import dev.ironwright.prover.validation.ForeignValues;

import java.util.List;

/// Rejects a contract that is true in Java, but false for the solver's infinite types.
record ContractConsistency(List<ContractAxioms> contracts, ObligationSolver solver) {
    void check(ContractAxioms contract, ContractTests.Passed tests) {
        var type = contract.type();
        var name = type.getSimpleName();
        var exact =
                Maps.toMap(
                        tests.overflowing(),
                        it -> ForeignValues.withoutOverflow(contract.formula(), it));
        var overflows = Terms.and(exact.values().asList());
        // The first query also has the other axioms, with which it may give up.
        var scope = new ContractScope(contracts);
        var probe =
                Terms.and(overflows, ForeignValues.probe(contract.formula(), tests.instances()));
        if (!contradicts(solver.assuming(scope::axiomsFor), name, probe)
                && !contradicts(solver, name, probe)) {
            return;
        }
        exact.forEach((instance, formula) -> {
            if (contradicts(solver, name, formula)) {
                throw new BrokenContractException(
                        type,
                        "is false"
                                + ContractTests.describe(instance)
                                + " in exact arithmetic, where Java overflows",
                        "The solver's integers have no limits. Fix the code or the contract, or"
                                + " limit the values in requires().");
            }
        });
        var others =
                contradicts(solver, name, probe)
                        ? List.<String>of()
                        : scope.used().stream()
                                .filter(it -> it != type)
                                .map(Class::getSimpleName)
                                .sorted()
                                .toList();
        throw new BrokenContractException(
                type,
                "is contradictory for types with infinitely many values"
                        + (others.isEmpty()
                                ? ""
                                : ", together with " + String.join(" or ", others)),
                "Look for a bug at values that overflow in a test, remove what holds only because a"
                        + " type is finite, such as x <= Integer.MAX_VALUE, or limit the values in"
                        + " requires().");
    }

    private static boolean contradicts(ObligationSolver solver, String name, Term formula) {
        return solver.findsContradiction(
                name + " is consistent", List.of(new ObligationSolver.Premise(name, formula)));
    }
}
