package dev.ironwright.prover.source;

import com.sun.source.tree.AssertTree;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.BlockTree;
import com.sun.source.tree.BreakTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.ContinueTree;
import com.sun.source.tree.EmptyStatementTree;
import com.sun.source.tree.EnhancedForLoopTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.ForLoopTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.SwitchTree;
import com.sun.source.tree.ThrowTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.tree.WhileLoopTree;
import com.sun.source.tree.YieldTree;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Choices;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.Nulls;
import dev.ironwright.prover.value.Rejections;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;
import dev.ironwright.prover.value.Value.Marker;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.type.TypeKind;

/// Executes statements in continuation-passing style: the rest of the method is evaluated once
/// for each path, and the results are merged.
final class Statements {

    private final SourceIndex sources;
    private final Expressions expressions;
    private final Evaluator evaluator;
    private final Loops loops;
    private final LoopHeaders loopHeaders;
    private final Updates updates;
    private final Mutations mutations;

    Statements(SourceIndex sources, Expressions expressions, Evaluator evaluator) {
        this.evaluator = evaluator;
        this.sources = sources;
        this.expressions = expressions;
        loops = new Loops(sources, this);
        loopHeaders = new LoopHeaders(sources, expressions);
        updates = new Updates(sources);
        mutations = new Mutations(sources, evaluator, expressions);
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
                        statement, () -> executeOrSkip(statement, bindings, continuation));
    }

    /// A statement whose rejection is only recorded is skipped. Branches are not, because they would
    /// intercept the rejection of the loop around them.
    private Value executeOrSkip(
            StatementTree statement, Bindings bindings, Function<Bindings, Value> continuation) {
        return switch (statement.getKind()) {
            case FOR_LOOP,
                    ENHANCED_FOR_LOOP,
                    WHILE_LOOP,
                    DO_WHILE_LOOP,
                    LABELED_STATEMENT,
                    TRY,
                    SYNCHRONIZED ->
                    Rejections.recover(
                            () -> executeByKind(statement, bindings, continuation),
                            () -> continuation.apply(skip(statement, bindings)));
            case RETURN ->
                    Rejections.recover(
                            () -> executeByKind(statement, bindings, continuation),
                            () -> Marker.UNDEFINED);
            default -> executeByKind(statement, bindings, continuation);
        };
    }

    private Bindings skip(Tree rejectedCode, Bindings bindings) {
        return evaluator.substitutes().skip(rejectedCode, bindings);
    }

    private Value executeByKind(
            StatementTree statement, Bindings bindings, Function<Bindings, Value> continuation) {
        return switch (statement) {
            case BlockTree block -> executeAll(block.getStatements(), bindings, continuation);
            case EmptyStatementTree _ -> continuation.apply(bindings);
            case VariableTree variable -> declare(variable, bindings, continuation);
            case ReturnTree exit when exit.getExpression() != null ->
                    evaluateResult(exit.getExpression(), bindings);
            case IfTree choice ->
                    mutations.branch(
                            choice.getCondition(),
                            bindings,
                            it -> execute(choice.getThenStatement(), it, continuation),
                            it -> execute(choice.getElseStatement(), it, continuation));
            case ExpressionStatementTree effect ->
                    executeEffect(effect.getExpression(), bindings, continuation);
            case EnhancedForLoopTree loop ->
                    executeLoop(loopHeaders.of(loop, bindings), bindings, continuation);
            case ForLoopTree loop ->
                    executeAll(
                            loop.getInitializer(),
                            bindings,
                            it -> executeFor(loop, it, continuation));
            case WhileLoopTree loop -> executeWhile(loop, bindings, continuation);
            case SwitchTree choice ->
                    new Switches(sources, expressions, this)
                            .execute(choice, bindings, continuation);
            // A jump has no label here, because a labeled statement is rejected.
            case BreakTree _, ContinueTree _ -> jump(statement, bindings);
            case YieldTree exit -> {
                jump(exit, bindings);
                yield expressions.evaluate(exit.getValue(), bindings);
            }
            case ThrowTree _ -> {
                Failures.failByThrowStatement(sources.locationOf(statement));
                yield Marker.UNDEFINED;
            }
            case AssertTree assertion -> {
                var holds = expressions.evaluate(assertion.getCondition(), bindings).condition();
                Failures.failByAssertion(Terms.not(holds));
                yield continuation.apply(bindings);
            }
            default -> throw unsupported(statement);
        };
    }

    /// No statement follows a result, so its condition may change a collection.
    private Value evaluateResult(ExpressionTree result, Bindings bindings) {
        if (mutations.occurIn(result) && sources.typeOf(result).getKind() == TypeKind.BOOLEAN) {
            return mutations.branch(
                    result, bindings, _ -> Value.constant(true), _ -> Value.constant(false));
        }
        if (result instanceof ConditionalExpressionTree choice
                && mutations.occurIn(choice.getCondition())) {
            return JavaTypes.convert(
                    mutations.branch(
                            choice.getCondition(),
                            bindings,
                            it -> expressions.evaluate(choice.getTrueExpression(), it),
                            it -> expressions.evaluate(choice.getFalseExpression(), it)),
                    sources.typeOf(choice));
        }
        return expressions.evaluate(result, bindings);
    }

    private Value executeLoop(
            Loop loop, Bindings bindings, Function<Bindings, Value> continuation) {
        return hasInvariantMethod(loop.body(), bindings)
                        || InvariantLoop.replaces(
                                evaluator,
                                loop.body(),
                                () -> loops.execute(loop, bindings, _ -> Marker.UNDEFINED))
                ? new InvariantLoop(evaluator, LoopControl.OverElements.of(loop), bindings)
                        .execute(continuation)
                : loops.execute(loop, bindings, continuation);
    }

    /// A contract's invariant takes precedence over the exact translation, such as that of a sum.
    private boolean hasInvariantMethod(Tree body, Bindings bindings) {
        return evaluator.loopInvariants().filter(it -> it.mayApplyTo(body, bindings)).isPresent();
    }

    private Value executeFor(
            ForLoopTree loop, Bindings bindings, Function<Bindings, Value> continuation) {
        return InvariantLoop.replaces(
                        evaluator, loop.getStatement(), () -> loopHeaders.of(loop, bindings))
                ? new InvariantLoop(
                                evaluator, LoopControl.ByCondition.of(evaluator, loop), bindings)
                        .execute(continuation)
                : executeLoop(loopHeaders.of(loop, bindings), bindings, continuation);
    }

    private Value executeWhile(
            WhileLoopTree loop, Bindings bindings, Function<Bindings, Value> continuation) {
        var exact = new WhileLoops(sources, expressions, loops);
        return hasInvariantMethod(loop.getStatement(), bindings)
                        || InvariantLoop.replaces(
                                evaluator,
                                loop.getStatement(),
                                () -> exact.execute(loop, bindings, _ -> Marker.UNDEFINED))
                ? new InvariantLoop(
                                evaluator, LoopControl.ByCondition.of(evaluator, loop), bindings)
                        .execute(continuation)
                : exact.execute(loop, bindings, continuation);
    }

    private static UnsupportedConstructException unsupported(StatementTree statement) {
        return switch (statement.getKind()) {
            case LABELED_STATEMENT ->
                    new UnsupportedConstructException(
                            "a label", "Move the statement to a method, and leave it with return.");
            case DO_WHILE_LOOP ->
                    new UnsupportedConstructException(
                            "a do loop", "Use a while loop. " + InvariantLoop.REMEDY);
            case RETURN ->
                    new UnsupportedConstructException(
                            "a return statement without a value",
                            "Put the statements that follow it in an else branch.");
            case TRY ->
                    new UnsupportedConstructException(
                            "a try statement",
                            "Test for the cause of the exception beforehand, or move the statement"
                                    + " to an @Opaque method.");
            case SYNCHRONIZED ->
                    new UnsupportedConstructException(
                            "a synchronized statement", "Remove it, because each step is atomic.");
            default ->
                    new UnsupportedConstructException(
                            "a local " + Expressions.kindName(statement),
                            "Declare it as a member of the model's class.");
        };
    }

    private Value declare(
            VariableTree declaration, Bindings bindings, Function<Bindings, Value> continuation) {
        var variable = sources.elementOf(declaration);
        var initializer = declaration.getInitializer();
        return initializer == null
                ? continuation.apply(bindings.with(variable, Marker.UNDEFINED))
                : resolve(
                        variable,
                        Rejections.recover(
                                () -> assign(variable, initializer, bindings),
                                () -> skip(declaration, bindings)),
                        continuation);
    }

    private Value jump(StatementTree statement, Bindings bindings) {
        return bindings.jump(sources.jumpTargetOf(statement), statement.getKind());
    }

    Value executeAll(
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

    /// Executes an expression that is a statement.
    Value executeEffect(
            ExpressionTree expression, Bindings bindings, Function<Bindings, Value> continuation) {
        var locals = new LocalVariables(sources);
        if (expression instanceof MethodInvocationTree call && locals.isForEachCall(call)) {
            return executeLoop(loopHeaders.of(call, bindings), bindings, continuation);
        }
        if (expression instanceof MethodInvocationTree call && locals.isIfPresentCall(call)) {
            var optional =
                    expressions.evaluate(
                            ((MemberSelectTree) call.getMethodSelect()).getExpression(), bindings);
            // Java evaluates the receiver of a reference even if the optional is empty.
            for (var function : call.getArguments()) {
                if (function instanceof MemberReferenceTree) {
                    expressions.evaluate(function, bindings);
                }
            }
            return Choices.resolve(
                    optional, it -> executeIfPresent(call, it, bindings, continuation));
        }
        var next =
                Rejections.recover(
                        () -> applyEffect(expression, bindings), () -> skip(expression, bindings));
        return expression instanceof AssignmentTree assignment
                ? resolve(sources.elementOf(assignment.getVariable()), next, continuation)
                : continuation.apply(next);
    }

    /// Executes the body of a loop, or of a lambda that is treated as a statement.
    Value executeBody(Tree body, Bindings bindings, Function<Bindings, Value> continuation) {
        return body instanceof StatementTree statement
                ? execute(statement, bindings, continuation)
                : executeEffect((ExpressionTree) body, bindings, continuation);
    }

    private Value executeIfPresent(
            MethodInvocationTree call,
            Value optional,
            Bindings bindings,
            Function<Bindings, Value> continuation) {
        if (optional == Marker.UNDEFINED) {
            return optional;
        }
        if (!(optional instanceof Value.OptionalValue(var isPresent, var content))) {
            throw optional.unsupportedUse();
        }
        var functions = call.getArguments();
        return Choices.branch(
                isPresent,
                () ->
                        executeFunction(
                                functions.getFirst(), List.of(content), bindings, continuation),
                () ->
                        functions.size() == 1
                                ? continuation.apply(bindings)
                                : executeFunction(
                                        functions.getLast(), List.of(), bindings, continuation));
    }

    /// Calls a lambda or a method reference as a statement, so that it may change a collection.
    private Value executeFunction(
            ExpressionTree function,
            List<Value> arguments,
            Bindings bindings,
            Function<Bindings, Value> continuation) {
        if (function instanceof LambdaExpressionTree lambda) {
            var parameters = Values.map(lambda.getParameters(), sources::elementOf);
            return executeBody(
                    lambda.getBody(),
                    Evaluator.bind(bindings, parameters, arguments),
                    continuation);
        }
        var reference = (MemberReferenceTree) function;
        Supplier<Bindings> call =
                () -> {
                    if (updates.isMutatingReference(reference)) {
                        return mutations.apply(reference, arguments, bindings).bindings();
                    }
                    expressions.evaluate(reference, bindings).call(arguments.toArray(Value[]::new));
                    return bindings;
                };
        return continuation.apply(Rejections.recover(call, () -> skip(reference, bindings)));
    }

    /// Continues for each value that a variable may have, so that all of its uses agree.
    private Value resolve(
            Element variable, Bindings bindings, Function<Bindings, Value> continuation) {
        var value = bindings.find(variable).orElse(Marker.UNDEFINED);
        return !Choices.dependsOnOrder(value)
                        || new LocalVariables(sources).isOnlyTestedForPresence(variable)
                ? continuation.apply(bindings)
                : Choices.resolve(value, it -> continuation.apply(bindings.with(variable, it)));
    }

    /// Only a local variable may hold null. It may also take the old value of a changed key.
    private Bindings assign(Element variable, ExpressionTree newValue, Bindings bindings) {
        if (expressions
                .omittedGhost()
                .filter(it -> it.feedsOnlyGhost(variable, newValue))
                .isPresent()) {
            return bindings.with(variable, Marker.UNDEFINED);
        }
        boolean acceptsNull =
                variable.getKind() == ElementKind.LOCAL_VARIABLE
                        && !variable.asType().getKind().isPrimitive();
        if (acceptsNull && newValue.getKind() == Tree.Kind.NULL_LITERAL) {
            return bindings.with(variable, Marker.NULL);
        }
        if (newValue instanceof MethodInvocationTree call && updates.isMutatingCall(call)) {
            var effect = mutations.apply(call, bindings);
            var result = effect.result().get();
            return effect.bindings()
                    .with(variable, acceptsNull ? result : Nulls.requireNonNull(result));
        }
        return bindings.with(
                variable,
                acceptsNull
                        ? expressions.evaluateNullable(newValue, bindings)
                        : expressions.evaluate(newValue, bindings));
    }

    /// Executes `++`, `--` or a compound assignment.
    private Bindings applyUpdate(Updates.Update update, Bindings bindings) {
        var type = update.variable().asType();
        var oldValue = Nulls.requireNonNull(bindings.find(update.variable()).orElseThrow());
        var operand =
                update.operand()
                        .map(tree -> expressions.evaluate(tree, bindings))
                        .orElseGet(() -> Value.constant(1));
        boolean isBoolean = type.getKind() == TypeKind.BOOLEAN;
        boolean isArithmetic =
                update.operation() == Updates.Operation.ADD
                        || update.operation() == Updates.Operation.SUBTRACT;
        if (isArithmetic ? !JavaTypes.isInteger(type) : !isBoolean) {
            throw unsupportedUpdate();
        }
        var newValue =
                switch (update.operation()) {
                    case ADD -> Terms.plus(oldValue.term(), operand.term());
                    case SUBTRACT -> Terms.minus(oldValue.term(), operand.term());
                    case AND -> Terms.and(oldValue.condition(), operand.condition());
                    case OR -> Terms.or(oldValue.condition(), operand.condition());
                    default -> throw unsupportedUpdate();
                };
        return bindings.with(update.variable(), JavaTypes.convert(Value.of(newValue), type));
    }

    private static UnsupportedConstructException unsupportedUpdate() {
        return new UnsupportedConstructException(
                "this kind of update",
                "Assign a local variable with =, and use int or long for arithmetic.");
    }

    /// Executes an expression statement, and returns the variables afterwards.
    private Bindings applyEffect(ExpressionTree expression, Bindings bindings) {
        if (!(expression instanceof MethodInvocationTree call)) {
            var update =
                    updates.of(expression)
                            .filter(candidate -> bindings.find(candidate.variable()).isPresent())
                            .orElseThrow(Statements::unsupportedUpdate);
            return expression instanceof AssignmentTree assignment
                    ? assign(update.variable(), assignment.getExpression(), bindings)
                    : applyUpdate(update, bindings);
        }
        if (call.toString().equals("super()")) {
            return bindings;
        }
        if (updates.isMutatingCall(call)) {
            return mutations.apply(call, bindings).bindings();
        }

        // Every method that can be evaluated is pure, so the call matters only if it throws.
        expressions.evaluate(call, bindings);
        return bindings;
    }
}
