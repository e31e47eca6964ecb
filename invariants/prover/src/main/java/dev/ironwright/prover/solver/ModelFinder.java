package dev.ironwright.prover.solver;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.Grounding;
import dev.ironwright.prover.logic.Grounding.Scope;
import dev.ironwright.prover.logic.Interpretation;
import dev.ironwright.prover.logic.SmtLib;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Chosen;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.UnknownCalls;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/// Searches for a small finite model of formulas, in growing scopes.
///
/// @param vocabulary a formula that quantifies over all relations of a state
/// @param preferences conditions without quantifiers that a model should satisfy if it can
/// @param isBrief whether only the smallest scope is searched, with little work
public record ModelFinder(
        Term vocabulary,
        List<Term> preferences,
        Map<String, ToLongFunction<List<Long>>> computedFunctions,
        boolean isBrief,
        BooleanSupplier shouldStop) {
    private static final int RESOURCE_LIMIT = 10_000_000;
    private static final int QUICK_RESOURCE_LIMIT = 500_000;
    private static final Scope QUICK_SCOPE = new Scope(3, 3);
    private static final List<Scope> SCOPES =
            List.of(new Scope(2, 2), QUICK_SCOPE, new Scope(4, 6), new Scope(7, 9));

    /// Returns true if a short search finds a model.
    public boolean findsQuickly(List<Term> formulas) {
        return ground(formulas, isBrief ? SCOPES.getFirst() : QUICK_SCOPE)
                .map(it -> SmtLib.script(it.assertions(), SmtLib.Triggers.AUTOMATIC))
                .filter(script ->
                        SessionAnswers.check(
                                        script, new Z3.Options(QUICK_RESOURCE_LIMIT), shouldStop)
                                == Answer.SAT)
                .isPresent();
    }

    /// Reads a model, if a short search finds one.
    public <T> Optional<T> readSmallModel(
            Term formula, Function<Interpretation, Optional<T>> reader) {
        return ground(List.of(formula), QUICK_SCOPE)
                .flatMap(it -> solve(it, QUICK_RESOURCE_LIMIT, reader));
    }

    /// Passes a model to the visitor, if a short search finds one.
    public void visitSmallModel(Term formula, Consumer<Interpretation> visitor) {
        readSmallModel(
                formula,
                model -> {
                    visitor.accept(model);
                    return Optional.empty();
                });
    }

    /// Returns the reader's first result. It is given at most one model for each scope.
    public <T> Optional<T> find(List<Term> formulas, Function<Interpretation, Optional<T>> reader) {
        // The largest scope is costly, and is no more likely to give opaque code its real results.
        boolean hasCalls =
                formulas.stream()
                        .anyMatch(formula ->
                                formula.anySubterm(it -> UnknownCalls.isCallFunction(it.name())));
        int count = isBrief ? 1 : SCOPES.size() - (hasCalls ? 1 : 0);
        for (var scope : SCOPES.subList(0, count)) {
            Translation.checkDeadline();
            var result =
                    ground(formulas, scope)
                            .flatMap(it ->
                                    solve(
                                            it,
                                            isBrief ? QUICK_RESOURCE_LIMIT : RESOURCE_LIMIT,
                                            reader));
            if (result.isPresent()) {
                return result;
            }
        }
        return Optional.empty();
    }

    private Optional<Grounding> ground(List<Term> formulas, Scope scope) {
        return Grounding.of(
                formulas, Chosen.axiomsFor(formulas), vocabulary, scope, computedFunctions);
    }

    private <T> Optional<T> solve(
            Grounding grounding, int resourceLimit, Function<Interpretation, Optional<T>> reader) {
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
                    resourceLimit,
                    shouldStop,
                    model -> reader.apply(grounding.interpret(model)));
        } catch (ArithmeticException _) {
            return Optional.empty(); // The model has a number that Java cannot represent.
        }
    }
}
