package dev.ironwright.invariants.prover.solver;

import dev.ironwright.invariants.prover.logic.Grounding;
import dev.ironwright.invariants.prover.logic.Grounding.Scope;
import dev.ironwright.invariants.prover.logic.Interpretation;
import dev.ironwright.invariants.prover.logic.SmtLib;
import dev.ironwright.invariants.prover.logic.Term;
import dev.ironwright.invariants.prover.logic.Terms;
import dev.ironwright.invariants.prover.value.Translation;
import dev.ironwright.protocols.Values;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/// Searches for a small finite model of formulas, in growing scopes.
///
/// @param vocabulary a formula that quantifies over all relations of a state
/// @param preferences conditions without quantifiers that a model should satisfy if it can
public record ModelFinder(
        Term vocabulary,
        List<Term> preferences,
        Map<String, ToLongFunction<List<Long>>> computedFunctions,
        BooleanSupplier shouldStop) {
    private static final int RESOURCE_LIMIT = 10_000_000;
    private static final int QUICK_RESOURCE_LIMIT = 500_000;
    private static final Scope QUICK_SCOPE = new Scope(3, 3);
    private static final List<Scope> SCOPES =
            List.of(new Scope(2, 2), QUICK_SCOPE, new Scope(4, 6), new Scope(7, 9));

    /// Returns true if a short search finds a model.
    boolean findsQuickly(List<Term> formulas) {
        return Grounding.of(formulas, vocabulary, QUICK_SCOPE, computedFunctions)
                .map(it -> SmtLib.script(it.assertions(), SmtLib.Triggers.AUTOMATIC))
                .filter(script ->
                        Z3.check(script, new Z3.Options(QUICK_RESOURCE_LIMIT), shouldStop)
                                == Answer.SAT)
                .isPresent();
    }

    /// Returns the reader's first result. It is given at most one model for each scope.
    public <T> Optional<T> find(List<Term> formulas, Function<Interpretation, Optional<T>> reader) {
        for (var scope : SCOPES) {
            Translation.checkDeadline();
            var result =
                    Grounding.of(formulas, vocabulary, scope, computedFunctions)
                            .flatMap(it -> solve(it, reader));
            if (result.isPresent()) {
                return result;
            }
        }
        return Optional.empty();
    }

    private <T> Optional<T> solve(
            Grounding grounding, Function<Interpretation, Optional<T>> reader) {
        var assertions = new ArrayList<>(grounding.assertions());
        var names = new ArrayList<String>();
        for (var preference : Values.concat(preferences, grounding.preferences())) {
            names.add("preference!" + names.size());
            assertions.add(
                    Terms.equal(Term.function(names.getLast(), true, List.of()), preference));
        }
        var script = SmtLib.script(assertions, SmtLib.Triggers.AUTOMATIC);
        try {
            return Z3.solve(
                    script,
                    names,
                    RESOURCE_LIMIT,
                    shouldStop,
                    model -> reader.apply(grounding.interpret(model)));
        } catch (ArithmeticException _) {
            return Optional.empty(); // The model has a number that Java cannot represent.
        }
    }
}
