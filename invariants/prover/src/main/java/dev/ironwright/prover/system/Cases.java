package dev.ironwright.prover.system;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.Rewriter;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.Rejections;
import dev.ironwright.prover.value.Translation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.function.Function;

/// The ways in which some code can end, such as the successors of a step. The code is evaluated
/// once, to a formula with a placeholder for each case.
public final class Cases<T> {
    private static final String PLACEHOLDER = "case!";

    /// A result, with the variables on which it depends.
    private record Case<T>(T value, List<Term> variables) {}

    private final List<Case<T>> cases = new ArrayList<>();
    private final Term template;
    private final boolean isApproximate;

    /// Evaluates code, given as the function that tests whether any result satisfies a condition.
    public Cases(Function<Function<T, Term>, Term> anyMatch) {
        int approximationCount = Translation.approximationCount();
        template = Failures.ignored(() -> anyMatch.apply(this::placeholderFor));
        isApproximate = Translation.approximationCount() != approximationCount;
        assert template.isClosed() || Rejections.areCollected();
    }

    private Term placeholderFor(T value) {
        var variables = Translation.boundVariables();
        cases.add(new Case<>(value, variables));
        return Term.function(
                PLACEHOLDER, true, Values.prepend(Term.number(cases.size() - 1), variables));
    }

    /// Returns the results, whose terms have a meaning only within [#anyMatch].
    public List<T> values() {
        return Values.map(cases, Case::value);
    }

    /// Returns the condition that some result satisfies a condition. Exceptions are not recorded.
    /// Nested calls share their variables, so they must not relate two results.
    public Term anyMatch(Function<T, Term> condition) {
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
                                                Failures.attempt(() -> condition.apply(it.value))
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
                    return variables.isEmpty()
                            ? results.get(index)
                            : Rewriter.substitute(results.get(index), substitution);
                });
    }
}
