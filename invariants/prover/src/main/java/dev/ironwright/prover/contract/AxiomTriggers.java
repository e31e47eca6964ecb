package dev.ironwright.prover.contract;

import com.google.common.collect.Sets;

import dev.ironwright.prover.logic.Operator;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.UnknownCalls;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Chooses the terms at which the solver instantiates a contract.
///
/// @param variables the variables that each trigger must mention
record AxiomTriggers(Term fact, List<Term> variables) {
    private static final int MAX_TERMS = 3;

    /// Returns the triggers, or none if the solver is to choose them.
    List<List<Term>> of(ContractFormula contract, List<Value> components) {
        if (contract.overrides("trigger")) {
            return List.of(declared(contract.call(components, "trigger").elements()));
        }
        return Stream.of(fact, contract.precondition(components))
                .flatMap(it -> smallestIn(it).stream())
                .distinct()
                .toList();
    }

    /// Returns the outermost call of each value.
    private List<Term> declared(SymbolicCollection values) {
        var trigger = new LinkedHashSet<Term>();
        values.forEachSymbolicElement(value -> {
            var term =
                    value instanceof SymbolicCollection elements
                            ? elements.isEmpty()
                            : Equality.tupleOf(value).getFirst();
            term.anySubterm(it -> UnknownCalls.callOf(it.name()).isPresent() && trigger.add(it));
        });
        if (!mentionAll(trigger) || !trigger.stream().allMatch(it -> it.dependsOnlyOn(variables))) {
            throw new UnsupportedConstructException(
                    "a trigger that does not pass exactly the contract's components to opaque"
                            + " calls",
                    "Return calls, as in List.of(store.read(key)).");
        }
        return List.copyOf(trigger);
    }

    /// Returns the smallest sets of calls in a part of the fact that mention all variables. A call
    /// is omitted if the fact has a larger one of the same method, which would trigger it again.
    private List<List<Term>> smallestIn(Term part) {
        var calls = new LinkedHashSet<Term>();
        fact.forEachSubterm(term -> {
            if (isCandidate(term)) {
                calls.add(term);
            }
        });
        var all = List.copyOf(calls);
        calls.removeIf(call -> !part.anySubterm(call::equals));
        calls.removeIf(call ->
                all.stream()
                        .anyMatch(it -> it.name().equals(call.name()) && depth(it) > depth(call)));
        for (int size = 1; size <= Math.min(MAX_TERMS, calls.size()); size++) {
            var covers =
                    Sets.combinations(calls, size).stream()
                            .filter(this::mentionAll)
                            .map(List::copyOf)
                            .toList();
            if (!covers.isEmpty()) {
                return covers;
            }
        }
        return List.of();
    }

    private boolean isCandidate(Term term) {
        return UnknownCalls.isCallFunction(term.name())
                && (UnknownCalls.callOf(term.name()).isPresent() || term.arguments().size() > 1)
                && term.dependsOnlyOn(variables)
                && !term.anySubterm(it -> !it.arguments().isEmpty() && !it.is(Operator.FUNCTION));
    }

    private boolean mentionAll(Set<Term> terms) {
        return variables.stream()
                .allMatch(
                        variable -> terms.stream().anyMatch(it -> it.anySubterm(variable::equals)));
    }

    private static int depth(Term term) {
        return 1 + term.arguments().stream().mapToInt(AxiomTriggers::depth).max().orElse(0);
    }
}
