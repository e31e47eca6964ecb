package dev.ironwright.prover.source;

import com.sun.source.tree.AssertTree;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.BlockTree;
import com.sun.source.tree.BreakTree;
import com.sun.source.tree.ContinueTree;
import com.sun.source.tree.EmptyStatementTree;
import com.sun.source.tree.EnhancedForLoopTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.ForLoopTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.LambdaExpressionTree;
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
import dev.ironwright.prover.library.Library;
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

    Statements(SourceIndex sources, Expressions expressions, Evaluator evaluator) {
        this.evaluator = evaluator;
        this.sources = sources;
        this.expressions = expressions;
        loops = new Loops(sources, this);
        loopHeaders = new LoopHeaders(sources, expressions);
        updates = new Updates(sources);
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
            case FOR_LOOP, ENHANCED_FOR_LOOP, WHILE_LOOP, DO_WHILE_LOOP, LABELED_STATEMENT, TRY ->
                    Rejections.recover(
                            () -> executeByKind(statement, bindings, continuation),
                            () -> continuation.apply(bindings));
            default -> executeByKind(statement, bindings, continuation);
        };
    }

    private Value executeByKind(
            StatementTree statement, Bindings bindings, Function<Bindings, Value> continuation) {
        return switch (statement) {
            case BlockTree block -> executeAll(block.getStatements(), bindings, continuation);
            case EmptyStatementTree _ -> continuation.apply(bindings);
            case VariableTree variable -> declare(variable, bindings, continuation);
            case ReturnTree exit when exit.getExpression() != null ->
                    expressions.evaluate(exit.getExpression(), bindings);
            case IfTree choice ->
                    expressions
                            .patterns()
                            .branch(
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

    private Value executeLoop(
            Loop loop, Bindings bindings, Function<Bindings, Value> continuation) {
        return hasInvariantMethod(loop.body(), bindings)
                        || InvariantLoop.replaces(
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
        return InvariantLoop.replaces(loop.getStatement(), () -> loopHeaders.of(loop, bindings))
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
            case RETURN -> new UnsupportedConstructException("a return statement without a value");
            default ->
                    new UnsupportedConstructException(
                            "a " + Expressions.kindName(statement) + " statement");
        };
    }

    private Value declare(
            VariableTree declaration, Bindings bindings, Function<Bindings, Value> continuation) {
        var variable = sources.elementOf(declaration);
        return declaration.getInitializer() == null
                ? continuation.apply(bindings.with(variable, Marker.UNDEFINED))
                : resolve(
                        variable,
                        assign(variable, declaration.getInitializer(), bindings),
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
            return Choices.resolve(
                    optional, it -> executeIfPresent(call, it, bindings, continuation));
        }
        var next = Rejections.recover(() -> applyEffect(expression, bindings), () -> bindings);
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
        var lambdas = Values.map(call.getArguments(), LambdaExpressionTree.class::cast);
        var parameter = sources.elementOf(lambdas.getFirst().getParameters().getFirst());
        return Choices.branch(
                isPresent,
                () ->
                        executeBody(
                                lambdas.getFirst().getBody(),
                                bindings.with(parameter, content),
                                continuation),
                () ->
                        lambdas.size() == 1
                                ? continuation.apply(bindings)
                                : executeBody(lambdas.getLast().getBody(), bindings, continuation));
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
            var receiver = ((MemberSelectTree) call.getMethodSelect()).getExpression();
            var nextBindings = mutateCollection(call, receiver, bindings);
            var result =
                    Library.resultOfMutation(
                            expressions.evaluate(receiver, bindings),
                            expressions.libraryCall(call, bindings));
            return nextBindings.with(variable, acceptsNull ? result : Nulls.requireNonNull(result));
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
        if (updates.isMutatingCall(call)
                && call.getMethodSelect() instanceof MemberSelectTree select) {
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
                    "Use plus, minus, append, replace or put from Values.");
        }
        return bindings.with(
                variable.orElseThrow(),
                Library.mutate(collection.get(), expressions.libraryCall(call, bindings)));
    }
}
