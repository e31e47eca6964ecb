package dev.ironwright.prover.source;

import com.sun.source.tree.BreakTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.YieldTree;

import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Choices;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.Value;
import dev.ironwright.prover.value.Value.Choice;
import dev.ironwright.prover.value.Value.Marker;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

import javax.lang.model.element.Element;

/// Executes loops. A short one is unrolled. The iterations of any other must be independent: each
/// leaves the loop, or changes nothing but [Accumulator]s.
record Loops(SourceIndex sources, Statements statements) {
    private static final int MAX_UNROLLED_ELEMENTS = 32;

    /// Each branch in an unrolled body doubles the work.
    private static final int MAX_UNROLLED_COUNTER_VALUES = 8;

    /// The result of an iteration that ends with `break`.
    private record Break(Map<Element, Value> changedValues) {}

    Value execute(Loop loop, Bindings bindings, Function<Bindings, Value> continuation) {
        var elements = loop.elements();
        int maxIterations =
                loop.order() == Loop.Order.OF_COLLECTION
                        ? MAX_UNROLLED_ELEMENTS
                        : MAX_UNROLLED_COUNTER_VALUES;
        if (Translation.mayUseOrder(loop.tree())
                && elements.isIndexed()
                && elements.size().isNumber()
                && elements.size().value() <= maxIterations) {
            var values =
                    LongStream.range(0, elements.size().value())
                            .mapToObj(index -> elements.elementAt(Term.number(index)))
                            .toList();
            return unroll(
                    loop,
                    loop.order() == Loop.Order.DESCENDING ? values.reversed() : values,
                    bindings.withJump(loop.tree(), Tree.Kind.BREAK, continuation),
                    continuation);
        }
        // An enclosing loop that was unrolled may have left values in this loop's own variables.
        var outerBindings =
                bindings.without(variable ->
                        loop.order() == Loop.Order.OF_COLLECTION
                                ? sources.isDeclaredIn(loop.tree(), variable)
                                : sources.isDeclaredIn(loop.body(), variable)
                                        || variable.equals(loop.variable()));
        var accumulators =
                mayExit(loop)
                        ? List.<Accumulator>of()
                        : Accumulator.allOf(loop.body(), sources, outerBindings);
        return accumulators.isEmpty()
                ? search(loop, outerBindings, continuation)
                : continuation.apply(accumulate(loop, accumulators, outerBindings));
    }

    private Value unroll(
            Loop loop,
            List<Value> remainingValues,
            Bindings bindings,
            Function<Bindings, Value> continuation) {
        if (remainingValues.isEmpty()) {
            return continuation.apply(bindings);
        }
        return iterate(
                loop,
                remainingValues.getFirst(),
                bindings,
                nextBindings ->
                        unroll(
                                loop,
                                remainingValues.subList(1, remainingValues.size()),
                                nextBindings,
                                continuation));
    }

    private Value iterate(
            Loop loop, Value element, Bindings bindings, Function<Bindings, Value> atEnd) {
        var innerBindings =
                loop.binder()
                        .apply(bindings, element)
                        .withJump(loop.tree(), Tree.Kind.CONTINUE, atEnd);
        return statements.executeBody(loop.body(), innerBindings, atEnd);
    }

    private Bindings accumulate(Loop loop, List<Accumulator> accumulators, Bindings outerBindings) {
        var variables = accumulators.stream().map(Accumulator::variable).toList();
        var constantBindings = outerBindings.without(variables::contains);
        var bindings = constantBindings;
        for (var accumulator : accumulators) {
            bindings = bindings.with(accumulator.variable(), accumulator.neutralValue());
        }
        var neutralBindings = bindings;
        loop.elements()
                .map(element ->
                        iterate(
                                loop,
                                element,
                                neutralBindings,
                                requiringUnchanged(constantBindings)))
                .evaluated();
        for (var accumulator : accumulators) {
            Function<Bindings, Value> contribution =
                    finalBindings -> finalBindings.find(accumulator.variable()).orElseThrow();
            bindings =
                    bindings.with(
                            accumulator.variable(),
                            accumulator.finalValue(
                                    loop,
                                    (start, element) ->
                                            iterate(
                                                    loop,
                                                    element,
                                                    neutralBindings.with(
                                                            accumulator.variable(), start),
                                                    contribution)));
        }
        return bindings;
    }

    private static Function<Bindings, Value> requiringUnchanged(Bindings constantBindings) {
        return finalBindings -> {
            if (!constantBindings.areUnchangedIn(finalBindings)) {
                throw Accumulator.dependentIterations();
            }
            return Marker.NEXT_ITERATION;
        };
    }

    /// Executes a loop each of whose iterations leaves it or has no effect.
    private Value search(
            Loop loop, Bindings outerBindings, Function<Bindings, Value> continuation) {
        var innerBindings =
                outerBindings.withJump(
                        loop.tree(),
                        Tree.Kind.BREAK,
                        finalBindings ->
                                new Value.Internal(
                                        new Break(outerBindings.changesIn(finalBindings))));
        boolean mayExit = mayExit(loop);
        if (mayExit) {
            Translation.noteUnordered(loop.tree());
        }
        UnaryOperator<Value> iteration =
                element -> {
                    Supplier<Value> execution =
                            () ->
                                    iterate(
                                            loop,
                                            element,
                                            innerBindings,
                                            requiringUnchanged(outerBindings));
                    return requireKnownExit(
                            mayExit ? Failures.possiblySkipped(execution) : execution.get());
                };
        var exitResults =
                loop.elements()
                        .flatMap(element ->
                                Choices.alternativesOf(iteration.apply(element))
                                        .filter(result ->
                                                Terms.truth(result != Marker.NEXT_ITERATION)));
        if (loop.order() == Loop.Order.OF_COLLECTION && !mayBreak(loop)) {
            return Choices.branch(
                    exitResults.isEmpty(),
                    () -> continuation.apply(outerBindings),
                    () -> Choices.anyElementOf(exitResults));
        }
        SymbolicCollection.Condition exits = element -> isExit(iteration.apply(element));
        Supplier<Value> firstExitResult =
                () ->
                        constantResultOf(loop.elements().map(iteration))
                                .orElseGet(() -> iteration.apply(loop.firstMatch(exits)));
        return Choices.branch(
                loop.elements().anyMatch(exits),
                () -> resume(Failures.ignored(firstExitResult), outerBindings, continuation),
                () -> continuation.apply(outerBindings));
    }

    /// The returned value may depend on an order, but whether the loop goes on must not.
    private static Value requireKnownExit(Value iterationResult) {
        if (iterationResult instanceof Choice choice) {
            requireKnownExit(choice.ifTrue());
            requireKnownExit(choice.ifFalse());
        } else if (iterationResult instanceof Value.AnyOf(var candidates)) {
            SymbolicCollection.Condition continues =
                    it ->
                            Terms.truth(
                                    it == Marker.NEXT_ITERATION
                                            || it instanceof Value.Internal(Break _));
            if (!Failures.ignored(() -> candidates.anyMatch(continues)).isFalse()) {
                throw iterationResult.unsupportedUse();
            }
        }
        return iterationResult;
    }

    private static Term isExit(Value iterationResult) {
        return iterationResult instanceof Choice(var condition, var ifTrue, var ifFalse)
                ? Terms.conditional(condition, isExit(ifTrue), isExit(ifFalse))
                : Terms.truth(
                        iterationResult != Marker.NEXT_ITERATION
                                && iterationResult != Marker.UNDEFINED);
    }

    /// Returns the result of all iterations that leave the loop, if it is one constant. The solver
    /// then need not find the first of them.
    private static Optional<Value> constantResultOf(SymbolicCollection iterationResults) {
        var exitResults = new HashSet<Value>();
        iterationResults.forEachSymbolicElement(result -> collectExits(result, exitResults));
        return exitResults.stream()
                .filter(result -> exitResults.size() == 1 && isConstant(result))
                .findFirst();
    }

    private static void collectExits(Value iterationResult, Set<Value> exitResults) {
        if (iterationResult instanceof Choice choice) {
            collectExits(choice.ifTrue(), exitResults);
            collectExits(choice.ifFalse(), exitResults);
        } else if (isExit(iterationResult).isTrue()) {
            exitResults.add(iterationResult);
        }
    }

    private static boolean isConstant(Value value) {
        return switch (value) {
            case Value.Internal(Break(var changedValues)) ->
                    changedValues.values().stream().allMatch(Loops::isConstant);
            case Value.Scalar scalar -> scalar.term().isLiteral();
            default -> value instanceof Marker;
        };
    }

    /// Continues after an iteration that is known to leave the loop.
    private static Value resume(
            Value iterationResult, Bindings outerBindings, Function<Bindings, Value> continuation) {
        return switch (iterationResult) {
            case Choice(var condition, var ifTrue, var ifFalse) ->
                    Choices.branch(
                            condition,
                            () -> resume(ifTrue, outerBindings, continuation),
                            () -> resume(ifFalse, outerBindings, continuation));
            case Value.Internal(Break(var changedValues)) ->
                    continuation.apply(outerBindings.withAll(changedValues));
            default ->
                    iterationResult == Marker.NEXT_ITERATION ? Marker.UNDEFINED : iterationResult;
        };
    }

    private boolean mayBreak(Loop loop) {
        return SourceIndex.subtreesOf(loop.body()).stream()
                .anyMatch(tree ->
                        tree instanceof BreakTree
                                && sources.jumpTargetOf(tree).equals(loop.tree()));
    }

    private boolean mayExit(Loop loop) {
        return mayBreak(loop)
                || SourceIndex.subtreesOf(loop.body()).stream()
                        .anyMatch(tree ->
                                tree instanceof ReturnTree
                                        || tree instanceof YieldTree
                                                && sources.startOf(sources.jumpTargetOf(tree))
                                                        < sources.startOf(loop.tree()));
    }
}
