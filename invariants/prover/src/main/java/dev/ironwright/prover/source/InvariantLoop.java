package dev.ironwright.prover.source;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.Tree;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Choices;
import dev.ironwright.prover.value.Chosen;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.Overflows;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;
import dev.ironwright.prover.value.Value.Marker;

import java.util.HashMap;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Executes a loop whose iterations depend on each other, by executing only its last iteration.
///
/// That iteration starts with [Chosen] values, which satisfy the invariants. It leaves the loop,
/// throws, or fails one of the [LoopChecks], which counts as throwing. Every run has such an
/// iteration, because each of the others lowers a well-founded measure.
final class InvariantLoop {
    static final String REMEDY =
            "State a loop invariant, which disables the lemma search: start the body with an assert"
                    + " of what holds before each iteration, such as assert total >= 0.";

    /// Validation follows a loop whose measure does not fall for this many iterations.
    private static final Term MAX_UNMEASURED_COUNT = Term.number(1000);

    /// The type of the result of an iteration that reaches its end: a state, and then the sends.
    private record Next() {}

    /// Like [Next], for a `break`.
    private record Left() {}

    /// One iteration.
    ///
    /// @param breaks whether it throws, or breaks an invariant
    /// @param repeats whether another follows
    /// @param advances whether it lowers the measure
    /// @param waived the checks that are assumed instead
    /// @param end the fields of its [Next]
    private record Iteration(
            Value result, Term breaks, Term repeats, Term advances, Term waived, List<Value> end) {
        Term fails() {
            return Terms.or(breaks, Terms.and(repeats, Terms.not(advances)));
        }

        Term isLast() {
            return Terms.or(fails(), Terms.and(waived, Terms.not(repeats)));
        }

        Term continues() {
            return Terms.and(Terms.not(breaks), repeats);
        }
    }

    private final Statements statements;
    private final LoopControl control;
    private final LoopVariables variables;
    private final LoopChecks checks;
    private final List<Value> first;

    InvariantLoop(Evaluator evaluator, LoopControl control, Bindings bindings) {
        if (Failures.isInSetup()) {
            throw new UnsupportedConstructException(
                    "a loop that needs an invariant, in the bounds or the setup",
                    "Use a stream, or move the loop to the initializer of a host.");
        }
        this.control = control;
        statements = evaluator.statements();
        variables = new LoopVariables(evaluator.sources(), control, bindings);
        checks = new LoopChecks(evaluator, control, variables);
        first = variables.firstState();
    }

    /// Returns true if a loop may use invariants, and a trial of its exact translation is rejected.
    static boolean replaces(Evaluator evaluator, Tree body, Supplier<?> exactTranslation) {
        if (!Translation.unfolds()
                && LoopChecks.assertionsOf(body).isEmpty()
                && !evaluator.isInNeededGhost(body)) {
            return false;
        }
        try {
            Failures.attempt(exactTranslation);
            return false;
        } catch (UnsupportedConstructException _) {
            return true;
        }
    }

    Value execute(Function<Bindings, Value> continuation) {
        return Overflows.admitted(() -> executeLastIteration(continuation));
    }

    private Value executeLastIteration(Function<Bindings, Value> continuation) {
        var chosen = Chosen.ofLoop(checks.location(), variables.types());
        var last = chosen.values();
        var count = LoopVariables.countOf(last);
        // This comes first, so that code that is approximate here stays so where it is checked.
        var isReached = isReached(last);
        var startsWell = checks.holdInitially(first);
        var starts = checks.enter(first).condition();
        var iteration = iterate(last);
        var runs = Terms.and(starts, startsWell);
        chosen.define(
                Terms.and(
                        Terms.atMost(Terms.ZERO, count),
                        Terms.implies(runs, Terms.and(isReached, iteration.isLast()))),
                recipeOf(chosen, _ -> starts));
        Failures.failIf(Terms.or(Terms.not(startsWell), Terms.and(starts, iteration.fails())));
        UnaryOperator<Value> resume =
                result ->
                        result instanceof Value.Composite(var type, var end)
                                        && (type == Next.class || type == Left.class)
                                ? continuation.apply(
                                        variables.bindFinal(
                                                stateIn(end),
                                                move ->
                                                        earlierSends(move, runs, count)
                                                                .concat(sendsIn(end, move))))
                                : result;
        return Choices.branch(
                starts,
                () -> Choices.mapAlternatives(iteration.result, resume),
                () -> continuation.apply(variables.outer()));
    }

    /// Returns all that is known at the start of an iteration.
    private Term isReached(List<Value> state) {
        return Terms.and(checks.enter(state).condition(), checks.holdIn(state));
    }

    /// Returns the sends before the last iteration. Each earlier one has chosen values of its own.
    private SymbolicCollection earlierSends(int move, Term runs, Term lastCount) {
        var index = Term.freshVariable(false);
        var chosen =
                Translation.binding(
                        List.of(index),
                        () -> chooseEarlier(index, Terms.and(runs, Terms.below(index, lastCount))));
        return SymbolicCollection.indices(lastCount)
                .flatMap(it -> {
                    var state = withCount(chosen.valuesWith(index, it.term()), it.term());
                    return sendsIn(iterate(state).end, move);
                });
    }

    private Chosen chooseEarlier(Term index, Term exists) {
        var chosen = Chosen.ofLoop(checks.location(), variables.types());
        var state = withCount(chosen.values(), index);
        chosen.define(
                Terms.implies(exists, Terms.and(isReached(state), iterate(state).continues())),
                recipeOf(chosen, count -> Terms.less(count, index)));
        return chosen;
    }

    private static List<Value> withCount(List<Value> state, Term count) {
        return Values.replace(state, state.size() - 1, Value.of(count));
    }

    private List<Value> stateIn(List<Value> end) {
        return end.subList(0, first.size());
    }

    private SymbolicCollection sendsIn(List<Value> end, int move) {
        return end.get(first.size() + move).elements();
    }

    /// Lets validation repeat the body, for as long as the count satisfies a condition.
    private Chosen.Recipe recipeOf(Chosen chosen, UnaryOperator<Term> allowsCount) {
        var number = Term.freshVariable(false);
        var state = chosen.valuesAt(number);
        var count = LoopVariables.countOf(state);
        // The calls and loops in the body are functions of the variables in scope.
        var iterationsByScope = new HashMap<List<Term>, Iteration>();
        Supplier<Iteration> iteration =
                () ->
                        iterationsByScope.computeIfAbsent(
                                Translation.boundVariables(), _ -> iterate(state));
        Supplier<Term> continues =
                () ->
                        Terms.and(
                                allowsCount.apply(count),
                                iteration.get().continues(),
                                Terms.or(
                                        Terms.less(count, MAX_UNMEASURED_COUNT),
                                        iteration.get().advances));
        return new Chosen.Recipe(first, number, continues, () -> stateIn(iteration.get().end));
    }

    private Iteration iterate(List<Value> state) {
        var attempt = Failures.attemptInAnyMode(() -> executeBody(state));
        var result = attempt.result();
        if (Choices.dependsOnOrder(result)) {
            throw result.unsupportedUse();
        }
        var atEnd = Choices.mapAlternatives(result, it -> isNext(it) ? it : Marker.UNDEFINED);
        if (!(atEnd instanceof Value.Composite(var _, var end))) {
            var unchanged = Values.concat(state, variables.sendsIn(variables.bind(state)));
            return new Iteration(
                    result, attempt.failure(), Terms.FALSE, Terms.TRUE, Terms.TRUE, unchanged);
        }
        var next = stateIn(end);
        var reachesEnd =
                Choices.mapAlternatives(result, it -> Value.constant(isNext(it))).condition();
        var breaksInvariant = Terms.and(reachesEnd, Terms.not(checks.arePreservedIn(next)));
        return new Iteration(
                result,
                Terms.or(attempt.failure(), breaksInvariant),
                Terms.and(reachesEnd, checks.enter(next).condition()),
                checks.advances(state, next),
                Waivers.areActive() ? Terms.implies(reachesEnd, checks.holdIn(next)) : Terms.TRUE,
                end);
    }

    private static boolean isNext(Value result) {
        return result instanceof Value.Composite it && it.type() == Next.class;
    }

    /// Executes the statements after the invariants.
    private Value executeBody(List<Value> state) {
        var nextCount = Terms.plus(LoopVariables.countOf(state), Terms.ONE);
        Function<Bindings, Value> atEnd =
                now ->
                        statements.executeAll(
                                control.updates(), now, it -> resultOf(Next.class, it, nextCount));
        var inner =
                checks.enter(state)
                        .bindings()
                        .withJump(control.tree(), Tree.Kind.CONTINUE, atEnd)
                        .withJump(
                                control.tree(),
                                Tree.Kind.BREAK,
                                it -> resultOf(Left.class, it, nextCount));
        if (control.body() instanceof BlockTree block) {
            var all = block.getStatements();
            return statements.executeAll(
                    all.subList(LoopChecks.assertionsOf(block).size(), all.size()), inner, atEnd);
        }
        return statements.executeBody(control.body(), inner, atEnd);
    }

    private Value resultOf(Class<?> kind, Bindings now, Term count) {
        return new Value.Composite(
                kind, Values.concat(variables.stateOf(now, count), variables.sendsIn(now)));
    }
}
