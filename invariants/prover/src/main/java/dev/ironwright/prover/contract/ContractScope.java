package dev.ironwright.prover.contract;

import dev.ironwright.prover.logic.Axiom;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.value.UnknownCalls;

import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Supplies some contracts to queries, and records which of them it has supplied.
public final class ContractScope {
    /// Limits the chain in which the calls in one axiom trigger another.
    private static final int MAX_ROUNDS = 4;

    private final List<ContractAxioms> contracts;
    private final Set<Class<?>> used = new HashSet<>();

    public ContractScope(List<ContractAxioms> contracts) {
        this.contracts = contracts;
    }

    public Set<Class<?>> used() {
        return Set.copyOf(used);
    }

    /// Returns the axioms that the calls in these formulas can trigger, directly or indirectly.
    public List<Axiom> axiomsFor(List<Term> formulas) {
        if (contracts.isEmpty()) {
            return List.of();
        }
        var calls = callsIn(formulas);
        var axioms = new LinkedHashMap<Axiom, Class<?>>();
        for (int round = 0; round < MAX_ROUNDS; round++) {
            for (var call : calls) {
                contracts.forEach(it -> it.at(call).forEach(axiom -> axioms.put(axiom, it.type())));
            }
            for (var contract : contracts) {
                contract.general()
                        .filter(it -> isTriggered(it, calls))
                        .ifPresent(it -> axioms.put(it, contract.type()));
            }
            if (!calls.addAll(callsIn(axioms.keySet().stream().map(Axiom::fact).toList()))) {
                break;
            }
        }
        used.addAll(axioms.values());
        return List.copyOf(axioms.keySet());
    }

    private static boolean isTriggered(Axiom axiom, Set<String> calls) {
        return axiom.triggers().isEmpty()
                ? !Collections.disjoint(calls, callsIn(List.of(axiom.fact())))
                : axiom.triggers().stream().anyMatch(it -> calls.containsAll(callsIn(it)));
    }

    private static Set<String> callsIn(List<Term> formulas) {
        var names = new HashSet<String>();
        formulas.forEach(formula -> formula.forEachSubterm(it -> names.add(it.name())));
        names.removeIf(it -> UnknownCalls.callOf(it).isEmpty());
        return new TreeSet<>(names);
    }
}
