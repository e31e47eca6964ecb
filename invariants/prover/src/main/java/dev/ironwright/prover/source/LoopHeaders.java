package dev.ironwright.prover.source;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.EnhancedForLoopTree;
import com.sun.source.tree.ForLoopTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.Tree;

import dev.ironwright.prover.library.LibraryCall;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.SymbolicMap;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Evaluates the ranges of loops.
record LoopHeaders(SourceIndex sources, Expressions expressions) {

    Loop of(EnhancedForLoopTree loop, Bindings bindings) {
        if (loop.getExpression() instanceof MethodInvocationTree call
                && call.getMethodSelect() instanceof MemberSelectTree select
                && select.getIdentifier().contentEquals("entrySet")
                && sources.declarationOf(sources.elementOf(call)) == null
                && expressions.evaluate(select.getExpression(), bindings)
                        instanceof SymbolicMap map) {
            // The elements are the keys, so that the loop can put them into another map.
            var entry = sources.elementOf(loop.getVariable());
            return new Loop(
                    loop,
                    loop.getStatement(),
                    entry,
                    map.keys(),
                    Loop.Order.OF_COLLECTION,
                    (outer, key) ->
                            outer.with(
                                    entry,
                                    Value.composite(Map.Entry.class, key, map.valueAt(key))));
        }
        var iterable = expressions.evaluate(loop.getExpression(), bindings);
        return new Loop(
                loop,
                loop.getStatement(),
                sources.elementOf(loop.getVariable()),
                LibraryCall.isArray(iterable)
                        ? iterable.payloadAs(LibraryCall.Array.class).elements()
                        : iterable.elements(),
                Loop.Order.OF_COLLECTION);
    }

    /// Evaluates a call for which [LocalVariables#isForEachCall] is true.
    Loop of(MethodInvocationTree forEachCall, Bindings bindings) {
        var receiver =
                expressions.evaluate(
                        ((MemberSelectTree) forEachCall.getMethodSelect()).getExpression(),
                        bindings);
        var lambda = (LambdaExpressionTree) forEachCall.getArguments().getFirst();
        var parameters = lambda.getParameters().stream().map(sources::elementOf).toList();
        if (parameters.size() == 1) {
            return new Loop(
                    lambda,
                    lambda.getBody(),
                    parameters.getFirst(),
                    receiver.elements(),
                    Loop.Order.OF_COLLECTION);
        }
        var map = SymbolicMap.of(receiver);
        return new Loop(
                lambda,
                lambda.getBody(),
                parameters.getFirst(),
                map.keys(),
                Loop.Order.OF_COLLECTION,
                (outerBindings, key) ->
                        Evaluator.bind(outerBindings, parameters, List.of(key, map.valueAt(key))));
    }

    /// Evaluates a counted loop, whose initializer has been executed.
    Loop of(ForLoopTree loop, Bindings bindings) {
        if (loop.getUpdate().size() != 1
                || !(loop.getCondition() instanceof BinaryTree comparison)
                || !(comparison.getLeftOperand() instanceof IdentifierTree counterName)) {
            throw unsupportedHeader();
        }
        var counter = sources.elementOf(counterName);
        var updates = new Updates(sources);
        var step =
                updates.of(loop.getUpdate().getFirst().getExpression())
                        .filter(update ->
                                update.variable().equals(counter) && update.hasUnitOperand())
                        .orElseThrow(LoopHeaders::unsupportedHeader);
        if (!sources.isDeclaredIn(loop, counter) || !JavaTypes.isInteger(counter.asType())) {
            throw unsupportedHeader();
        }
        var changedVariables = updates.variablesChangedIn(loop.getStatement());
        if (changedVariables.contains(counter)
                || Stream.concat(changedVariables.stream(), Stream.of(counter))
                        .anyMatch(variable ->
                                !sources.usesIn(comparison.getRightOperand(), variable)
                                        .isEmpty())) {
            throw new UnsupportedConstructException(
                    "a loop that changes its counter or its limit",
                    InvariantLoop.REMEDY
                            + " Or store the limit in a variable before the loop, and leave the"
                            + " loop with break.");
        }
        var start = expressions.evaluate(counterName, bindings).term();
        var limit = expressions.evaluate(comparison.getRightOperand(), bindings).term();
        var counterValues =
                switch (comparison.getKind()) {
                    case LESS_THAN -> SymbolicCollection.range(start, limit);
                    case LESS_THAN_EQUAL -> SymbolicCollection.range(start, successorOf(limit));
                    case GREATER_THAN ->
                            SymbolicCollection.range(successorOf(limit), successorOf(start));
                    case GREATER_THAN_EQUAL -> SymbolicCollection.range(limit, successorOf(start));
                    default -> throw unsupportedHeader();
                };
        boolean isAscending =
                comparison.getKind() == Tree.Kind.LESS_THAN
                        || comparison.getKind() == Tree.Kind.LESS_THAN_EQUAL;
        if (step.operation()
                != (isAscending ? Updates.Operation.ADD : Updates.Operation.SUBTRACT)) {
            throw unsupportedHeader();
        }
        return new Loop(
                loop,
                loop.getStatement(),
                counter,
                counterValues.map(value -> JavaTypes.convert(value, counter.asType())),
                isAscending ? Loop.Order.ASCENDING : Loop.Order.DESCENDING);
    }

    private static Term successorOf(Term number) {
        return Terms.plus(number, Terms.ONE);
    }

    private static UnsupportedConstructException unsupportedHeader() {
        return new UnsupportedConstructException(
                "a for loop that does not count by one",
                InvariantLoop.REMEDY
                        + " Or write for (int i = a; i < b; i++) or for (int i = b; i >= a; i--).");
    }
}
