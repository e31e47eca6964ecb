package dev.ironwright.invariants.prover.source;

import com.sun.source.tree.AssertTree;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.BlockTree;
import com.sun.source.tree.EmptyStatementTree;
import com.sun.source.tree.EnhancedForLoopTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.ThrowTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreeScanner;

import dev.ironwright.invariants.prover.library.Library;
import dev.ironwright.invariants.prover.library.LibraryCall;
import dev.ironwright.invariants.prover.logic.Term;
import dev.ironwright.invariants.prover.logic.Terms;
import dev.ironwright.invariants.prover.value.Choices;
import dev.ironwright.invariants.prover.value.Failures;
import dev.ironwright.invariants.prover.value.SymbolicCollection;
import dev.ironwright.invariants.prover.value.Translation;
import dev.ironwright.invariants.prover.value.UnsupportedConstructException;
import dev.ironwright.invariants.prover.value.Value;
import dev.ironwright.invariants.prover.value.Value.Marker;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.LongStream;

import javax.lang.model.element.Element;

/// Executes statements in continuation-passing style: the rest of the method is evaluated once
/// for each path, and the results are merged.
final class Statements {
    private static final int MAX_UNROLLED_ITERATIONS = 32;

    private final SourceIndex sources;
    private final Expressions expressions;

    Statements(SourceIndex sources, Expressions expressions) {
        this.sources = sources;
        this.expressions = expressions;
    }

    /// Returns the result of the enclosing method.
    ///
    /// @param continuation evaluates the code that follows the statement
    Value execute(
            @Nullable StatementTree statement,
            Bindings bindings,
            Function<Bindings, Value> continuation) {
        return statement == null
                ? continuation.apply(bindings)
                : sources.locatedAt(
                        statement, () -> executeByKind(statement, bindings, continuation));
    }

    private Value executeByKind(
            StatementTree statement, Bindings bindings, Function<Bindings, Value> continuation) {
        return switch (statement) {
            case BlockTree block -> executeAll(block.getStatements(), bindings, continuation);
            case EmptyStatementTree _ -> continuation.apply(bindings);
            case VariableTree variable ->
                    continuation.apply(
                            bindings.with(
                                    sources.elementOf(variable),
                                    variable.getInitializer() == null
                                            ? Marker.UNDEFINED
                                            : expressions.evaluate(
                                                    variable.getInitializer(), bindings)));
            case ReturnTree exit when exit.getExpression() != null ->
                    expressions.evaluate(exit.getExpression(), bindings);
            case IfTree choice ->
                    Choices.branch(
                            expressions.evaluate(choice.getCondition(), bindings).condition(),
                            () -> execute(choice.getThenStatement(), bindings, continuation),
                            () -> execute(choice.getElseStatement(), bindings, continuation));
            case ExpressionStatementTree effect ->
                    continuation.apply(applyEffect(effect.getExpression(), bindings));
            case EnhancedForLoopTree loop -> executeLoop(loop, bindings, continuation);
            case ThrowTree _ -> {
                Failures.failByThrowStatement();
                yield Marker.UNDEFINED;
            }
            case AssertTree assertion -> {
                Failures.failIf(
                        Terms.not(
                                expressions
                                        .evaluate(assertion.getCondition(), bindings)
                                        .condition()));
                yield continuation.apply(bindings);
            }
            default -> throw unsupported(statement);
        };
    }

    private static UnsupportedConstructException unsupported(StatementTree statement) {
        return switch (statement.getKind()) {
            case FOR_LOOP ->
                    new UnsupportedConstructException(
                            "a counted loop",
                            "Use IntStream.range with anyMatch, allMatch, filter or map.");
            case WHILE_LOOP, DO_WHILE_LOOP ->
                    new UnsupportedConstructException(
                            "a while loop", "Use a stream, or do one iteration in each step.");
            case SWITCH ->
                    new UnsupportedConstructException(
                            "a switch statement", "Use a switch expression or if statements.");
            case RETURN -> new UnsupportedConstructException("a return statement without a value");
            default ->
                    new UnsupportedConstructException(
                            "a " + Expressions.kindName(statement) + " statement");
        };
    }

    private Value executeAll(
            List<? extends StatementTree> statements,
            Bindings bindings,
            Function<Bindings, Value> continuation) {
        return statements.isEmpty()
                ? continuation.apply(bindings)
                : execute(
                        statements.getFirst(),
                        bindings,
                        nextBindings ->
                                executeAll(
                                        statements.subList(1, statements.size()),
                                        nextBindings,
                                        continuation));
    }

    private Value executeLoop(
            EnhancedForLoopTree loop, Bindings bindings, Function<Bindings, Value> continuation) {
        var iterable = expressions.evaluate(loop.getExpression(), bindings);
        var elements =
                LibraryCall.isArray(iterable)
                        ? iterable.payloadAs(LibraryCall.Array.class).elements()
                        : iterable.elements();
        if (Translation.mayUnroll(loop)
                && elements.isOrdered()
                && elements.size().isNumber()
                && elements.size().value() <= MAX_UNROLLED_ITERATIONS) {
            var values =
                    LongStream.range(0, elements.size().value())
                            .mapToObj(index -> elements.elementAt(Term.number(index)))
                            .toList();
            return unroll(loop, values, bindings, continuation);
        }
        return search(loop, elements, bindings, continuation);
    }

    private Value unroll(
            EnhancedForLoopTree loop,
            List<Value> remainingValues,
            Bindings bindings,
            Function<Bindings, Value> continuation) {
        if (remainingValues.isEmpty()) {
            return continuation.apply(bindings);
        }
        return execute(
                loop.getStatement(),
                bindings.with(sources.elementOf(loop.getVariable()), remainingValues.getFirst()),
                nextBindings ->
                        unroll(
                                loop,
                                remainingValues.subList(1, remainingValues.size()),
                                nextBindings,
                                continuation));
    }

    /// Executes a loop of unknown length, each of whose iterations returns or has no effect.
    private Value search(
            EnhancedForLoopTree loop,
            SymbolicCollection elements,
            Bindings bindings,
            Function<Bindings, Value> continuation) {
        var loopVariable = sources.elementOf(loop.getVariable());
        // An enclosing loop that was unrolled may have left values in this loop's own variables.
        var outerBindings = bindings.without(variable -> isDeclaredIn(loop, variable));
        boolean mayReturn = containsReturn(loop);
        if (mayReturn) {
            Translation.noteSearchedLoop(loop);
        }
        var returnedValues =
                elements.flatMap(element -> {
                    Supplier<Value> iteration =
                            () ->
                                    execute(
                                            loop.getStatement(),
                                            outerBindings.with(loopVariable, element),
                                            finalBindings -> {
                                                if (!outerBindings.areUnchangedIn(finalBindings)) {
                                                    throw new UnsupportedConstructException(
                                                            "a loop of unknown length that changes"
                                                                    + " a variable",
                                                            "Use a stream, or filter and map from"
                                                                    + " Values.");
                                                }
                                                return Marker.NEXT_ITERATION;
                                            });
                    return Choices.alternativesOf(
                                    mayReturn
                                            ? Failures.possiblySkipped(iteration)
                                            : iteration.get())
                            .filter(result -> Terms.truth(result != Marker.NEXT_ITERATION));
                });
        return Choices.branch(
                returnedValues.isEmpty(),
                () -> continuation.apply(bindings),
                () -> Choices.anyElementOf(returnedValues));
    }

    private boolean isDeclaredIn(Tree scope, Element variable) {
        return sources.declarationOf(variable) instanceof VariableTree declaration
                && sources.startOf(scope) < sources.startOf(declaration)
                && sources.startOf(declaration) < sources.endOf(scope);
    }

    private static boolean containsReturn(Tree tree) {
        var hasReturn = new AtomicBoolean();
        new TreeScanner<@Nullable Void, @Nullable Void>() {
            @Override
            public @Nullable Void visitReturn(ReturnTree statement, @Nullable Void unused) {
                hasReturn.set(true);
                return null;
            }
        }.scan(tree, null);
        return hasReturn.get();
    }

    /// Executes an expression statement, and returns the variables afterwards.
    private Bindings applyEffect(ExpressionTree expression, Bindings bindings) {
        if (expression instanceof AssignmentTree assignment
                && assignment.getVariable() instanceof IdentifierTree target
                && bindings.find(sources.elementOf(target)).isPresent()) {
            return bindings.with(
                    sources.elementOf(target),
                    expressions.evaluate(assignment.getExpression(), bindings));
        }
        if (!(expression instanceof MethodInvocationTree call)) {
            throw new UnsupportedConstructException(
                    "an update other than = on a local variable",
                    "Write x = x + 1 instead of x++ or x += 1.");
        }
        if (call.toString().equals("super()")) {
            return bindings;
        }
        boolean isLibraryMethod = sources.declarationOf(sources.elementOf(call)) == null;
        if (isLibraryMethod
                && call.getMethodSelect() instanceof MemberSelectTree select
                && LocalVariables.isMutatingMethod(select.getIdentifier().toString())) {
            return mutateCollection(call, select.getExpression(), bindings);
        }
        // Every method that can be evaluated is pure, so the call matters only if it throws.
        expressions.evaluate(call, bindings);
        return bindings;
    }

    private Bindings mutateCollection(
            MethodInvocationTree call, ExpressionTree receiver, Bindings bindings) {
        var variable =
                sources.findElement(receiver).filter(_ -> receiver instanceof IdentifierTree);
        var collection = variable.flatMap(bindings::find);
        if (collection.isEmpty()
                || !new LocalVariables(sources).isUnaliasedDuring(variable.orElseThrow(), call)) {
            throw new UnsupportedConstructException(
                    "a change to a collection that may have an alias",
                    "Use plus, minus, append or replace from Values.");
        }
        return bindings.with(
                variable.orElseThrow(),
                Library.mutate(collection.get(), expressions.libraryCall(call, bindings)));
    }
}
