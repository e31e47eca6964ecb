package dev.ironwright.invariants.prover.system;

import dev.ironwright.invariants.prover.logic.Rewriter;
import dev.ironwright.invariants.prover.logic.Term;
import dev.ironwright.invariants.prover.logic.Terms;
import dev.ironwright.invariants.prover.value.Failures;
import dev.ironwright.invariants.prover.value.Translation;
import dev.ironwright.protocols.Values;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.function.Function;

/// The results of one step from one state. The step's code is evaluated once, to a formula with a
/// placeholder for each way in which it can end.
public final class Successors {
    private static final String PLACEHOLDER = "successor!";

    /// A successor, with the variables on which it depends.
    private record Case(SymbolicState state, List<Term> variables) {}

    private final List<Case> cases = new ArrayList<>();
    private final Term template;
    private final boolean isApproximate;

    /// Evaluates a step, given as the function that tests whether any successor satisfies a condition.
    public Successors(Function<Function<SymbolicState, Term>, Term> step) {
        assert Translation.boundVariables().isEmpty();
        int approximationCount = Translation.approximationCount();
        template = Failures.ignored(() -> step.apply(this::placeholderFor));
        isApproximate = Translation.approximationCount() != approximationCount;
    }

    private Term placeholderFor(SymbolicState successor) {
        var variables = Translation.boundVariables();
        cases.add(new Case(successor, variables));
        return Term.function(
                PLACEHOLDER, true, Values.prepend(Term.number(cases.size() - 1), variables));
    }

    /// Returns the condition that some successor satisfies a condition. Exceptions are not recorded.
    public Term anyMatch(Function<SymbolicState, Term> condition) {
        if (isApproximate) {
            Translation.noteApproximation();
        }
        var results =
                Values.map(
                        cases,
                        it ->
                                Translation.binding(
                                        it.variables,
                                        () ->
                                                Failures.attempt(() -> condition.apply(it.state))
                                                        .result()));
        if (results.stream().allMatch(Term::isFalse)) {
            return Terms.FALSE;
        }
        return Rewriter.transform(
                template,
                term -> {
                    if (!term.name().equals(PLACEHOLDER)) {
                        return term;
                    }
                    int index = (int) term.argument(0).value();
                    var variables = cases.get(index).variables;
                    var substitution = new HashMap<Term, Term>();
                    for (int i = 0; i < variables.size(); i++) {
                        substitution.put(variables.get(i), term.argument(i + 1));
                    }
                    return Rewriter.substitute(results.get(index), substitution);
                });
    }
}
